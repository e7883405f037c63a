{% macro stand_in_id(number, ruleset, group_key, epoch) -%}
    {#- SQL for the message_id of a stand-in. It is unique across sequences, and known before the stand-in is released. -#}
    concat(
            'stand-in ', {{ number }}, ' of ', {{ ruleset }}, '/', {{ group_key }},
            case when {{ epoch }} > 1 then concat(' (epoch ', {{ epoch }}, ')') else '' end
        )
{%- endmacro %}

{% macro stand_in_contents(field) -%}
    {#-
        The `body` or `properties` of a stand-in according to its ruleset (stand_in). Returns arms of a `case` over row_kind,
        message.ruleset, sequence_id and stood_in_number, or nothing if no ruleset sets them.
    -#}
    {%- set arms = [] -%}
    {%- for ruleset in settings().rulesets if ruleset.stand_in[field] is not none -%}
        {%- set given = {'body': ruleset.stand_in.body} if field == 'body' else ruleset.stand_in.properties -%}
        {%- set texts = [] -%}
        {%- for name, text in given.items() -%}
            {%- if field == 'properties' -%}{%- do texts.append(sql_text(name)) -%}{%- endif -%}
            {%- do texts.append(
                "replace(replace(" ~ sql_text(text)
                ~ ", '##sequence_number##', cast(stood_in_number as string)), '##sequence_id##', sequence_id)"
            ) -%}
        {%- endfor -%}
        {%- do arms.append(
            " when row_kind = 'stand_in' and message.ruleset = " ~ sql_text(ruleset.name) ~ ' then '
            ~ (texts[0] if field == 'body' else 'map(' ~ texts | join(', ') ~ ')')
        ) -%}
    {%- endfor -%}
    {%- do return(arms | join('')) -%}
{%- endmacro %}
