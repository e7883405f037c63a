{% macro bake_time_trade_off(relation, sequence=none, bake_times=none, prefix='', sort_key=none) -%}
    {#-
        judged_rows judges the stored rows once per bake time. Their effective arrivals and the clock do not depend on it.
        It replays strict timers, so the late counts are upper bounds for a model without them.
    -#}
    {%- do resequencer.refuse_incremental_model('bake_time_trade_off') -%}
    {%- set stored = resequencer.stored_model(relation, sequence, prefix, sort_key) -%}
    {%- set names, is_sorted = stored.names, stored.sort_key is not none -%}
    {%- set parts = resequencer._parts_of_any_kind(stored.parts, names.last_run) -%}
    {%- set is_wide = is_sorted and resequencer.is_wide_key(parts) -%}
    {%- set rule = {
        'is_wide': is_wide, 'whole': 'number.whole_1' if is_wide else 'number',
        'is_sorted': is_sorted, 'bake_us': 'bake_us', 'start': none if is_sorted else 'start', 'given': {}, 'is_strict': true,
        'has_last': not is_sorted, 'is_last': not is_sorted, 'total': not is_sorted, 'tiebreak': true, 'tie': 'is_copy',
        'is_time': 'is_time_key', 'is_planned': stored.arguments.get('planned_times'),
    } -%}
    select * from (
    with {{ resequencer._given_bake_times(bake_times) if bake_times is not none else resequencer._useful_bake_times(relation, names) }}

    _stored_rows as (

        -- One row per stored row that can wait or be late. A copy of a number can still announce the last one.
        select
            {{ resequencer.sequence_key_of(stored.sequence) }} as stored_key,
            {{ resequencer.sort_value(parts, stored.number) if is_sorted else stored.number }} as number,
            {{ names.arrived_us }} as arrived_us,
            {%- if is_sorted %}
            {{ resequencer.is_time_key(stored.parts[0].sql, stored.parts[0].type) }} as is_time_key,
            {%- else %}
            {{ names.start }} as start,
            {{ names.last_number }} = {{ names.number }} as is_last,
            {{ names.last_number }} - {{ names.start }} + 1 as total,
            {%- endif %}
            struct({{ resequencer.order_within_arrival(stored.row_key, stored.arguments, stored.columns) }})
                as tiebreak,
            {{ resequencer.is_copy(names.reason) }} as is_copy
        from {{ relation }}
        where {{ names.verdict }} <> 'failure'{% if is_sorted %} and not {{ resequencer.is_copy(names.reason) }}{% endif %}
            and {{ names.number }} is not null and not {{ resequencer.is_other_version(names.reason) }}

    ),

    _valid_rows as (

        -- Each bake time gets its own copy of each sequence.
        select /*+ broadcast(_bake_times) */
            *,
            struct(bake_us, stored_key) as sequence_key,
            xxhash64(bake_us, {{ 'stored_key' if stored.has_plain_key else resequencer.hash_of_key('stored_key') }}) as sequence_hash,
            (select {{ resequencer.stored_fact('max_by(' ~ names.last_run ~ ', ' ~ names.run ~ ')', 'clock_us') }} from {{ relation }})
                as clock_us,
            string(null) as fault
        from _stored_rows
        cross join _bake_times

    ),

    {{ resequencer.judged_rows('_valid_rows', rule) }}

    _positions as (

        select
            {{ names.release_position }} - lag({{ names.release_position }}, 1, 0) over (
                partition by {{ resequencer.sequence_key_of(stored.sequence) }} order by {{ names.release_position }}
            ) > 1 as follows_deleted_rows,
            {{ names.arrived_us }} as arrived_us
        from {{ relation }}
        where {{ names.verdict }} = 'released'

    ),

    _counts as (

        -- A deletion of old rows keeps the late ones. So only the period after the last deleted row counts.
        select
            bake_us as counted_us,
            count_if(reason = 'late') as late_count,
            count_if(verdict = 'released') as released_count,
            count_if({{ resequencer.is_held('reason') }}) as held_count,
            avg(if(verdict = 'released', ready_us - arrived_us, null)) / 1000 as mean_wait_ms,
            max(if(verdict = 'released', ready_us - arrived_us, null)) / 1000 as max_wait_ms
        from _judged
        where (arrived_us <= (select max(arrived_us) from _positions where follows_deleted_rows)) is not true
        group by bake_us

    ),

    _trade_off as (

        -- One row per bake time, also for an empty model.
        select
            bake_us div 1000 as bake_time_ms,
            coalesce(late_count + released_count + held_count, 0) as message_count,
            coalesce(late_count, 0) as late_count,
            try_divide(late_count, late_count + released_count) as late_rate,
            mean_wait_ms,
            max_wait_ms,
            coalesce(released_count, 0) as released_count,
            coalesce(held_count, 0) as held_count
        from _bake_times
        left join _counts on bake_us = counted_us

    )

    select * from _trade_off order by bake_time_ms
    )
{%- endmacro %}

{% macro _parts_of_any_kind(stored_parts, last_run) -%}
    {#- Only the stored rows tell whether a part is ordered as text. So such a part becomes two, of which one is null. -#}
    {%- set parts = [] -%}
    {%- for part in stored_parts -%}
        {%- if modules.re.match('string|varchar|char|binary', part.type or 'string') -%}
            {%- set places = 'get_json_object(' ~ last_run ~ ", '$." ~ resequencer.run_fact_keys().text_parts ~ "')" -%}
            {%- set is_text = places ~ " rlike '[^0-9]" ~ loop.index ~ "[^0-9]'" -%}
            {%- do parts.append(dict(part, sql='if(' ~ is_text ~ ', null, ' ~ part.sql ~ ')')) -%}
            {%- do parts.append(dict(part, sql='if(' ~ is_text ~ ', ' ~ part.sql ~ ', null)', is_text=true)) -%}
        {%- else -%}
            {%- do parts.append(part) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(parts) -%}
{%- endmacro %}

{% macro _given_bake_times(bake_times) -%}
    {%- set wanted, durations = "a list of durations above zero, such as ['10s', '1m', '10m']", [] -%}
    {%- for one in resequencer.list_argument('bake_times', bake_times, wanted) or [none] -%}
        {%- set us = resequencer.microseconds_of_duration(one) -%}
        {%- do resequencer.check_argument(us and us <= resequencer.microseconds_of_duration('36500d'), 'bake_times', bake_times, wanted) -%}
        {%- do durations.append(us ~ 'L') -%}
    {%- endfor -%}
    _bake_times as (

        select explode(array({{ durations | unique | join(', ') }})) as bake_us

    ),
{%- endmacro %}

{% macro _useful_bake_times(relation, names) -%}
    {%- set steps = [] -%}
    {%- for one in '1ms 10ms 100ms 300ms 1s 3s 10s 30s 1m 2m 5m 10m 30m 1h 3h 12h 1d 3d 7d 30d 365d'.split() -%}
        {%- do steps.append(resequencer.microseconds_of_duration(one) // 1000 ~ 'L') -%}
    {%- endfor -%}
    _lateness as (

        select
            coalesce(percentile_approx({{ names.lateness_ms }}, 0.25), 1000) as usual_ms,
            coalesce(max({{ names.lateness_ms }}), 1000) as longest_ms,
            array({{ steps | join(', ') }}) as steps_ms
        from {{ relation }}
        where {{ names.lateness_ms }} > 0

    ),

    _bake_times as (

        -- The round times from below the usual lateness to the first one that makes no row late.
        select ms * 1000 as bake_us
        from _lateness
        lateral view posexplode(steps_ms) steps as place, ms
        where coalesce(get(steps_ms, place + 1) > usual_ms, true) and coalesce(get(steps_ms, place - 1) <= longest_ms, true)

    ),
{%- endmacro %}
