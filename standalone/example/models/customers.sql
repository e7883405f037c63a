{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key=['id']) }}
{{ resequencer.latest_state(ref('changes'), key=['id'], order_by=['lsn'], deleted_when="op = 'D'") }}
