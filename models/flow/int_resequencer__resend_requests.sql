{{
    config(
        materialized='resequencer_state',
        partition_by=['disposition', 'run_group'],
        full_refresh=false,
        enabled=var('resequencer__resend', none) is not none,
        post_hook="{{ clean_up_resend_requests() }}",
        tblproperties={
            'delta.deletedFileRetentionDuration': version_retention(),
            'delta.logRetentionDuration': version_retention(),
        },
    )
}}

{#-
    The state of resend requests. A run reads the open requests and the current gaps. It replaces the partition `open`, and writes settled
    requests to a partition of their own, which is never read again. The partition `open` always contains a row for the run, so two
    concurrent runs conflict.
-#}
{%- set ledger = ref('resequencer__ledger') -%}
{%- set known_windows = ref('int_resequencer__windows') -%}
{%- set inputs = ref('resequencer__inputs') if settings().deliveries is not none else none -%}
{%- set run = plan_resend_run(ledger) -%}
{%- do plan_write(run.number, replaces="disposition = 'open'") -%}

with windows as (

    select * from {{ known_windows }}

),

{% set closed = 'batch_group > ' ~ run.seen if run.seen is not none and run.seen < run.newest else 'false' -%}
closed as (

    -- One row per sequence that has closed since the last run.
    select distinct
        order_group,
        sequence_id,
        epoch
    from {{ ledger }}
    where disposition = 'closed' and {{ closed }}

),

ranges as (

    -- One row per gap of these and of the open sequences, whatever its status.
    {{ missing_range_rows(closed, run.newest) }}

),

carried as (

    -- One row per open request.
    {% if run.has_table -%}
    select * from {{ this }}
    where disposition = 'open' and request_id is not null
    {%- else -%}
    select
        {{ resend_row({}) }}
    where false
    {%- endif %}

),

reported as (

    -- One row per request whose newest attempt has a reported delivery.
    select
        carried.request_id,
        max(unix_micros(outcomes.at)) as reported_us
    from carried
    inner join ({{ resend_outcomes_relation(run, inputs, ledger) }}) as outcomes
        on carried.request_id = outcomes.message_id and carried.attempted_us <= unix_micros(outcomes.at)
    where outcomes.outcome = 'delivered'
    group by carried.request_id

),

line as (

    -- All of the above, combined per sequence.
    {{ ranges_and_requests() }}

),

standing as (

    {{ ranges_with_neighbors() }}

),

chunked as (

    -- One row per open request, and per chunk that has not been requested.
    {{ unrequested_chunks() }}

),

requests as (

    {{ resend_request_rows(run) }}

),

run as (

    -- The run's own row.
    {%- set columns = {
        'settled_us': 'cast(' ~ run.clock_us ~ ' as bigint)',
        'run_number': 'cast(' ~ run.number ~ ' as bigint)',
        'ledger_batch': 'cast(' ~ run.newest ~ ' as bigint)',
        'disposition': "'open'",
        'run_group': 'cast(0 as bigint)',
    } %}
    select
        {{ resend_row(columns) }}

),

final as (

    select * from requests
    union all
    select * from run

)

select * from final
{% if run.has_table -%}
{{ concurrent_write_guard("select max(newest.run_number) from " ~ this ~ " as newest where newest.disposition = 'open' and newest.request_id is null", run.number) }}
{%- endif %}
