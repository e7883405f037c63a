{{ config(materialized='ephemeral', enabled=feature_enabled('resends')) }}

{#- Looks up the delivery history of messages that were settled in earlier runs and that a resend names. -#}
with ledger as (

    select * from {{ ledger_relation() }}

),

reported as (

    select * from {{ ref('int_resequencer__outcomes_and_actions') }}

),

batch as (

    select
        number,
        previous
    from {{ ref('int_resequencer__current_batch') }}

),

asked as (

    -- One row per resend.
    select
        order_group,
        sequence_id,
        {{ as_integer('record.from_number') }} as from_number,
        coalesce({{ as_integer('record.to_number') }}, {{ as_integer('record.from_number') }}) as to_number
    from reported
    where kind = 'action' and record.action = 'resend' and fault is null and not is_later

),

known as (

    -- One row per message that a resend names, with its history from earlier runs.
    select
        ledger.order_group,
        ledger.sequence_id,
        ledger.intake,
        ledger.place,
        max(ledger.message_id) as message_id,
        max(ledger.ruleset) as ruleset,
        max(ledger.sequence_number) as number,
        max(ledger.epoch) as epoch,
        max(ledger.release_position) as release_position,
        max(coalesce(ledger.attempt.attempt, 1)) as attempts,
        max(coalesce(ledger.disposition = 'dead_letter', false)) as is_dead,
        collect_set(case when ledger.disposition = 'attempt' then {{ report_fingerprint('ledger.attempt.input') }} end) as counted,
        max(
            coalesce(ledger.disposition in ('flight', 'course') and ledger.batch_group = (select batch.previous from batch), false)
        ) as is_carried
    from ledger
    left semi join asked
        on
            ledger.order_group = asked.order_group
            and ledger.sequence_id = asked.sequence_id
            and ledger.sequence_number between asked.from_number and asked.to_number
    where
        ledger.disposition in ('released', 'attempt', 'dead_letter', 'flight', 'course') and ledger.is_stand_in is distinct from true
        and ledger.batch_id < (select batch.number from batch)
    group by ledger.order_group, ledger.sequence_id, ledger.intake, ledger.place
    having max(ledger.disposition = 'released')

),

final as (

    -- Messages that are still tracked are excluded, because they are carried forward anyway.
    select
        order_group,
        sequence_id,
        intake,
        place,
        message_id,
        ruleset,
        number,
        epoch,
        cast(named_struct(
            'release_position', release_position, 'attempt', attempts,
            'sent', {{ carried_moment('known') }}, 'is_open', false, 'is_settled', true,
            'settled_at', {{ carried_moment('known') }}, 'is_failed', false, 'failed_at', null,
            'is_dead', is_dead, 'due', null, 'final_at', null, 'ended', null,
            'waiting', array(), 'counted', counted,
            'heard', named_struct('attempts', attempts, 'is_failing', false, 'is_over', true, 'is_again', false)
        ) as {{ row_type('course') }}) as course
    from known
    where not is_carried

)

select * from final
