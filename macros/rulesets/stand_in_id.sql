{% macro stand_in_id(number, ruleset, group_key, epoch) -%}
    {#- SQL for the message_id of a stand-in. It is unique across sequences, and known before the stand-in is released. -#}
    concat(
            'stand-in ', {{ number }}, ' of ', {{ ruleset }}, '/', {{ group_key }},
            case when {{ epoch }} > 1 then concat(' (epoch ', {{ epoch }}, ')') else '' end
        )
{%- endmacro %}
