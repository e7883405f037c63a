{{ config(materialized='ephemeral') }}

-- Step 8 of 8. Gives each message its verdict and its reason. In each `case` the first line that applies decides.
with entries as (

    select * from {{ with_features(ref('int_resequencer__entries_release_times')) }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

judged as (

    select
        *,
        case
            when kind <> 'message' then null
            when arrival_moment.us > (select batch.clock_us from batch) then 'pending'
            when rejection_outlet is not null then rejection_outlet
            when rejected_as = 'last_conflict' then 'failure'
            when forced_verdict is not null then forced_verdict
            when is_released then 'released'
            when is_queued then 'pending'
            else 'bypass'
        end as verdict,

        -- An earlier run has skipped this number, and no copy of it has arrived since. The oldest ranges are merged as `forgotten`.
        is_eligible and position <= threshold and position <= enclosing_range.range_end
        and (enclosing_range.state = 'forgotten' or is_first_real_copy) as was_skipped,

        -- A copy with another body was still held when this one arrived. macros/ordering/body_hash.sql compares the bodies.
        previous_accepted.position = position and previous_accepted.body_hash <> message.body_hash
        and (previous_ready_moment is null or previous_ready_moment > arrival_moment) as is_conflicting
    from entries

),

final as (

    -- int_resequencer__verdicts_explained turns `baking` into `waiting_for_predecessor` where the next number is known.
    select
        * except (forced_verdict, forced_reason),
        case
            when verdict is null then null
            when forced_reason is not null then forced_reason
            when verdict = 'released' then null
            when verdict = 'pending' and not is_orderable then 'after_clock'
            when verdict = 'pending' then 'baking'
            when rejection_outlet is not null then message.rejection_reason
            when rejected_as is not null then rejected_as
            -- An accepted message leaves the queue only when it is overtaken (step 7).
            when is_accepted or extras.ready_moment is not null then 'after_last'
            when (is_late and is_first_copy) or was_skipped then 'late'
            when is_conflicting then 'conflicting_duplicate'
            else 'duplicate'
        end as reason
    from judged

)

select * from final
