{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='sequence_id') }}

{{ resequencer.latest_state(ruleset='orders', columns={'status': 'body'}) }}
