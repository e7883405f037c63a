{{ config(materialized='ephemeral', enabled=feature_enabled('linked_messages')) }}

{#- Gives each linked message (span_to, previous) its ready time, or the reason why it is bypassed. -#}
{%- set link_changes %}
    reason as reason,
    settles as settles,
    covers as covers,
    was_held as was_held,
    case when writes_state then coalesce(by_clock, array()) end as ranges
{% endset %}
with entries as (

    -- Identical rows of a source table have the same moment. All but one are duplicates.
    select
        *,
        is_orderable and row_number() over by_position = 1 as writes_state,
        is_eligible and kind = 'message' and extras.ready_moment is null
        and lag(case when kind = 'message' then arrival_moment end) ignore nulls over by_position <=> arrival_moment as is_identical_row
    from {{ previous_step('contiguous_entries') }}
    where algorithm = 'linked'
    window by_position as (partition by sequence_hash, sequence_id, epoch order by position, arrival_moment)

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

filled as (

    -- One row per message that covers skipped numbers, with how many of them were missed.
    select
        sequence_hash,
        epoch,
        filled_by,
        sum(if(skipped.state = 'unasked', 0, skipped.range_end - skipped.range_start + 1)) as numbers
    from {{ ref('int_resequencer__link_gaps') }}
    where filled_by is not null
    group by sequence_hash, epoch, filled_by

),

missing as (

    select
        sequence_hash,
        epoch,
        sort_array(collect_list(skipped)) as by_clock
    from {{ ref('int_resequencer__link_gaps') }}
    where filled_by is null
    group by sequence_hash, epoch

),

findings as (

    select
        taken.sequence_hash,
        taken.epoch,
        taken.arrival_moment,
        taken.ready_moment,
        taken.is_covered as was_held,
        case
            when taken.is_behind and (filled.filled_by is not null or taken.first <= taken.forgotten_to) then 'late'
            when taken.is_behind or (taken.is_covered and taken.is_due) then 'duplicate'
            else taken.copy_reason
        end as reason,
        coalesce(filled.numbers, 0)
        + if(taken.is_due and not taken.is_covered, taken.position - greatest(try_subtract(taken.first, 1), taken.below), 0) as settles
    from {{ ref('int_resequencer__links_taken') }} as taken
    left join filled
        on taken.sequence_hash = filled.sequence_hash and taken.epoch = filled.epoch and taken.arrival_moment = filled.filled_by

),

found as (

    -- One row per entry.
    select
        entries.* except (skipped, deadline_us, released_before, is_identical_row),
        findings.ready_moment as found_ready_at,
        findings.settles,
        findings.was_held,
        if(entries.is_identical_row, 'duplicate', findings.reason) as reason,
        coalesce(entries.released_before, 0) as released_before,
        entries.is_eligible and entries.kind = 'message' and entries.extras.ready_moment is null
        and findings.reason is null and not entries.is_identical_row as is_accepted
    from entries
    left join findings
        on
            entries.kind = 'message' and entries.is_eligible and not entries.is_identical_row
            and entries.sequence_hash = findings.sequence_hash and entries.epoch = findings.epoch
            and entries.arrival_moment = findings.arrival_moment

),

timed as (

    select
        *,
        coalesce(extras.ready_moment, found_ready_at) as ready_moment,
        max(case when kind = 'state' or found_ready_at.us <= (select batch.clock_us from batch) then position end)
            over (partition by sequence_hash, sequence_id, epoch) as ready_up_to,
        is_accepted and coalesce(found_ready_at.us > (select batch.clock_us from batch), true)
        and coalesce(position <= last.position, true) as waits
    from found

),

covering as (

    -- For a waiting message, counts the numbers that it covers and that no lower message covers.
    select
        *,
        case
            when waits then greatest(position - greatest(
                try_subtract(extras.link.first, 1), ready_up_to,
                max(case when waits then position end) over (
                    partition by sequence_hash, sequence_id, epoch order by extras.link.first, arrival_moment
                    rows between unbounded preceding and 1 preceding
                )
            ), 0)
        end as covers
    from timed

),

with_ranges as (

    -- One entry per epoch keeps the ranges that were skipped by the clock.
    select
        covering.*,
        missing.by_clock
    from covering
    left join missing
        on covering.writes_state and covering.sequence_hash = missing.sequence_hash and covering.epoch = missing.epoch

),

final as (

    select
        * except (found_ready_at, reason, settles, was_held, by_clock, ready_up_to, waits, covers, released_before, extras),
        is_accepted or coalesce(reason = 'late', false) as is_first_copy,
        is_accepted as is_first_real_copy,
        case when is_accepted then arrival_moment.us end as gap_seen_us,
        coalesce(
            extras.release_position,
            released_before + count(case when found_ready_at is not null then 1 end) over (
                partition by sequence_hash, sequence_id, epoch
                order by position, arrival_moment
                rows between unbounded preceding and current row
            )
        ) as release_position,
        -- Only the other algorithms use these columns.
        false as is_late, false as is_claimed, cast(0 as bigint) as stand_ins,
        cast(null as bigint) as received_below, cast(null as {{ row_type('suspension') }}) as suspension,
        cast(null as bigint) as session_end_us,
        cast(null as struct<position: bigint, kind: string, body_hash: bigint>) as previous_accepted,
        cast(null as {{ row_type('skipped_range') }}) as skipped, cast(null as {{ row_type('skipped_range') }}) as enclosing_range,
        cast(null as {{ row_type('moment') }}) as previous_ready_moment, cast(null as {{ row_type('moment') }}) as claimed_at,
        case
            when kind = 'message' or writes_state then {{ extras_with(link=row_with('extras.link', 'link', link_changes)) }}
            else extras
        end as extras
    from with_ranges

)

select * from final
