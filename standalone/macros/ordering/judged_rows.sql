{% macro judged_rows(typed_rows, rule, earlier={}) -%}
    {#-
        The ordering rules (docs/how-it-works.md) as one query, with one shuffle and two sorts. `_us` is microseconds since 1970.
        The CTEs begin with an underscore, because Spark 3.5 refuses a name that the user's model has too.
        `earlier` has what earlier runs have settled, for final_verdicts. All three entries may be null:
          highest_released  SQL for the sequence's highest released number
          ending            SQL for its announced last number, in the type of `ending`
          timers_from_us    the time before which no timer ends, because the bake time was another one
    -#}
    {%- set in_sequence = 'partition by sequence_hash, sequence_key' -%}
    {%- set never = '9223372036854775807' -%}
    {%- set highest_released = earlier.get('highest_released', 'bigint(null)') -%}
    with _checked as (

        -- One row per input row. A row announces the last number by its flag or by its total.
        select
            *,
            coalesce(if(is_last, number, null), try_add({{ rule.start }}, total - 1)) as announced_last,
            case
                when arrived_us > clock_us then 'after_clock'
                when fault is not null then fault
                when number < {{ rule.start }} then 'before_start'
                when is_last and number <> try_add({{ rule.start }}, total - 1) then 'last_conflict'
            end as own_rejection
        {%- if rule.start == 'lowest_number' %}
        from (
            select *, min(if(fault is null and arrived_us <= clock_us, number, null)) over ({{ in_sequence }}) as lowest_number
            from ({{ typed_rows }})
        )
        {%- else %}
        from ({{ typed_rows }})
        {%- endif %}

    ),

    _announced as (

        -- The first announcement of a sequence wins.
        {%- set announcement = 'struct(arrival, announced_last as number)' %}
        select
            *,
            {% if rule.has_last -%}
            coalesce(
                {{ earlier.get('ending', 'null') }},
                min(if(own_rejection is null and announced_last is not null, {{ announcement }}, null)) over (
                    {{ in_sequence }} order by number desc, arrival asc rows between unbounded preceding and unbounded following
                )
            ) as ending
            {%- else -%}
            if(false, {{ announcement }}, null) as ending
            {%- endif %}
        from _checked

    ),

    _bounded as (

        select
            *,
            case
                when own_rejection is not null then own_rejection
                when announced_last <> ending.number then 'last_conflict'
                when number > ending.number and arrival >= ending.arrival then 'after_last'
            end as rejection,
            -- The timer of a row above the last number is cancelled when that number becomes known.
            ending is null or number <= ending.number
            or {{ resequencer._timer_end('arrived_us', rule, earlier) }} <= ending.arrival.us as has_timer
        from _announced

    ),

    _compared as (

        -- `higher` has the rows of higher numbers, and the earlier copies of this number.
        {%- set overtaken_us = 'min(if(rejection is null and has_timer, arrived_us, null)) over higher' %}
        select
            *,
            rejection is null and not min(if(rejection is null, number, null)) over higher <=> number as is_first_copy,
            {{ overtaken_us }} as overtaken_us,
            {% if rule.bake_us == 0 -%}
            number <= {{ highest_released }} or (
                min(if(rejection is null, arrival, null)) over higher < arrival
                and {{ resequencer._timer_end('arrived_us', rule, earlier) }} <= arrived_us
            ) as is_late
            {%- else -%}
            number <= {{ highest_released }} or {{ resequencer._timer_end(overtaken_us, rule, earlier) }} <= arrived_us as is_late
            {%- endif %}
        from _bounded
        window higher as ({{ in_sequence }} order by number desc, arrival asc rows between unbounded preceding and 1 preceding)

    ),

    _accepted as (

        select *, is_first_copy and is_late is not true as is_accepted from _compared

    ),

    _waiting as (

        -- The expected number waits for nothing. A number above a gap waits until the first timer at or above it ends.
        select
            *,
            case
                when not is_accepted then null
                when number = coalesce(
                    try_add(coalesce(max(if(is_accepted, number, null)) over lower, {{ highest_released }}), 1), {{ rule.start }}
                ) then arrived_us
                else coalesce({{ resequencer._timer_end('least(overtaken_us, arrived_us)', rule, earlier) }}, {{ never }})
            end as waits_until_us
        from _accepted
        window lower as ({{ in_sequence }} order by number, arrival rows between unbounded preceding and 1 preceding)

    ),

    _ready as (

        -- A row is ready when its own wait and all waits below it are over.
        select
            *,
            max(waits_until_us) over up_to as ready_us,
            count(waits_until_us) over up_to as accepted_count,
            count(*) over up_to as row_count,
            first(waits_until_us, true) over up_to as first_ready_us,
            max(is_accepted and arrival >= ending.arrival) over up_to as was_held_at_ending
        from _waiting
        window up_to as ({{ in_sequence }} order by number, arrival rows unbounded preceding)

    ),

    _explained as (

        -- The first line that applies decides. A released row has no reason.
        select
            *,
            case
                when rejection is not null then rejection
                when not is_first_copy then 'duplicate'
                when is_late then 'late'
                when number > ending.number and (was_held_at_ending or ready_us > ending.arrival.us) then 'after_last'
                when {{ rule.start }} is null and {{ highest_released }} is null and first_ready_us > clock_us then 'baking'
                when ready_us > clock_us then 'waiting_for_predecessor'
            end as reason
        from _ready

    )

    select
        *,
        case
            when reason is null then 'released'
            when reason in ('waiting_for_predecessor', 'baking', 'after_clock') then 'pending'
            when reason in ('late', 'duplicate', 'before_start', 'after_last') then 'bypass'
            else 'failure'
        end as verdict
    from _explained
{%- endmacro %}

{% macro _timer_end(start_us, rule, earlier) -%}
    {%- set end_us, from_us = start_us ~ ' + ' ~ rule.bake_us, earlier.get('timers_from_us') -%}
    {%- if from_us is none -%}
        {{ end_us }}
    {%- else -%}
        if({{ end_us }} < {{ from_us }}, {{ from_us }}, {{ end_us }})
    {%- endif -%}
{%- endmacro %}
