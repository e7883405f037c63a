{{ config(tags=['resequencer_guarantee']) }}

-- A sequence closes only after its last number is reached, and releases no higher number afterwards. A claim can also close a sequence,
-- even one that has released nothing. The test excludes sequences whose last number was skipped, and those that ended early through an
-- operator, a failure, inactivity or a restart.
{%- set span_end = last_covered('ledger.sequence_number', 'ledger.linked_number') %}

with order_groups as (

    {{ order_groups_relation() }}

),

given_up as (

    -- Skipped ranges of closed sequences, and skipped numbers that arrived late and so were removed from their range.
    select
        ledger.order_group,
        ledger.sequence_id,
        ledger.epoch,
        case when order_groups.is_descending then ~ledger.sequence_number else ledger.sequence_number end as late_number,
        case
            when order_groups.linked_by = 'span_to' then {{ span_end }}
            else ledger.sequence_number
        end as covered,
        coalesce(ledger.gap.range_start, late_number) as range_start,
        coalesce(ledger.gap.range_end, case when order_groups.is_descending then ~covered else covered end) as range_end
    from {{ ref('resequencer__ledger') }} as ledger
    inner join order_groups on ledger.order_group = order_groups.order_group
    where (ledger.disposition = 'closed' and ledger.gap is not null) or (ledger.disposition = 'bypass' and ledger.reason = 'late')

),

closures as (

    -- Numbers that count down are mirrored, as in the states of the ledger.
    -- With a heartbeat, a message that was ready when its sequence closed is still released at the next tick.
    select
        newest_states.ruleset,
        newest_states.sequence_id,
        newest_states.epoch,
        newest_states.last_number,
        timestamp_micros(newest_states.closed_us + coalesce(pmod(-newest_states.closed_us, order_groups.heartbeat_us), 0)) as closed_at
    from {{ ref('int_resequencer__newest_states') }} as newest_states
    left join order_groups on newest_states.ruleset = order_groups.order_group
    left anti join given_up
        on
            newest_states.ruleset = given_up.order_group
            and newest_states.sequence_id = given_up.sequence_id
            and newest_states.epoch = given_up.epoch
            and newest_states.last_number between given_up.range_start and given_up.range_end
    where
        newest_states.is_closed
        and newest_states.last_number is not null
        and newest_states.gate.ended is null
        and newest_states.restarted_us is null

),

released as (

    select
        ledger.order_group,
        ledger.sequence_id,
        ledger.epoch,
        ledger.settled_at,
        case
            when order_groups.linked_by = 'span_to' then {{ span_end }}
            else ledger.sequence_number
        end as covered,
        case when order_groups.is_descending then ~covered else covered end as number_
    from {{ ref('resequencer__ledger') }} as ledger
    inner join order_groups on ledger.order_group = order_groups.order_group
    where ledger.disposition = 'released'

),

validation_errors as (

    select * from (
        {{ test_closes_at_last_message(
            'released', 'closures', ['order_group', 'sequence_id', 'epoch'], 'number_', 'settled_at', ['ruleset', 'sequence_id', 'epoch'],
            releases_are_kept=settings().retain_us is none and not has_mode('claims')
        ) }}
    ) as errors

)

select * from validation_errors
