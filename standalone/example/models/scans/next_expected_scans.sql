{{ config(materialized='view') }}
select
    parcel,
    next_expected,
    pending_count
from {{ ref('parcel_status') }}
