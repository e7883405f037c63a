{{ config(
    materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='_row_key',
    partition_by='verdict', incremental_predicates=["DBT_INTERNAL_DEST.verdict = 'pending'"]
) }}
{{ resequencer.resequence(
    ref('landed_scans'),
    sequence='parcel', number='scan', arrived_at='received_at', bake_time='10m', is_last='is_delivery',
    as_of='newest', loaded_at='load_id', lookback='all'
) }}
