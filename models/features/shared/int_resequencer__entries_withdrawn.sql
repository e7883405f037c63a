{{ config(materialized='ephemeral', enabled=feature_enabled('withdrawals')) }}

-- Takes two kinds of messages out of the queue: claimed ones, and those above the last number of a sequence that is held as a whole.
with entries as (

    select * from {{ previous_step() }}

),

final as (

    select
        * except (is_queued, is_ready, is_released),
        is_queued and not is_claimed and not (is_overtaken and holds_whole) as is_queued,
        is_released and not is_claimed and not (is_overtaken and holds_whole) as is_released,
        is_ready and (not is_claimed or extras.ready_moment is not null) as is_ready
    from entries

)

select * from final
