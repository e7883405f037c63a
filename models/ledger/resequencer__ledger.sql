{{
    config(
        materialized='resequencer_state',
        partition_by=['disposition', 'batch_group'],
        pre_hook=["{{ set_commit_metadata(current_batch()) }}", "{{ omit_unused_columns() }}"],
        post_hook=[
            "{{ set_commit_metadata(none) }}", "{{ count_batch() }}",
            "{{ clean_up_ledger(current_batch()) }}", "{{ store_and_check_expression_errors() }}",
        ],
        tblproperties={
            'resequencer.format': stored_format() | string,
            'delta.dataSkippingNumIndexedCols': '0',
            'delta.deletedFileRetentionDuration': version_retention(),
            'delta.logRetentionDuration': version_retention(),
        },
    )
}}

{#-
    The ledger holds all ordering state. Each run commits its decisions once, as the partitions of one batch. A run reads only the
    rows that the previous batch carried forward, and the new arrivals. The steps in models/ordering make the decisions, and each
    can be queried (docs/ledger/troubleshooting.md).
-#}
{%- set batch = current_batch() -%}
{%- if not batch.is_idle or batch.clock_us > batch.previous_clock_us -%}
{%- do plan_write(batch.number, replaces="disposition = 'current'", is_rebuild=batch.is_rebuild) -%}
{%- endif -%}

{% if batch.is_idle %}
{#-
    A run with nothing to decide writes no batch. It stores its clock in the `current` row, because messages that land later must
    count as arriving after it. If the clock has not moved, the run writes nothing.
-#}
{%- set this_batch -%}
    named_struct(
            'number', batch.number, 'clock', batch.clock, 'last_clock', greatest(batch.last_clock, timestamp_micros({{ batch.clock_us }})),
            'previous_clock', batch.previous_clock, 'arrivals_from', batch.arrivals_from,
            'arrivals_to', batch.arrivals_to, 'inputs_from', batch.inputs_from, 'inputs_to', batch.inputs_to,
            'begins_anew', batch.begins_anew, 'order_groups', batch.order_groups, 'arrivals_by', batch.arrivals_by,
            'arrivals_version', batch.arrivals_version,
            'arrivals_proof', {{ proof_of_batch(batch) }}{{ routed_batch_fields('batch.routed_from', 'batch.routed_to') }}
        )
{%- endset %}
select
    {{ ledger_row({'batch': this_batch, 'disposition': "'current'", 'batch_id': 'cast(0 as bigint)'}) }}
from {{ this }}
where disposition = 'current'
{% else %}
with written as (

    select * from {{ ref('int_resequencer__ordering_rows') }}

),

{% if feature_in_use('delivery_tracking') or has_inputs() %}
delivery_rows as (

    select * from {{ ref('int_resequencer__delivery_rows') }}

),
{% endif %}

batch_rows as (

    select * from {{ ref('int_resequencer__batch_rows') }}

),

final as (

    select * from written
    {% if feature_in_use('delivery_tracking') or has_inputs() -%}
    union all
    select * from delivery_rows
    {% endif -%}
    union all
    select * from batch_rows

)

select * from final
{% endif %}
