{{ config(materialized='ephemeral') }}

{#- Which rows each entry writes to the ledger. One read of the verdicts gives them all. -#}
{%- set no_gap = 'cast(null as ' ~ row_type('skipped_range') ~ ')' %}
with explained as (

    select * from {{ ref('int_resequencer__verdicts_explained') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

with_kinds as (

    -- One row per entry, with what else it writes: a claim or a place that is remembered, and once a sequence its state, twice where
    -- that has changed.
    select
        *,
        case when kind = 'message' then 'message' when is_unpassed_fill and state.closed_us is null then 'fill' end as stays_as,
        case when writes_state then coalesce(ranges, array()) else array() end as gaps,
        case
            when kind = 'claim' and extras.claim.id <> '' and arrival_moment.us + ttl_us > (select batch.clock_us from batch) then 'claim'
            when session_end_us > (select batch.clock_us from batch) and (kind = 'left' or overflow = 'release') then 'left'
        end as mark,
        case when extras.is_first_of_id then 'seen' end as seen_as,
        case when writes_state and state is not null then case when state.closed_us is null then 'head' else 'closed' end end as state_row_kind,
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

final as (

    -- One row per row of the ledger: what kind of row it is, and which of several.
    select
        with_kinds.*,
        written.row_kind,
        written.back,
        written.gap,
        written.row_kind = 'message' as is_message,
        written.row_kind = 'message' and with_kinds.verdict = 'pending' as is_pending,
        written.row_kind in ('head', 'state', 'closed') as is_state,
        written.row_kind in ('message', 'left', 'claim', 'fill') as has_arrival,
        case when written.row_kind = 'stand_in' then {{ as_published(number_at('(position - back)')) }} end as stood_in_number
    from with_kinds
        lateral view inline(
            case
                when kind = 'message' and not writes_state and stand_ins = 0 and mark is null and seen_as is null
                    then array(named_struct('row_kind', 'message', 'back', bigint(null), 'gap', {{ no_gap }}))
                else filter(
                    concat(
                        transform(
                            array(stays_as, mark, state_row_kind, history_row_kind, seen_as),
                            row_kind -> named_struct('row_kind', row_kind, 'back', bigint(null), 'gap', {{ no_gap }})
                        ),
                        transform(
                            case when is_released and stand_ins > 0 then sequence(1, stand_ins) else array() end,
                            back -> named_struct('row_kind', 'stand_in', 'back', bigint(back), 'gap', {{ no_gap }})
                        ),
                        transform(gaps, gap -> named_struct('row_kind', 'gap', 'back', bigint(null), 'gap', gap))
                    ),
                    one -> one.row_kind is not null
                )
            end
        ) written as row_kind, back, gap

)

select * from final
