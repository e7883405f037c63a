{{ config(materialized='ephemeral') }}

{#-
    Writes two rows for the batch. The `batch` row is kept, and tells a rebuild which run read which arrivals. The `current` row has
    a fixed partition that every run replaces. So a reader finds the newest batch without a scan of the history, and two concurrent
    runs always conflict.

    If the input is an existing table, this also records the fingerprints of rows that were found late (`found`).
    A rebuild includes the rows that earlier batches found.
-#}
-- depends_on: {{ ref('int_resequencer__current_batch') }}
{%- do ref('int_resequencer__lookback_rows') if not execute and feature_enabled('lookback') %}
{%- set batch = current_batch() %}
{%- set routed = routed_batch_fields(batch.get('routed_from') | tojson, batch.get('routed_to') | tojson) %}
{%- set this_batch -%}
    named_struct(
            'number', cast({{ batch.number }} as bigint),
            'clock', timestamp_micros({{ batch.clock_us }}),
            'last_clock', timestamp_micros({{ batch.clock_us }}),
            'previous_clock', timestamp_micros(cast({{ batch.previous_clock_us | tojson }} as bigint)),
            'arrivals_from', cast({{ batch.arrivals_from | tojson }} as bigint),
            'arrivals_to', cast({{ batch.arrivals_to | tojson }} as bigint),
            'inputs_from', cast({{ batch.inputs_from | tojson }} as bigint),
            'inputs_to', cast({{ batch.inputs_to | tojson }} as bigint),
            'begins_anew', {{ (batch.begins_anew or false) | tojson }},
            'order_groups', {{ sql_text(order_groups() | tojson) }},
            'arrivals_by', {{ sql_text(batch_position_kind()) }},
            'arrivals_version', cast(null as bigint),
            'arrivals_proof', {{ proof_of_batch(batch) }}{{ routed }}
        )
{%- endset %}

select
    {{ ledger_row({'batch': this_batch, 'disposition': 'kind', 'batch_id': 'cast(number as bigint)'}) }}
from values ('batch', {{ batch.number }}), ('current', 0) as kinds (kind, number)
{% if batch.is_rebuild %}
{#- The earlier batches join the batch group of the rebuild. Batches written by an older version have fewer fields. -#}
{%- set exactly = "map('timestampFormat', 'yyyy-MM-dd HH:mm:ss.SSSSSSXXX')" %}
{%- set former_batch = 'from_json(to_json(batch, ' ~ exactly ~ '), ' ~ sql_text(row_type('batch')) ~ ', ' ~ exactly ~ ')' %}
union all
select
    {{ ledger_row({'batch': former_batch, 'disposition': 'disposition', 'batch_id': 'batch_id'}, batch_group='cast(' ~ batch.number ~ ' as bigint)') }}
from {{ ledger_relation(for_rebuild=true) }}
where disposition = 'batch'
{% endif %}
{% if batch.get('looks_back') %}
{%- set clock = 'timestamp_micros(' ~ batch.clock_us ~ ')' %}
{%- set number = 'cast(' ~ batch.number ~ ' as bigint)' %}
union all
select
    {{ ledger_row({
        'intake': 'intake', 'place': 'place', 'detail': 'fingerprint', 'settled_at': clock,
        'disposition': "'found'", 'batch_id': 'found_by'
    }, batch_group=number) }}
from {{ ref('int_resequencer__lookback_rows') }}
where found_by is not null
{% endif %}
