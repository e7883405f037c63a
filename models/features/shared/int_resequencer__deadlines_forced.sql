{{ config(materialized='ephemeral', enabled=feature_enabled('forced_deadlines')) }}

-- Ends a wait at the exact moment of an event: the sender restarts (closes_at), or a suspension ends (resumes_at).
with entries as (

    select * from {{ previous_step() }}

),

final as (

    select
        * except (forced_deadline),
        coalesce(
            case when is_eligible and coalesce(position <= last.position, true) then extras.closes_at end,
            case when extras.resumes_at.us = deadline_us then extras.resumes_at end
        ) as forced_deadline
    from entries

)

select * from final
