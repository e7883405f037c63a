{{ config(enabled=settings().lean, severity='warn', tags=['resequencer_alert']) }}

-- One row per message of the newest batch that failed or matched nothing. A clean-up merges earlier batches into its partition.
with
{% if has_subscriptions() -%}
routing_run as (

    -- A reroute or backfill splits a run of the MessageBox into several batches. All count, and only the last has is_whole.
    select coalesce(max(batch_id), 0) + 1 as first_batch
    from {{ ref('resequencer__messagebox') }}
    where disposition = 'batch' and batch.is_whole and batch_id < {{ newest_messagebox_number() }}

),

{% endif -%}
failures as (

    select
        disposition,
        reason,
        message_id,
        detail
    from {{ ref('resequencer__ledger') }}
    where
        disposition in ('failure', 'nohit')
        and batch_group = {{ newest_batch_number() }}
        and batch_id = batch_group
        -- A ruleset sends claims and other messages to nohit on purpose.
        and (disposition = 'failure' or ruleset is null)

    {% if has_subscriptions() -%}
    union all
    select
        disposition,
        reason,
        null as message_id,
        'see resequencer__routing_failure' as detail
    from {{ ref('resequencer__messagebox') }}
    where
        disposition = 'unroutable'
        and batch_group >= (select routing_run.first_batch from routing_run)
        and batch_id >= (select routing_run.first_batch from routing_run)
    {%- endif %}

)

select * from failures
