{{ config(enabled=settings().lean, severity='warn', tags=['resequencer_alert']) }}

-- One row per sequence in which a message has waited too long for a number, a delivery or an operator.
-- A clock that follows the data stands still while the input is quiet, so the current time counts then.
with last_run as (

    select {{ 'current_timestamp()' if settings().clock in [none, 'newest'] else 'batch.last_clock' }} as clock
    from {{ ref('resequencer__ledger') }}
    where disposition = 'current'

),

blocked as (

    select
        order_group as ruleset,
        sequence_id,
        min_by(reason, effective_arrived_at) as reason,
        min(effective_arrived_at) as blocked_since
    from {{ ref('resequencer__ledger') }}
    where
        disposition = 'pending'
        and batch_group = {{ newest_batch_number() }}
        and reason in ('waiting_for_predecessor', 'awaiting_acknowledgement', 'suspended', 'parked')
    group by order_group, sequence_id

)

select blocked.* from blocked
cross join last_run
where unix_micros(last_run.clock) - unix_micros(blocked.blocked_since) > {{ settings().blocked_after_us }}
