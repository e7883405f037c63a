{% macro judged_rows(rows, rule, earlier=none) -%}
    {#-
        The ordering rules (docs/ledger/how-it-works.md) as steps up to `_judged`, with one shuffle and two sorts.
        `number` may be a sort key. Unless the rule `is_strict`, a run sorts all its rows before it ends a timer.
        The steps begin with an underscore, because Spark 3.5 refuses a name that the user's model has too.
          rows     the rest of a `from` clause, with the columns of `_valid_rows`
          earlier  the plan of a later run of final verdicts, whose rows have the further columns of `_open_rows`.
                   Its timers_from_us is the time before which no timer ends, because the bake time was another one.
                   Its passed_us is the newest arrival that lies after the clock, but no longer in the future
        The rule's `bake_us` may name a column of the rows.
    -#}
    {%- set in_sequence = 'partition by sequence_hash, sequence_key' -%}
    {%- set by_arrival = resequencer.order_of_copies(rule, earlier) -%}
    {%- set finds_start = rule.start is none and not rule.is_sorted -%}
    {%- set waits = "'baking'" if rule.is_sorted else "'waiting_for_predecessor'" -%}
    {%- set bypassed = "'late', 'duplicate'" ~ (", 'conflicting_duplicate'" if rule.content else '')
        ~ (", 'before_start'" if rule.start else '') ~ (", 'after_last'" if rule.has_last else '')
        ~ (", 'replaced', 'edited'" if earlier and earlier.cursor.has_edits else '') -%}
    {%- set until_us, has_jumps = resequencer._judged_until(earlier), resequencer._has_jumps(rule) -%}
    {%- set may_be_late = earlier or (rule.is_strict and rule.bake_us is not none) -%}
    {{ resequencer._checked_rows(rows, rule, earlier, in_sequence) }}

    {% if rule.is_sorted -%}
    {{ resequencer.compared_keys(rule, in_sequence, by_arrival) }}
    {%- else -%}
    {{ resequencer._compared_numbers(rule, earlier, in_sequence, by_arrival) }}
    {%- endif %}

    _accepted as (

        {%- if may_be_late %}

        -- A first copy that is not accepted is late.
        select
            *,
            case
                when not is_first_copy then false
                {%- if earlier %}
                -- Late: an earlier run has released a higher number.
                when number {{ '<' if rule.is_sorted else '<=' }} highest_released or not is_open then false
                {%- endif %}
                {%- if rule.is_strict and rule.bake_us == 0 %}
                -- Late: without a wait, a higher number is released as it arrives.
                when is_overtaken and {{ resequencer._timer_end('arrived_us', rule, earlier) }} <= arrived_us then false
                {%- elif rule.is_strict and rule.bake_us %}
                -- Late: when this row arrived, a higher number had already waited for the whole bake time.
                when {{ resequencer._timer_end('overtaken_us', rule, earlier, makes_late=true) }} <= arrived_us then false
                {%- endif %}
                else true
            end as is_accepted
        {%- else %}

        -- No row is late, because {{ 'rows wait forever' if rule.is_strict else 'no earlier run has released one' }}.
        select *, is_first_copy as is_accepted
        {%- endif %}
        from _compared

    ),

    _waiting as (

        {%- if rule.is_sorted %}

        -- A row waits until it, an equal key or a higher one has baked. A key that has been released waits for nothing.
        select
            *,
            case
                when not is_accepted then null
                {%- if earlier %}
                when number = highest_released then arrived_us
                {%- endif %}
                else greatest({{ resequencer._timer_end('baking_since_us', rule, earlier) }}, arrived_us)
            end as waits_until_us
        from _accepted
        {%- else %}

        -- The expected number waits for nothing. A number above a gap waits until the first timer at or above it ends.
        {%- if has_jumps %}
        -- A jump waits at least until a second row confirms it. Without one, it is a stray number.
        {%- endif %}
        select
            *,
            case
                when not is_accepted then null
                when number = {{ resequencer._expected_number(rule, earlier) }}
                    then arrived_us
                {%- if rule.bake_us is none %}
                else 9223372036854775807 -- forever
                {%- else %}
                {%- if has_jumps %}
                when is_jump and overtaken_us is null and (next_number <= try_add(number, {{ resequencer.longest_step() }})) is not true
                    then 9223372036854775806 -- stray
                {%- endif %}
                else greatest({{ resequencer._timer_end('least(overtaken_us, arrived_us)', rule, earlier) }}, arrived_us
                    {{- ', if(is_jump, overtaken_us, null)' if has_jumps }})
                {%- endif %}
            end as waits_until_us
        from _accepted
        {%- if not has_jumps %}
        window lower as ({{ in_sequence }} order by number asc, {{ by_arrival }}
            rows between unbounded preceding and 1 preceding)
        {%- endif %}
        {%- endif %}

    ),

    _ready as (

        -- A row is ready when its own wait and all waits below it are over.
        select
            *,
            max(waits_until_us) over up_to as ready_us,
            {%- if finds_start %}
            first(waits_until_us, true) over up_to as first_ready_us,
            {%- endif %}
            {%- if rule.has_last and rule.is_strict %}
            max(is_accepted and arrival >= ending.arrival) over up_to as was_held_at_ending,
            {%- endif %}
            {%- if rule.content and not rule.is_sorted %}
            last(if(is_first_copy, nvl(content, -1), null), true) over up_to as first_content, -- -1 is unknown
            {%- endif %}
            {%- if rule.loaded_at %}
            count(*) over up_to as row_count,
            {%- endif %}
            count(waits_until_us) over up_to as accepted_count
        from _waiting
        window up_to as ({{ in_sequence }} order by number asc, {{ by_arrival }}
            rows unbounded preceding)

    ),

    _explained as (

        -- The first line that applies decides. A released row has no reason.
        select
            *,
            case
                when rejection is not null then rejection
                {%- if rule.message_id and rule.unique_ids is none %}
                when not is_first_copy and number <> first_number then {{ resequencer.id_with_two_keys(rule) }}
                {%- endif %}
                {%- if rule.content %}
                when not is_first_copy and content <> nullif(first_content, -1)
                    {{- ' and ' ~ rule.listed_content ~ ' <> first_content' if earlier and rule.listed_content }}
                    then 'conflicting_duplicate'
                {%- endif %}
                when not is_first_copy then 'duplicate'
                {%- if may_be_late %}
                when not is_accepted then 'late'
                {%- endif %}
                {%- if rule.has_last and rule.is_strict %}
                when number > ending.number and (was_held_at_ending or ready_us > ending.arrival.us) then 'after_last'
                {%- endif %}
                {%- if has_jumps %}
                when waits_until_us = 9223372036854775806 then 'awaiting_confirmation'
                {%- endif %}
                {%- if finds_start %}
                when first_ready_us > {{ until_us }}{{ ' and highest_released is null' if earlier }} then 'baking'
                {%- endif %}
                when ready_us > {{ until_us }} then {{ waits }}
            end as reason
        from _ready

    ),

    _judged as (

        select
            *,
            case
                when reason is null then 'released'
                when reason in ({{ waits }}{{ ", 'baking'" if finds_start }}, 'after_clock'
                    {{- ", 'awaiting_confirmation'" if has_jumps }}) then 'pending'
                when reason in ({{ bypassed }}) then 'bypass'
                else 'failure'
            end as verdict
        from _explained

    ),
{%- endmacro %}

{% macro order_of_copies(rule, earlier=none) -%}
    {#- Copies are in the order of arrival. Rows with one effective arrival are in the order of their runs. -#}
    {%- set parts = ['arrived_us'] + (['landed_run', 'own_us'] if earlier else []) + (['tiebreak'] if rule.tiebreak else []) -%}
    {%- do return(((['arrival'] if resequencer.compares_arrivals(rule) else parts) + [rule.tie]) | join(' asc, ') ~ ' asc') -%}
{%- endmacro %}

{% macro compares_arrivals(rule) -%}
    {#- Only these rules need the order of different numbers that arrive at the same time. -#}
    {%- do return(rule.has_last or (rule.is_strict and rule.bake_us == 0)) -%}
{%- endmacro %}

{% macro _arrival(rule, earlier) -%}
    {#- The order of arrival as one value. Of two tied copies, one that announces the last number comes first. -#}
    {%- set rest = (['tiebreak'] if rule.tiebreak else []) + ['number'] -%}
    {%- do rest.append('is_last is not true') if rule.is_last -%}
    {%- do rest.append('if(total > 0, -total, 0)') if rule.total -%}
    {%- if earlier -%}
        struct(arrived_us as us, landed_run, struct(own_us, {{ rest | join(', ') }}) as within_run)
    {%- else -%}
        struct(arrived_us as us, {{ rest | join(', ') }})
    {%- endif -%}
{%- endmacro %}

{% macro _checked_rows(rows, rule, earlier, in_sequence) -%}
    {#- The steps that give each row its `rejection`. With start='auto', a total names no last number. -#}
    {%- set by_flag = rule.is_last and 'if(is_last, number, null)' -%}
    {%- set by_total = rule.total and rule.given.start != 'auto' and 'try_add(' ~ rule.start ~ ', nullif(total, 0) - 1)' -%}
    {%- set is_settled, until_us = 'not is_open or ' if earlier else '', resequencer._judged_until(earlier) -%}
    {%- if rule.start == 'lowest_number' -%}
    _started as (

        select *, min(if(fault is null and arrived_us <= clock_us, number, null)) over ({{ in_sequence }}) as lowest_number
        from {{ rows }}

    ),

    {% elif rule.mixes_keys -%}
    _started as (

        -- Times and numbers have no common order. A sequence keeps the kind that it has released, or else takes the more common one.
        select *, {{ resequencer.first_not_null([
            earlier and 'has_released_times',
            'avg(if(fault is null and arrived_us <= ' ~ until_us ~ ', int(is_time_key), null)) over (' ~ in_sequence ~ ') >= 0.5',
        ]) }} as has_times
        from {{ rows }}

    ),

    {% endif -%}
    _checked as (

        -- A rejected row has no effect on the others.
        select
            *,
            {%- if resequencer.compares_arrivals(rule) %}
            {{ resequencer._arrival(rule, earlier) }} as arrival,
            {%- endif %}
            {%- if rule.has_last %}
            {{ resequencer.first_not_null([by_flag, by_total]) }} as announced_last,
            {%- endif %}
            case
                {%- if earlier and earlier.cursor.has_edits %}
                when fault in ('replaced', 'edited', 'duplicate') then fault
                {%- endif %}
                when arrived_us > {{ until_us }} then 'after_clock'
                when fault is not null then fault
                {%- if rule.mixes_keys %}
                when is_time_key <> has_times then 'invalid_key'
                {%- elif rule.assumes_start and rule.is_first_build %}
                when number = 0 then raise_error('{{ resequencer.zero_error() }}')
                {%- endif %}
                {%- if rule.given.start != 'auto' and not rule.is_sorted %}
                when number < {{ rule.start }} then 'before_start'
                {%- endif %}
                {%- if by_flag and by_total %}
                when is_last and number <> {{ by_total }} then 'last_conflict'
                {%- endif %}
            end as {{ 'own_rejection' if rule.has_last else 'rejection' }}
        from {{ '_started' if rule.start == 'lowest_number' or rule.mixes_keys else rows }}

    ),
    {%- if rule.has_last %}

    _announced as (

        -- The first announcement of the last number wins.
        {%- set first = 'min(if(own_rejection is null and announced_last is not null, struct(arrival, announced_last as number), null))' %}
        {%- if earlier %}
        -- That of an earlier run comes before all new rows. `if(false, …)` is a null of the right type.
        select *, case
            when last_number is null then {{ first }} over whole
            else struct(struct(announced_us as us, 0L as landed_run, if(false, _checked.arrival.within_run, null) as within_run) as arrival,
                last_number as number)
        end as ending
        {%- else %}
        select *, {{ first }} over whole as ending
        {%- endif %}
        from _checked
        window whole as ({{ in_sequence }} order by number {{ 'asc' if resequencer._has_jumps(rule) else 'desc' }},
            {{ resequencer.order_of_copies(rule, earlier) }} rows between unbounded preceding and unbounded following)

    ),

    _bounded as (
        {%- if rule.is_strict %}

        -- The timer of a row above the last number is cancelled when that number becomes known.
        {%- else %}

        -- The last number applies to all rows of this run.
        {%- endif %}
        select
            *,
            {%- if rule.is_strict and rule.bake_us is none %}
            {{ is_settled }}ending is null or number <= ending.number as has_timer,
            {%- elif rule.is_strict %}
            {{ is_settled }}ending is null or number <= ending.number
            or {{ resequencer._timer_end('arrived_us', rule, earlier) }} <= ending.arrival.us as has_timer,
            {%- endif %}
            case
                when own_rejection is not null then own_rejection
                {%- if earlier %}
                when not is_open then null -- A settled row has overtaken the lower ones, even if it lies above the last number.
                {%- endif %}
                when announced_last <> ending.number then 'last_conflict'
                when number > ending.number{{ ' and arrival >= ending.arrival' if rule.is_strict }} then 'after_last'
            end as rejection
        from _announced

    ),
    {%- endif %}
{%- endmacro %}

{% macro _compared_numbers(rule, earlier, in_sequence, by_arrival) -%}
    {%- set rows, has_jumps = '_bounded' if rule.has_last else '_checked', resequencer._has_jumps(rule) -%}
    {%- set has_timer = ' and has_timer' if rule.has_last and rule.is_strict
        else (' and not (is_jump and is_open)' if earlier else ' and not is_jump') if has_jumps else '' -%}
    {%- if has_jumps -%}
    _spaced as (

        -- A jump is a number far above the next lower one. A row that has awaited a confirmation stays one. Copies go with it.
        select *, {{ 'bake_us > 0 and ' if rule.overrides }}(
            number = lower_number or number > try_add({{ resequencer.first_not_null([
                'lower_number', rule.start and 'try_subtract(' ~ rule.start ~ ', 1)'
            ]) }}, {{ resequencer.longest_step() }}){{ " or goes_on and stored.reason = 'awaiting_confirmation'" if earlier }}
        ) is true as is_jump
        from (
            select *, {{ 'greatest(highest_released, ' if earlier }}max(if(rejection is null, number, null)) over lower{{ ')' if earlier }}
                as lower_number
            from {{ rows }}
            window lower as ({{ in_sequence }} order by number asc, {{ by_arrival }} rows between unbounded preceding and 1 preceding)
        )

    ),

    {% endif -%}
    _compared as (

        -- `higher` has the rows of higher numbers, and the earlier copies of this number. The first to arrive has overtaken this row.
        -- Its lowest number is this one only if an earlier copy exists.
        select
            *,
            rejection is null and not min(if(rejection is null, number, null)) over higher <=> number as is_first_copy,
            {%- if has_jumps %}
            min(if(rejection is null, number, null)) over higher as next_number,
            {%- endif %}
            {%- if rule.is_strict and rule.bake_us == 0 %}
            min(if(rejection is null, arrival, null)) over higher < arrival as is_overtaken,
            {%- endif %}
            min(if(rejection is null{{ has_timer }}, arrived_us, null)) over higher as overtaken_us
        from {{ '_spaced' if has_jumps else rows }}
        window higher as ({{ in_sequence }} order by number desc, {{ by_arrival }}
            rows between unbounded preceding and 1 preceding)

    ),
{%- endmacro %}

{% macro _has_jumps(rule) -%}
    {%- do return(not rule.is_strict and not rule.is_sorted and rule.bake_us) -%}
{%- endmacro %}

{% macro longest_step() -%}
    {#- The distance from which RFC 3550 asks for a second packet. -#}
    {%- do return(3000) -%}
{%- endmacro %}

{% macro _judged_until(earlier) -%}
    {%- do return('greatest(clock_us, ' ~ earlier.passed_us ~ ')' if earlier and earlier.passed_us else 'clock_us') -%}
{%- endmacro %}

{% macro _expected_number(rule, earlier) -%}
    {%- set previous = 'lower_number' if resequencer._has_jumps(rule)
        else resequencer.first_not_null(['max(if(is_accepted, number, null)) over lower', earlier and 'highest_released']) -%}
    {{ resequencer.first_not_null(['try_add(' ~ previous ~ ', 1)', rule.start]) }}
{%- endmacro %}

{% macro _timer_end(start_us, rule, earlier, makes_late=false) -%}
    {#- An override applies at the previous clock already. It makes no row late that arrives then, or together with the higher one. -#}
    {%- set bake_us = 'greatest(' ~ rule.bake_us ~ ', 1)' if rule.overrides and makes_late else rule.bake_us -%}
    {%- set end_us, from_us = start_us ~ ' + ' ~ bake_us, earlier.timers_from_us if earlier else none -%}
    {%- if from_us is not none -%}
        {%- set from_us = from_us - 1 if rule.overrides and not makes_late else from_us -%}
        {%- set end_us = 'if(' ~ end_us ~ ' < ' ~ from_us ~ ', ' ~ from_us ~ ', ' ~ end_us ~ ')' -%}
    {%- endif -%}
    {#- An arrival after the clock ends only the timers of other such rows. -#}
    {%- if earlier and earlier.passed_us -%}
        if({{ start_us }} <= clock_us and {{ end_us }} > clock_us, 9223372036854775807, {{ end_us }})
    {%- else -%}
        {{ end_us }}
    {%- endif -%}
{%- endmacro %}
