{{ config(materialized='view') }}
select
    parcel,
    next_expected,
    pending_count
from ({{ resequencer.status_of_verdicts(ref('ordered_scans'), sequence='parcel') }})
