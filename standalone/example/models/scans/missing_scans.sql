{{ config(materialized='view') }}
{{ resequencer.gaps_of_verdicts(ref('ordered_scans'), sequence='parcel') }}
