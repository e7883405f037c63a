models:
  - name: int_resequencer__session_window_ready_times
    description: >
      One row per entry of a sequence with session windows, with its ready moment. All messages of a session are ready when it ends.
      A sliding session ends session_timeout after its last arrival, and a tumbling one session_timeout after its first. A message
      that arrives at or after the end begins a new session. A session is released sorted: the lowest key first, and equal keys in
      order of arrival. No message is late.
    columns:
      - name: session_end_us
        description: When its session ends if nothing more arrives, in microseconds since 1970. Null for entries that are in no session.
      - name: is_first_copy
        description: Whether it is the first of its key (and id) to arrive in its session.
      - name: is_first_real_copy
        description: The same as is_first_copy, because only consecutive numbers can be filled.
      - name: is_late
        description: Always false here. There is no threshold between sessions.
      - name: is_accepted
        description: The same as is_first_copy.
      - name: gap_deadline_us
        description: Always null here.
      - name: gap_seen_us
        description: When it arrived, in microseconds since 1970. Null if it takes no part in the ordering.
      - name: ready_moment
        description: The moment at which its session ends. Null for duplicates.
      - name: release_position
        description: "{{ doc('resequencer__release_position') }} It is meaningful only once the message is ready."
      - name: writes_state
        description: >
          Whether it is the first entry of its sequence and epoch. That entry writes the ledger rows that exist once per sequence.
      - name: previous_accepted
        description: Always null here. Numbers are not expected to follow each other.
      - name: received_below
        description: Always null here.
      - name: enclosing_range
        description: Always null here. Nothing is missing in a session.
      - name: previous_ready_moment
        description: Always null here.
      - name: suspension
        description: Always null here. Only gaps suspend a sequence.
      - name: stand_ins
        description: Always 0 here.
      - name: is_at_threshold
        description: Always false here.
      - name: claimed_at
        description: Always null here. Claims need a bake time.
      - name: is_claimed
        description: Always false here.

unit_tests:
  - name: int_resequencer__session_window_ready_times__sliding_and_tumbling
    model: int_resequencer__session_window_ready_times
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, and session_timeout is 10. sliding: each arrival keeps the session open. An arrival 10 after the
      previous one begins a new session, which a duplicate keeps open. tumbling: a session ends 10 after its first message,
      regardless of later arrivals. carried: one message is held since 2, and another was ready earlier. left: a message released by
      overflow still keeps its session open.
    given:
      - input: ref('int_resequencer__session_windows_assigned')
        format: sql
        rows: |
          select
              'sessions' as algorithm, 1L as sequence_hash, name as sequence_id, 1L as epoch, case name when 'tumbling' then name else 'sliding' end as order_group,
              true as is_orderable, kind, cast(key as bigint) as position, cast(key as bigint) as descending_sort_key, id as dedupe_id,
              named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              cast(null as bigint) as deadline_us, kind = 'message' as is_eligible, kind = 'message' as reveals_gaps, 0L as released_before, cast(session as bigint) as session,
              10L as session_us, name = 'tumbling' as is_tumbling, case when name = 'tumbling' then array(0L, 10L) end as session_starts, true as in_session,
              cast(active as bigint) as active_us, cast(null as boolean) as begins,
              named_struct(
                  'ready_moment', case when id = 'was_ready' then named_struct('us', 1L, 'ingest', 1L, 'arrived_us', 1L, 'intake', 1L, 'place', 1L) end,
                  'release_position', case when id = 'was_ready' then 9L end
              ) as extras
          from values
              ('sliding', 'message', 5, 'a', 0, 0, 1),
              ('sliding', 'message', 3, 'b', 8, 8, 1),
              ('sliding', 'message', 4, 'c', 17, 17, 1),
              ('sliding', 'message', 9, 'd', 27, 27, 2),
              ('sliding', 'message', 1, 'e', 30, 30, 2),
              ('sliding', 'message', 9, 'd', 31, 31, 2),
              ('tumbling', 'message', 5, 'a', 0, 0, 1),
              ('tumbling', 'message', 3, 'b', 9, 9, 1),
              ('tumbling', 'message', 4, 'c', 10, 10, 2),
              ('carried', 'message', 2, 'held', 2, 2, 1),
              ('carried', 'message', 1, 'new', 11, 11, 1),
              ('ready_before', 'message', 8, 'was_ready', 0, 0, 1),
              ('left', 'message', 5, 'a', 0, 0, 1),
              ('left', 'left', 1, 'b', 8, 8, 1)
              as entries (name, kind, key, id, at, active, session)
    expect:
      format: csv
      rows: |
        sequence_id,position,dedupe_id,arrival_moment,session_end_us,is_first_copy,is_accepted,ready_moment,release_position,writes_state
        sliding,5,a,"struct(0, 1, 0, 1, 0)",27,true,true,"struct(27, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",3,false
        sliding,3,b,"struct(8, 1, 8, 1, 8)",27,true,true,"struct(27, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",1,true
        sliding,4,c,"struct(17, 1, 17, 1, 17)",27,true,true,"struct(27, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",2,false
        sliding,9,d,"struct(27, 1, 27, 1, 27)",41,true,true,"struct(41, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",5,false
        sliding,1,e,"struct(30, 1, 30, 1, 30)",41,true,true,"struct(41, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",4,false
        sliding,9,d,"struct(31, 1, 31, 1, 31)",41,false,false,,5,false
        tumbling,5,a,"struct(0, 1, 0, 1, 0)",10,true,true,"struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",2,false
        tumbling,3,b,"struct(9, 1, 9, 1, 9)",10,true,true,"struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",1,true
        tumbling,4,c,"struct(10, 1, 10, 1, 10)",20,true,true,"struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",3,false
        carried,2,held,"struct(2, 1, 2, 1, 2)",21,true,true,"struct(21, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",2,false
        carried,1,new,"struct(11, 1, 11, 1, 11)",21,true,true,"struct(21, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",1,true
        ready_before,8,was_ready,"struct(0, 1, 0, 1, 0)",10,true,true,"struct(1, 1, 1, 1, 1)",9,true
        left,5,a,"struct(0, 1, 0, 1, 0)",18,true,true,"struct(18, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",1,false
        left,1,b,"struct(8, 1, 8, 1, 8)",18,false,false,,0,true
