{% macro stand_ins_in_ledger(step) -%}
    {#- A released message also writes a stand-in for each missing number directly below it. -#}
    {%- if step == 'numbers' %}
        -- If the entry above a gap is a filled number, the gap gets no stand-ins.
        if(last(case when is_accepted then kind end) ignore nulls over (
            partition by sequence_hash, sequence_id, epoch order by position desc, arrival_moment asc
            rows between unbounded preceding and current row
        ) = 'fill', 'skipped', so_far) as gap_state
    {%- elif step == 'aggregates' %}
        max(suspension) as suspension
    {%- elif step == 'settings' %}
        coalesce(so_far, case when counted.suspension is not null then order_groups.bake_us end) as suspends_after_us
    {%- elif step == 'state' %}
        {{ number_at('suspension.from_position') }} as suspended_at,
        {{ number_at('suspension.below_position') }} as suspended_by
    {%- elif step == 'ranges' %}
        if(max_stand_ins is null, so_far, 'stood_in') as new_range_state
    {%- elif step == 'needs state' %}
        so_far or stand_ins > 0 as needs_state
    {%- elif step == 'row kinds' %}
        concat(array_repeat('stand_in', if(is_released and stand_ins > 0, cast(stand_ins as int), 0)), so_far) as further_rows
    {%- elif step == 'row flags' %}
        -- `back` is the distance below the message.
        case when row_kind = 'stand_in' then nth - size(gaps) + 1L end as back,
        case when row_kind = 'stand_in' then {{ public_number(number_at('(position - back)')) }} end as stood_in_number
    {%- elif step == 'rows' %}
        row_kind = 'stand_in' as is_stand_in,
        if(row_kind = 'stand_in', 'released', so_far) as disposition,
        if(row_kind = 'stand_in', message.ruleset, so_far) as ruleset,
        if(row_kind = 'stand_in', {{ stand_in_id('stood_in_number', 'message.ruleset', 'sequence_id', 'epoch') }}, so_far) as message_id,
        if(row_kind = 'stand_in', stood_in_number, so_far) as sequence_number,
        case when row_kind <> 'stand_in' then so_far{{ stand_in_contents('properties') }} end as properties,
        case when row_kind <> 'stand_in' then so_far{{ stand_in_contents('body') }} end as body,
        if(row_kind = 'stand_in', timestamp_micros(release_us), so_far) as settled_at,
        if(row_kind = 'stand_in', release_position - given_up_before - back, so_far) as release_position
    {%- endif %}
{%- endmacro %}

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
