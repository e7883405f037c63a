-- This view plays an input that expires: it has only one load at a time. `--vars '{load: 2}'` lands the second.
{{ config(materialized='view') }}
select
    parcel,
    scan,
    is_delivery,
    received_at
from {{ ref('parcel_scans') }}
where load_id = {{ var('load', 1) }}
