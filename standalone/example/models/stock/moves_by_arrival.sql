{{ config(materialized='ephemeral') }}

select
    *,
    row_number() over (partition by item order by received_at) as release_position
from {{ ref('stock_moves') }}
