{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}) }}

with batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

ledger as (

    select * from {{ ledger_relation() }}

),

final as (

    -- One row per ledger row that the previous batch carried forward.
    select * from ledger
    where
        batch_group = (select batch.previous from batch)
        and disposition in {{ sql_texts(ledger_dispositions().carried) }}

)

select * from final
