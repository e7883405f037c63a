{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('claims')) }}

{#- Claims (type: claim). A message whose id was claimed within time_to_live is rejected on arrival. -#}
with entries as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

identified as (

    -- One row per entry, with the latest claim of its id before its arrival.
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

    -- Sets rejected_as for a message whose id was claimed when it arrived.
    select
        * except (ttl_us, claimed_us, rejected_as),
        coalesce(rejected_as, case when kind = 'message' and arrival_moment.us < claimed_us + ttl_us then 'claimed' end) as rejected_as
    from identified

)

select * from final
