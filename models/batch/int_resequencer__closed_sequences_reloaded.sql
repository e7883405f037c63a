{{ config(materialized='ephemeral') }}

{%- set has_closed = current_batch().has_closed %}

-- depends_on: {{ ref('int_resequencer__current_batch') }}, {{ ref('int_resequencer__new_messages') }}
{%- set reported = ref('int_resequencer__outcomes_and_actions') if feature_in_use('delivery_tracking') or has_inputs() else none %}
with ledger as (

    select * from {{ ledger_relation() }}

),

{% if has_closed %}
batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

arriving as (

    select * from {{ ref('int_resequencer__new_messages') }}

),

{% if reported %}
reported as (

    select * from {{ reported }}

),
{% endif %}

touching as (

    -- One row per reason to reload a closed sequence: a new message, a held message, a claim, an outcome or an action.
    select order_group, sequence_id from arriving
    union all
    select order_group, sequence_id from ledger
    where disposition in ('pending', 'claim') and batch_group = (select batch.previous from batch)
    {% if reported -%}
    union all
    select order_group, sequence_id from reported
    where kind = 'action' and fault is null
    union all
    select ledger.order_group, ledger.sequence_id
    from ledger
    left semi join reported on ledger.attempt.message_id = reported.record.message_id and reported.kind = 'delivery'
    where ledger.disposition in ('flight', 'course') and ledger.batch_group = (select batch.previous from batch)
    {%- endif %}

),

states as (

    -- One row per state or range of a closed sequence, with the newest epoch and batch of that sequence.
    select
        ledger.*,
        max(struct(ledger.epoch, ledger.batch_id)) over (partition by ledger.order_group, ledger.sequence_id) as newest
    from ledger
    left semi join touching on ledger.order_group = touching.order_group and ledger.sequence_id = touching.sequence_id
    where ledger.disposition = 'closed' and ledger.batch_id < (select batch.number from batch)

),

open as (

    -- Sequences that have a newer, open epoch.
    select order_group, sequence_id from ledger
    where disposition = 'head' and batch_group = (select batch.previous from batch)

),

final as (

    select states.* except (newest)
    from states
    left anti join open on states.order_group = open.order_group and states.sequence_id = open.sequence_id
    where struct(states.epoch, states.batch_id) = states.newest

)
{% else %}
final as (

    -- Nothing has closed yet.
    select * from ledger
    where false

)
{% endif %}

select * from final
