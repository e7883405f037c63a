{{ config(materialized='ephemeral') }}

{#- Which rows each entry writes to the ledger. One read of the verdicts gives them all. -#}
with explained as (

    select * from {{ ref('int_resequencer__verdicts_explained') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

with_kinds as (

    -- One row per entry, with the kinds of rows that it writes. One entry per sequence writes the state and the skipped ranges, and a
    -- history copy if the state has changed.
    select
        *,
        concat(
            {% if uses('stand_ins') %}
            -- A released message writes a stand-in for each missing number directly below it. `distance_below` needs them to come first.
            array_repeat('stand_in', if(is_released and stand_ins > 0, cast(stand_ins as int), 0)),
            {% endif %}
            {% if uses('session_windows') %}
            -- An open session remembers the messages that have left it.
            if(session_end_us > (select batch.clock_us from batch) and (kind = 'left' or overflow = 'release'), array('left'), array()),
            {% endif %}
            {% if uses('claims') %}
            -- A claim is stored until its time_to_live has passed.
            if(
                kind = 'claim' and extras.claim.id <> '' and arrival_moment.us + ttl_us > (select batch.clock_us from batch),
                array('claim'), array()
            ),
            {% endif %}
            {% if uses('unique_ids') %}
            if(extras.is_first_of_id, array('seen'), array()),
            {% endif %}
            {% if uses('filled_numbers') %}
            -- A filled number is stored until its sequence has passed it. It then becomes a skipped range.
            if(is_unpassed_fill and state.closed_us is null, array('fill'), array()),
            {% endif %}
            cast(array() as array<string>)
        ) as further_rows,
        case when writes_state then coalesce(ranges, array()) else array() end as gaps,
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

    -- One row per ledger row. A lambda here would stop Spark from compiling this step together with its neighbours.
    select
        with_kinds.*,
        written.nth,
        written.row_kind,
        case when written.row_kind = 'gap' then with_kinds.gaps[written.nth] end as gap
    from with_kinds
        lateral view posexplode(
            case
                when kind = 'message' and not writes_state and size(further_rows) = 0 then array('message')
                else concat(
                    array_repeat('gap', size(gaps)),
                    further_rows,
                    array(case when kind = 'message' then 'message' end, state_row_kind, history_row_kind)
                )
            end
        ) written as nth, row_kind
    where written.row_kind is not null

),

final as (

    select
        *,
        {% if uses('stand_ins') %}
        -- How many numbers a stand-in lies below its message.
        case when row_kind = 'stand_in' then nth - size(gaps) + 1L end as distance_below,
        case when row_kind = 'stand_in' then {{ public_number(number_at('(position - distance_below)')) }} end as stood_in_number,
        {% endif %}
        row_kind = 'message' as is_message,
        row_kind = 'message' and verdict = 'pending' as is_pending,
        row_kind in ('head', 'state', 'closed') as is_state,
        row_kind in ('message', 'left', 'claim', 'fill') as has_arrival
    from exploded

)

select * from final
