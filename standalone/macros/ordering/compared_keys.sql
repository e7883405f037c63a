{% macro compared_keys(rule, in_sequence, by_arrival) -%}
    {#- The steps of judged_rows from `_checked` to `_compared`, for a sort key. -#}
    {%- set starts_us = resequencer.timer_start('arrived_us', rule.whole, rule.is_time, rule.is_planned) -%}
    {%- set first_start = 'min(if(is_first_copy, ' ~ starts_us ~ ', null))' -%}
    {%- set by_id = 'number desc, message_id asc' if rule.unique_ids is false else 'message_id asc, rejection asc' -%}
    {%- set copies = in_sequence ~ ' order by ' ~ by_id ~ ', ' ~ by_arrival -%}
    {%- set rows = '_with_first_copies' if rule.message_id and not rule.unique_ids else '_first_copies' -%}
    {{ resequencer._first_copies(rule, copies) }}

    {% if rows == '_with_first_copies' -%}
    _with_first_copies as (

        -- Each copy is compared with the first one. The content -1 is unknown.
        select
            *,
            {%- if rule.content %}
            last(if(is_first_copy, nvl(content, -1), null), true) over up_to as first_content,
            {%- endif %}
            last(if(is_first_copy, number, null), true) over up_to as first_number
        from _first_copies
        window up_to as ({{ copies }} rows unbounded preceding)

    ),
    {%- endif %}

    {% if rule.is_wide -%}
    _key_starts as (

        -- A window cannot subtract 1 from a struct. So the first row of each key looks at all rows before it.
        select *, if(lag(number) over ({{ in_sequence }} order by number desc) <=> number, null, {{ first_start }} over before) as higher_us
        from {{ rows }}
        window before as ({{ in_sequence }} order by number desc rows between unbounded preceding and 1 preceding)

    ),

    {% endif -%}
    _compared as (

        -- The first row with a higher key has overtaken this row. An equal key starts its timer, too.
        {%- if starts_us != 'arrived_us' %}
        -- A time after its own arrival counts only from that time on.
        {%- endif %}
        select
            *,
            {{ 'min(higher_us) over equal_or_higher' if rule.is_wide else first_start ~ ' over higher' }} as overtaken_us,
            {{ first_start }} over equal_or_higher as baking_since_us
        from {{ '_key_starts' if rule.is_wide else rows }}
        window
            {%- if not rule.is_wide %}
            higher as ({{ in_sequence }} order by number desc range between unbounded preceding and 1 preceding),
            {%- endif %}
            equal_or_higher as ({{ in_sequence }} order by number desc range unbounded preceding)

    ),
{%- endmacro %}

{% macro _first_copies(rule, copies) -%}
    _first_copies as (

        {%- if rule.unique_ids is false %}

        -- A later row with the same key and id is a copy. A row without an id never is.
        select
            *,
            rejection is null and (
                lag(if(rejection is null, number, null)) over copies = number and lag(message_id) over copies = message_id
            ) is not true as is_first_copy
        from _checked
        window copies as ({{ copies }})
        {%- elif rule.message_id %}

        -- A later row with the same id is a copy. A row without an id never is.
        select *, rejection is null and (lag(message_id) over copies = message_id) is not true as is_first_copy
        from _checked
        window copies as ({{ copies }})
        {%- else %}

        -- Without message_id, no row is a copy.
        select *, rejection is null as is_first_copy from _checked
        {%- endif %}

    ),
{%- endmacro %}

{% macro id_with_two_keys(rule) -%}
    {#- SQL for the reason of such a row. -#}
    {%- if rule.is_first_build -%}
        raise_error('The message_id ' || string(message_id) || ' has two sort keys in the sequence ' || string(sequence_key)
                    || '. Fix: {{ resequencer.way_to_allow_ids() }}')
    {%- else -%}
        'repeated_id'
    {%- endif -%}
{%- endmacro %}

{% macro way_to_allow_ids() -%}
    give unique_ids=true if a retry may have another key, or unique_ids=false if ids repeat, as counters do.
{%- endmacro %}
