{{ config(materialized='ephemeral', enabled=feature_enabled('epochs')) }}

{#- A sequence that begins again goes on counting where its epochs before have stopped. -#}
with leaving as (

    select * from {{ previous_step() }}

),

counted as (

    -- One row per entry, with the places that the epochs before it have taken: what their states say, which is of all epochs up to
    -- theirs, and what takes a place in this run. The state of an epoch that has taken places says so itself. What would leave as a whole
    -- only after its sender has begun again takes none.
    select
        *,
        case
            when max(case when kind = 'state' then extras.state.last_position end) over whole_epoch > 0 then 0
            else
                coalesce(max(case when kind = 'state' then extras.state.last_position end) over epochs_before, 0)
                + coalesce(
                    sum(
                        case
                            when kind = 'message' and is_released and holds_whole and coalesce(release_moment < extras.ends_at, true)
                                then 1 + stand_ins
                            when kind = 'message' and is_ready and not holds_whole and extras.ready_moment is null then 1 + stand_ins
                        end
                    ) over epochs_before, 0
                )
        end as taken_before
    from leaving
    window
        whole_epoch as (partition by sequence_hash, sequence_id, epoch),
        epochs_before as (
            partition by sequence_hash, sequence_id order by epoch
            range between unbounded preceding and 1 preceding
        )

),

final as (

    select
        * except (release_position, taken_before),
        case when extras.release_position is null then release_position + taken_before else release_position end as release_position
    from counted

)

select * from final
