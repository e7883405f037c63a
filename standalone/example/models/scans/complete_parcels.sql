{{ config(materialized='view') }}
select
    parcel,
    last_number,
    missing_count,
    is_complete,
    closed_at
from {{ ref('parcel_status') }}
