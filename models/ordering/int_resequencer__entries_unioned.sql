{{ config(materialized='ephemeral') }}

-- Step 2 of 8. Adds the rows that earlier runs have left open. From here on a row is an entry, and has a kind:
--   message   a new or held message
--   state     a sequence. Its number is the threshold: the highest number that was ready in an earlier run
--   range     numbers that were skipped
-- The ledger calls these pending, head and gap. Features add other kinds.
with new_messages as (

    select * from {{ ref('int_resequencer__new_messages') }}

),

carried as (

    select * from {{ ref('int_resequencer__carried_forward') }}
    where disposition in {{ sql_texts(ledger_dispositions().entries) }}
    union all
    select * from {{ ref('int_resequencer__closed_sequences_reloaded') }}

),

final as (

    -- `message` holds the contents. `extras` holds the stored fields of a carried row.
    select
        'message' as kind,
        true as is_new,
        order_group,
        sequence_id,
        cast(null as bigint) as epoch,
        sequence_number as number,
        key_value,
        arrival_moment,
        rejection_outlet,
        cast(null as string) as rejected_as,
        {{ message_struct('arrived_us', 'rejection_detail') }} as message,
        case when claim is not null then {{ row_of('extras', claim='claim') }} end as extras
    from new_messages

    union all

    select
        case
            when disposition = 'pending' then 'message'
            when gap is not null then 'range'
            when disposition in ('head', 'closed') then 'state'
            else disposition
        end as kind,
        {{ is_unjudged() }} as is_new,
        order_group,
        sequence_id,
        epoch,
        case when gap is not null then gap.range_start when head is not null then head.threshold else sequence_number end as number,
        key_value,
        case
            when intake is not null then named_struct(
                'us', unix_micros(effective_arrived_at), 'ingest', ingest, 'arrived_us', unix_micros(arrived_at),
                'intake', intake, 'place', place
            )
        end as arrival_moment,
        rejection_outlet,
        cast(null as string) as rejected_as,
        case when message_id is not null then {{ message_struct('unix_micros(arrived_at)', 'detail', is_stored=true) }} end as message,
        {{ carried_extras() }} as extras
    from carried

)

select * from final
