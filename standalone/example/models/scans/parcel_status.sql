{{ config(materialized='view') }}
{{ resequencer.status_of_verdicts(ref('ordered_scans'), sequence='parcel', end='if(is_delivery, scan, null)') }}
