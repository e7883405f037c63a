{{ config(materialized='ephemeral') }}

{#- Numbers without gaps: which messages came in time, the highest number first. -#}
with starting as (

    select * from {{ ref('int_resequencer__start_delayed') }}
    where algorithm = 'contiguous'

),

baking as (

    -- One row per entry, with the moment at which it has baked; with a bake time of 0 that is its arrival.
    -- All that an epoch holds bakes as its sender begins again (closes_at); what too large a gap has kept, as that is filled (resumes_at).
    select
        *,
        coalesce(
            case when is_eligible and coalesce(position <= last.position, true) then extras.closes_at end,
            case when extras.resumes_at.us = deadline_us then extras.resumes_at end,
            case when deadline_us = arrival_moment.us then arrival_moment end,
            {{ moment_of_timer('deadline_us') }}
        ) as deadline_moment
    from starting

),

compared as (

    -- One row per entry, with what stands above it: min{ bakes_j : k_j > k }, and since when. was_met: its number came in an earlier run.
    select
        *,
        case when descending_sort_key is not null then min(deadline_moment) over above end as earliest_higher_deadline,
        case
            when descending_sort_key is not null then min(case when reveals_gaps then coalesce(extras.baking_since_us, arrival_moment.us) end) over above
        end as above_came_us,
        last(case when is_eligible then position end) ignore nulls over above as earlier_position,
        last(case when is_eligible and (kind = 'message' or extras.was_met) then position end) ignore nulls over above as earlier_message
    from baking
    window
        above as (
            partition by sequence_hash, sequence_id, epoch, algorithm order by descending_sort_key desc nulls first, dedupe_id asc, arrival_moment asc
            rows between unbounded preceding and 1 preceding
        )

),

judged as (

    -- One row per entry, with whether it is the first of its number, and late:
    -- late(k)  <=>  min{ bakes_j : k_j > k }  <  came(k)
    select
        * except (deadline_us, deadline_moment, earliest_higher_deadline, above_came_us, descending_sort_key, earlier_position, earlier_message),
        is_eligible and earlier_position is distinct from position as is_first_copy,
        is_eligible and kind = 'message' and earlier_message is distinct from position as is_first_real_copy,
        is_eligible and coalesce(earliest_higher_deadline < arrival_moment, false) and coalesce(position > threshold, true) as is_late,
        least(earliest_higher_deadline.us, deadline_moment.us) as gap_deadline_us,
        least(earliest_higher_deadline, deadline_moment) as gap_deadline,
        least(above_came_us, case when reveals_gaps then coalesce(extras.baking_since_us, arrival_moment.us) end) as gap_seen_us
    from compared

),

final as (

    -- One row per entry, with whether it is in line.
    select
        *,
        is_first_copy and not is_late and coalesce(position > threshold, true) as is_accepted
    from judged

)

select * from final
