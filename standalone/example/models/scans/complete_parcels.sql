{{ config(materialized='view') }}
select
    parcel,
    last_number,
    missing_count,
    is_complete,
    closed_at
from ({{ resequencer.status_of_verdicts(ref('ordered_scans'), sequence='parcel') }})
