{{ config(materialized='ephemeral') }}

{#- Which rows each entry writes to the ledger. One read of the verdicts gives them all. -#}
with explained as (

    select * from {{ ref('int_resequencer__verdicts_explained') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

with_kinds as (

    -- One row per entry, with the kinds of rows that it writes. A claim, or a message that has left its session, writes a mark. One
    -- entry per sequence writes the state, and a history copy if the state has changed.
    select
        *,
        case when kind = 'message' then 'message' when is_unpassed_fill and state.closed_us is null then 'fill' end as stays_as,
        case when writes_state then coalesce(ranges, array()) else array() end as gaps,
        case
            when kind = 'claim' and extras.claim.id <> '' and arrival_moment.us + ttl_us > (select batch.clock_us from batch) then 'claim'
            when session_end_us > (select batch.clock_us from batch) and (kind = 'left' or overflow = 'release') then 'left'
        end as mark,
        case when extras.is_first_of_id then 'seen' end as seen_as,
        case when writes_state and state is not null then if(state.closed_us is null, 'head', 'closed') end as state_row_kind,
        case
            when
                writes_state and state.closed_us is null and (
                    has_changed
                    or (
                        pending_count > 0
                        and state.suspends_us > (select batch.previous_clock_us from batch)
                        and state.suspends_us <= (select batch.clock_us from batch)
                    )
                )
                then 'state'
        end as history_row_kind
    from explained

),

exploded as (

    -- One row per ledger row: first the gaps, then the stand-ins, then the rest.
    -- A lambda here would stop Spark from compiling this step together with its neighbours.
    select
        with_kinds.*,
        written.row_kind,
        case when written.row_kind = 'gap' then with_kinds.gaps[written.nth] end as gap,
        case when written.row_kind = 'stand_in' then written.nth - size(with_kinds.gaps) + 1L end as back
    from with_kinds
        lateral view posexplode(
            case
                when kind = 'message' and not writes_state and stand_ins = 0 and mark is null and seen_as is null then array('message')
                else concat(
                    array_repeat('gap', size(gaps)),
                    array_repeat('stand_in', if(is_released and stand_ins > 0, cast(stand_ins as int), 0)),
                    array(stays_as, mark, state_row_kind, history_row_kind, seen_as)
                )
            end
        ) written as nth, row_kind
    where written.row_kind is not null

),

final as (

    select
        *,
        row_kind = 'message' as is_message,
        row_kind = 'message' and verdict = 'pending' as is_pending,
        row_kind in ('head', 'state', 'closed') as is_state,
        row_kind in ('message', 'left', 'claim', 'fill') as has_arrival,
        case when row_kind = 'stand_in' then {{ public_number(number_at('(position - back)')) }} end as stood_in_number
    from exploded

)

select * from final
