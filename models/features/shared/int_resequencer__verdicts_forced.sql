{{ config(materialized='ephemeral', enabled=feature_enabled('forced_verdicts')) }}

-- The verdicts and reasons that features give. Where they are null, int_resequencer__verdicts decides.
with entries as (

    select * from {{ previous_step() }}

),

judged as (

    select
        * except (forced_verdict, forced_reason),
        case
            when rejected_as = 'awaiting_confirmation' then 'pending'
            when rejected_as in ('last_conflict', 'dropped') then 'failure'
            when is_given_up and ended_by <> 'completion' then 'failure'
            when is_given_up or comes_after_end then 'bypass'
        end as forced_verdict,
        coalesce(is_first_real_copy and previous_accepted.position = position and previous_accepted.kind = 'fill', false) as was_gap_filled
    from entries

),

final as (

    select
        *,
        case
            when not is_orderable then rejected_as
            when forced_verdict is null and is_released then case when overflow = 'release' then 'overflow' end
            when forced_verdict is null and is_queued
                then coalesce(delivery_block_reason, case when algorithm = 'sessions' and not is_ready then 'session_open' end)
            when rejected_as is not null then null
            when forced_verdict = 'failure' then 'expired'
            when forced_verdict = 'bypass' then 'after_last'
            when overflow = 'bypass' then 'overflow'
            when replaced_at is not null then 'replaced'
            when is_claimed and not (is_overtaken and last.known_at < claimed_at) then 'claimed'
            when extras.link.reason is not null then extras.link.reason
            when is_accepted or extras.ready_moment is not null then null
            when was_gap_filled or (algorithm <> 'contiguous' and (is_late or position < threshold)) then 'late'
            when algorithm <> 'contiguous' then 'duplicate'
        end as forced_reason
    from judged

)

select * from final
