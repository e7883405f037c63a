{{ config(materialized='view') }}
{{ resequencer.bake_time_trade_off(ref('ordered_scans'), sequence='parcel', bake_times=['1m', '10m', '30m']) }}
