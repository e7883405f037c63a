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
        {% set columns -%}
        cast(array() as array<string>) as further_rows
        {%- endset -%}
        {{ with_feature_columns('row kinds', columns) }},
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
        {% set columns -%}
        row_kind = 'message' as is_message,
        row_kind = 'message' and verdict = 'pending' as is_pending,
        row_kind in ('head', 'state', 'closed') as is_state,
        row_kind = 'message' as has_arrival
        {%- endset -%}
        {{ with_feature_columns('row flags', columns) }}
    from exploded

)

select * from final
