{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key=['sequence_id', 'epoch']) }}

{{ resequencer.assembled_sequences(ruleset='orders') }}
