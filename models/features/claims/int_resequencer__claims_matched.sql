{{ config(materialized='ephemeral', enabled=feature_enabled('claims')) }}

{#- Claims (type: claim): for time_to_live a message that comes with a claimed id is claimed at once. -#}
-- computed once
with entries as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

identified as (

    -- One row per entry, with when its id was claimed last before it came.
    select
        entries.*,
        order_groups.ttl_us,
        case
            when entries.extras.claim.id <> '' and entries.is_orderable
                then max(case when entries.kind = 'claim' then entries.arrival_moment.us end) over before_this
        end as claimed_us
    from entries
    left join order_groups on entries.order_group = order_groups.order_group
    window
        before_this as (
            partition by entries.sequence_hash, entries.sequence_id, entries.epoch, entries.extras.claim.id order by entries.arrival_moment
            rows between unbounded preceding and 1 preceding
        )

),

final as (

    -- One row per entry, with whether its id had been claimed when it arrived (rejected_as).
    select
        * except (ttl_us, claimed_us, rejected_as),
        coalesce(rejected_as, case when kind = 'message' and arrival_moment.us < claimed_us + ttl_us then 'claimed' end) as rejected_as
    from identified

)

select * from final
