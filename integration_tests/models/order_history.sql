{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key=['sequence_id', 'version_number']) }}

{{ resequencer.state_history(ruleset='orders', columns={'status': 'body'}) }}
