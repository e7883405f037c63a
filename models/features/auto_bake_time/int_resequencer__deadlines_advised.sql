{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('auto_bake_time')) }}

-- With bake_time: auto, the deadline is the first time at which the bake time then in force has passed.
-- A shorter bake time releases a message no earlier than it comes into force.
with entries as (

    select
        *,
        {{ waiting_since_us() }} as since_us
    from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

with_periods as (

    select
        entries.*,
        order_groups.bake_periods
    from entries
    left join order_groups on entries.order_group = order_groups.order_group

),

final as (

    select
        * except (deadline_us, since_us, bake_periods),
        case
            when kind <> 'message' or bake_periods is null or since_us is null then deadline_us
            else array_min(transform(
                filter(
                    bake_periods,
                    period -> period.bake_us is not null and greatest(period.from_us, since_us + period.bake_us) <= period.to_us
                ),
                period -> greatest(period.from_us, since_us + period.bake_us)
            ))
        end as deadline_us
    from with_periods

)

select * from final
