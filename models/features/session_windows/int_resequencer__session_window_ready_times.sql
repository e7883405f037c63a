{{ config(materialized='ephemeral', enabled=feature_enabled('session_windows')) }}

{#-
    Session windows (session_timeout). A window holds its messages, and releases them sorted when it closes. It closes
    session_timeout after its last arrival (sliding) or its first (tumbling). No message is late, because there is no threshold
    between windows.
-#}
with numbered as (

    select * from {{ ref('int_resequencer__session_windows_assigned') }}

),

ended as (

    -- Adds when its session ends, and the key and id of the message before it in that session.
    select
        *,
        case
            when not in_session then null
            when is_tumbling then get(session_starts, session - 1) + session_us
            else max(active_us) over whole_session + session_us
        end as session_end_us,
        last(case when in_session then struct(position, dedupe_id) end) ignore nulls over by_key as earlier
    from numbered
    window
        whole_session as (
            partition by sequence_hash, sequence_id, epoch, session order by position, dedupe_id, arrival_moment
            rows between unbounded preceding and unbounded following
        ),
        by_key as (
            partition by sequence_hash, sequence_id, epoch, session order by position, dedupe_id, arrival_moment
            rows between unbounded preceding and 1 preceding
        )

),

judged as (

    -- Flags the first copy of each key and id in a session.
    select
        *,
        is_eligible and earlier is distinct from struct(position, dedupe_id) as is_first_copy
    from ended

),

final as (

    -- A session is released when it ends: the lowest key first, and equal keys in order of arrival.
    select
        * except (
            deadline_us, released_before, session_us, is_tumbling, session_starts, in_session, active_us, begins, session, earlier,
            extras
        ),
        extras,
        is_first_copy as is_first_real_copy,
        false as is_late,
        case when reveals_gaps then arrival_moment.us end as gap_seen_us,
        is_first_copy as is_accepted,
        cast(null as struct<position: bigint, kind: string, body_hash: bigint>) as previous_accepted,
        cast(null as bigint) as received_below,
        cast(null as {{ row_type('skipped_range') }}) as enclosing_range,
        case
            when extras.ready_moment is not null then extras.ready_moment
            when is_first_copy then {{ moment_of_timer('session_end_us') }}
        end as ready_moment,
        cast(null as {{ row_type('moment') }}) as previous_ready_moment,
        cast(null as {{ row_type('suspension') }}) as suspension,
        cast(0 as bigint) as stand_ins,
        row_number() over by_number = 1 and is_orderable as writes_state,
        -- A message that waits for its tick has its position already, and released_before counts it.
        coalesce(
            extras.release_position,
            released_before + count(case when is_first_copy and extras.release_position is null then 1 end) over in_order
        ) as release_position,
        cast(null as {{ row_type('moment') }}) as claimed_at,
        false as is_claimed
    from judged
    window
        by_number as (partition by sequence_hash, sequence_id, epoch order by session, position, arrival_moment),
        in_order as (
            partition by sequence_hash, sequence_id, epoch order by session, position, arrival_moment
            rows between unbounded preceding and current row
        )

)

select * from final
