models:
  - name: int_resequencer__session_windows_assigned
    description: >
      One row per entry of a sequence with session windows, with its session. A sliding session continues while each message arrives
      within session_timeout of the previous one. A tumbling session lasts session_timeout from its first message
      (int_resequencer__tumbling_window_starts). Duplicates and messages released by overflow count as arrivals.
    columns:
      - name: session_us
        description: session_timeout, in microseconds.
      - name: is_tumbling
        description: Whether its session windows are tumbling. Otherwise they are sliding.
      - name: session_starts
        description: When the tumbling sessions of its sequence begin, ascending, in microseconds since 1970. Null for sliding sessions.
      - name: in_session
        description: Whether it is in a session at all.
      - name: active_us
        description: >
          Its arrival, in microseconds since 1970. For a message that an earlier run held, the stored end of its session minus
          session_timeout.
      - name: begins
        description: Whether it begins a sliding session.
      - name: session
        description: The number of its session within this run, from 1.

unit_tests:
  - name: int_resequencer__session_windows_assigned__sliding_and_tumbling
    model: int_resequencer__session_windows_assigned
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, and session_timeout is 10. sliding: each arrival keeps the session open, and an arrival 10 after
      the previous one begins a new session. tumbling: sessions begin at 0 and 10, regardless of the arrivals in between. carried: a
      message that arrived at 2 and is held until 13 counts from 3, the latest activity of its session. left: a message released by
      overflow counts too. aside: a message that is not orderable is in no session. repeated: a duplicate id (unique_ids) keeps no
      session open.
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, 10L as session_us, order_group = 'tumbling' as is_tumbling
          from values ('sliding'), ('tumbling') as order_groups (order_group)
      - input: ref('int_resequencer__tumbling_window_starts')
        format: sql
        rows: |
          select 1L as sequence_hash, 'tumbling' as sequence_id, array(0L, 10L) as session_starts
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select
              'sessions' as algorithm, 1L as sequence_hash, name as sequence_id, 1L as epoch, case name when 'tumbling' then name else 'sliding' end as order_group,
              name <> 'aside' as is_orderable, case when id = 'again' then 'duplicate' end as rejected_as, kind, cast(key as bigint) as position, cast(key as bigint) as descending_sort_key, id as dedupe_id,
              named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              cast(null as bigint) as deadline_us, kind = 'message' as is_eligible, kind = 'message' as reveals_gaps, 0L as released_before,
              named_struct(
                  'session_end_us', cast(ends as bigint),
                  'ready_moment', case when id = 'was_ready' then named_struct('us', 1L, 'ingest', 1L, 'arrived_us', 1L, 'intake', 1L, 'place', 1L) end,
                  'release_position', case when id = 'was_ready' then 9L end
              ) as extras
          from values
              ('sliding', 'message', 5, 'a', 0, null),
              ('sliding', 'message', 3, 'b', 8, null),
              ('sliding', 'message', 4, 'c', 17, null),
              ('sliding', 'message', 9, 'd', 27, null),
              ('sliding', 'message', 1, 'e', 30, null),
              ('sliding', 'message', 9, 'd', 31, null),
              ('tumbling', 'message', 5, 'a', 0, null),
              ('tumbling', 'message', 3, 'b', 9, null),
              ('tumbling', 'message', 4, 'c', 10, null),
              ('carried', 'message', 2, 'held', 2, 13),
              ('carried', 'message', 1, 'new', 11, null),
              ('ready_before', 'message', 8, 'was_ready', 0, null),
              ('left', 'message', 5, 'a', 0, null),
              ('left', 'left', 1, 'b', 8, null),
              ('aside', 'message', 1, 'z', 0, null),
              ('repeated', 'message', 5, 'a', 0, null),
              ('repeated', 'message', 6, 'again', 8, null),
              ('repeated', 'message', 7, 'b', 10, null)
              as entries (name, kind, key, id, at, ends)
    expect:
      format: csv
      rows: |
        sequence_id,kind,position,dedupe_id,in_session,active_us,begins,session
        sliding,message,5,a,true,0,true,1
        sliding,message,3,b,true,8,false,1
        sliding,message,4,c,true,17,false,1
        sliding,message,9,d,true,27,true,2
        sliding,message,1,e,true,30,false,2
        sliding,message,9,d,true,31,false,2
        tumbling,message,5,a,true,0,true,1
        tumbling,message,3,b,true,9,false,1
        tumbling,message,4,c,true,10,false,2
        carried,message,2,held,true,3,true,1
        carried,message,1,new,true,11,false,1
        ready_before,message,8,was_ready,true,0,true,1
        left,message,5,a,true,0,true,1
        left,left,1,b,true,8,false,1
        aside,message,1,z,false,,false,0
        repeated,message,5,a,true,0,true,1
        repeated,message,6,again,false,,false,1
        repeated,message,7,b,true,10,true,2
