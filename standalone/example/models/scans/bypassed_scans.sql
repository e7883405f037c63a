{{ config(materialized='view') }}
select
    parcel,
    scan,
    reason
from {{ ref('ordered_scans') }}
where verdict = 'bypass'
