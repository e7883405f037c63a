{{ config(materialized='ephemeral') }}

-- Step 6 of 8. Finds when each accepted message is ready. It reads each sequence from the lowest number up.
-- A message is ready once all accepted messages up to it have arrived, and the deadlines of all gaps below it have passed.
with entries as (

    select * from {{ with_features(ref('int_resequencer__entries_flagged_late')) }}

),

with_predecessors as (

    -- Each entry with the nearest accepted entry, arrived number and skipped range below it.
    -- The lowest entry of a sequence writes the sequence's state to the ledger.
    select
        * except (deadline_moment, earliest_higher_deadline),
        last(case when is_accepted then struct(position, kind, case when kind = 'message' then message.body_hash end as body_hash) end)
            ignore nulls over below as previous_accepted,
        max(case when is_first_copy and coalesce(position > threshold, true) then position end) over below as received_below,
        last(skipped) ignore nulls over below as enclosing_range,
        coalesce(sum(case when is_accepted and kind = 'message' then places end) over below, 0) as places_below,
        count(*) over below = 0 and is_orderable as writes_state
    from entries
    window
        below as (
            partition by sequence_hash, sequence_id, epoch order by position, arrival_moment
            rows between unbounded preceding and 1 preceding
        )

),

with_waits as (

    -- The expected number waits for nothing. A number above a gap waits for the gap's deadline, or for ever.
    select
        * except (gap_deadline),
        case
            when not is_accepted then null
            when position = coalesce(previous_accepted.position + 1, threshold + 1, start_position) then arrival_moment
            else greatest(arrival_moment, coalesce(gap_deadline, {{ last_moment() }}))
        end as waits_until
    from with_predecessors

),

running as (

    select
        *,
        max(waits_until) over below as lower_waits_until
    from with_waits
    window
        below as (
            partition by sequence_hash, sequence_id, epoch order by position, arrival_moment
            rows between unbounded preceding and 1 preceding
        )

),

ready as (

    -- A message that was ready in an earlier run keeps its time and its release position.
    select
        * except (waits_until, lower_waits_until, places, places_below, released_before),
        case
            when extras.ready_moment is not null then extras.ready_moment
            when is_accepted then {{ null_if_last_moment('greatest(lower_waits_until, waits_until)') }}
        end as ready_moment,
        {{ null_if_last_moment('lower_waits_until') }} as previous_ready_moment,
        coalesce(extras.release_position, released_before + places_below + if(is_accepted and kind = 'message', places, 0))
            as release_position
    from running

),

final as (

    -- For features to overwrite: a message is released as soon as it is ready.
    select
        *,
        ready_moment as release_moment,
        0L as release_delay_us
    from ready

)

select * from final
