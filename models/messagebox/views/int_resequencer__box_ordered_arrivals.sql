{{ config(materialized='ephemeral', enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    The queue entries of ordered subscriptions, which are the ledger's arrivals. At most one row per message and ordered subscription. An
    entry comes from routing (reference), or from freeing a suspended reference (change).
-#}
with final as (

    select
        intake,
        place,
        subscription,
        case disposition when 'reference' then at_us else enqueued_us end as enqueued_us,
        entered_as,
        batch_id as routed_by
    from {{ ref('resequencer__messagebox') }}
    where {{ is_queue_entry() }} and subscription in {{ sql_texts(settings().rulesets | map(attribute='name') | list) }}

)

select * from final
