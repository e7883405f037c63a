{% macro compared_keys(rule, in_sequence, by_arrival) -%}
    {#- The steps of judged_rows from `_checked` to `_compared`, for a sort key. -#}
    {%- set starts_us = resequencer.timer_start('arrived_us', rule.whole, rule.is_time, rule.is_planned) -%}
    {%- set first_start = 'min(if(is_first_copy, ' ~ starts_us ~ ', null))' -%}
    {{ resequencer._first_copies(rule, in_sequence, by_arrival) }}

    {% if rule.is_wide -%}
    _key_starts as (

        -- A window cannot subtract 1 from a struct. So the first row of each key looks at all rows before it.
        select *, if(lag(number) over ({{ in_sequence }} order by number desc) <=> number, null, {{ first_start }} over before) as higher_us
        from _first_copies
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
        from {{ '_key_starts' if rule.is_wide else '_first_copies' }}
        window
            {%- if not rule.is_wide %}
            higher as ({{ in_sequence }} order by number desc range between unbounded preceding and 1 preceding),
            {%- endif %}
            equal_or_higher as ({{ in_sequence }} order by number desc range unbounded preceding)

    ),
{%- endmacro %}

{% macro _first_copies(rule, in_sequence, by_arrival) -%}
    _first_copies as (

        {%- if rule.unique_ids is false %}

        -- A later row with the same key and id is a copy. A row without an id never is.
        select
            *,
            rejection is null and (
                lag(if(rejection is null, number, null)) over copies = number and lag(message_id) over copies = message_id
            ) is not true as is_first_copy
        from _checked
        window copies as ({{ in_sequence }} order by number desc, message_id asc, {{ by_arrival }})
        {%- elif rule.message_id %}

        -- A later row with the same id is a copy. A row without an id never is.
        select *, case
            when rejection is not null or (lag(message_id) over copies = message_id) is not true then rejection is null
            when {{ 'true' if rule.unique_ids else 'lag(number) over copies = number' }} then false
            {%- if not rule.unique_ids %}
            else raise_error('The message_id ' || string(message_id) || ' has two sort keys in the sequence ' || string(sequence_key)
                || '. Fix: give unique_ids=true if a retry may have another key, or unique_ids=false if ids repeat, as counters do.')
            {%- endif %}
        end as is_first_copy
        from _checked
        window copies as ({{ in_sequence }} order by message_id asc, rejection asc, {{ by_arrival }})
        {%- else %}

        -- Without message_id, no row is a copy.
        select *, rejection is null as is_first_copy from _checked
        {%- endif %}

    ),
{%- endmacro %}
