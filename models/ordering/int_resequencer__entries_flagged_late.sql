{{ config(materialized='ephemeral') }}

-- Step 5 of 8. Finds duplicates and late messages. It reads each sequence from the highest number down.
with entries as (

    select * from {{ with_features(ref('int_resequencer__entries_bounds_checked')) }}

),

with_deadlines as (

    select
        * except (deadline_us, forced_deadline),
        coalesce(forced_deadline, {{ deadline_moment() }}) as deadline_moment,
        case when reveals_gaps then {{ waiting_since_us() }} end as revealed_us
    from entries

),

compared as (

    -- `higher` has the entries of higher numbers, and the earlier copies of this number.
    select
        *,
        min(deadline_moment) over higher as earliest_higher_deadline,
        min(revealed_us) over higher as earliest_revealed_us,
        min(case when is_eligible then position end) over higher as nearest_position
    from with_deadlines
    window
        higher as (
            partition by sequence_hash, sequence_id, epoch order by position desc, arrival_moment asc
            rows between unbounded preceding and 1 preceding
        )

),

flagged as (

    select
        * except (revealed_us, earliest_revealed_us, nearest_position),
        is_eligible and nearest_position is distinct from position as is_first_copy,

        -- Late: the deadline of a higher number passed before this message arrived.
        -- An earlier run has passed the numbers up to the threshold. Step 8 judges those.
        is_eligible
        and coalesce(earliest_higher_deadline < arrival_moment, false)
        and coalesce(position > threshold, true) as is_late,

        -- Finds when the gap below this number was detected, and when the wait for it ends.
        least(earliest_revealed_us, revealed_us) as gap_seen_us,
        least(earliest_higher_deadline, deadline_moment) as gap_deadline
    from compared

),

final as (

    select
        *,
        is_first_copy and not is_late and coalesce(position > threshold, true) as is_accepted,

        -- For features to overwrite. `places` is the number of release positions that a message takes.
        is_first_copy as is_first_real_copy,
        1L as places
    from flagged

)

select * from final
