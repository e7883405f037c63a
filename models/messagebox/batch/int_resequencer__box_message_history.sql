{{ config(materialized='ephemeral', meta={'store_rows': 'always'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#- All messages ingested so far, one per row, for the actions that read history (`reroute`, `backfill`). -#}
with final as (

    select * from {{ ref('int_resequencer__box_messages') }}

)

select * from final
