models:
  - name: int_resequencer__sorted_ready_times
    description: >
      One row per entry of a sequence whose keys only have an order, with its ready moment. Each message waits for its own bake
      time: ready(k) = max( min{ deadline_j : k_j ≥ k }, arrival(k) ). A message is late if min{ deadline_j : k_j > k } is before
      arrival(k). Without a bake time (T = 0) the deadline is the arrival, and a message is also late after another one with its
      key. A claim is a threshold from its arrival on, and takes the held messages with its key or a lower one. A timer due at the
      same moment comes first.
    columns:
      - name: is_first_copy
        description: Whether it is the first to arrive with its key and id.
      - name: is_first_real_copy
        description: The same as is_first_copy, because only consecutive numbers can be filled.
      - name: is_late
        description: >
          Whether it can no longer be released in order. False below the threshold, where the threshold alone decides the verdict.
      - name: is_at_threshold
        description: >
          Whether it has the highest released key, and an id that was not released with that key. It is then released on arrival.
      - name: is_accepted
        description: Whether it can still be released in order.
      - name: gap_deadline_us
        description: The earliest deadline at or above its key, in microseconds since 1970. Null if there is none.
      - name: gap_seen_us
        description: When the first message at or above its key arrived, in microseconds since 1970. Null if there is none.
      - name: claimed_at
        description: The moment of the first claim at or above its key. Null if there is none.
      - name: is_claimed
        description: Whether a claim took it while it was held.
      - name: ready_moment
        description: When it is ready, whether or not it is claimed. Null if it is not accepted.
      - name: received_below
        description: The position of the highest accepted key below it. Null if there is none.
      - name: release_position
        description: "{{ doc('resequencer__release_position') }} It is meaningful only once the message is ready."
      - name: previous_accepted
        description: Always null here. Sorted keys have no known neighbours.
      - name: enclosing_range
        description: Always null here. Nothing is missing between keys.
      - name: previous_ready_moment
        description: Always null here.
      - name: suspension
        description: Always null here. Only gaps suspend a sequence.
      - name: stand_ins
        description: Always 0 here.
      - name: writes_state
        description: >
          Whether it is the first entry of its sequence and epoch. That entry writes the ledger rows that exist once per sequence.
      - name: session_end_us
        description: Always null here. Only sessions end.

unit_tests:
  - name: int_resequencer__sorted_ready_times__bakes_and_claims
    model: int_resequencer__sorted_ready_times
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, and the bake time is in brackets. bakes (10): 1 and 3 wait for the deadline of 3, and 5 for its
      own. 4 arrives after the deadline of 5 and is late. equal (10): two messages with one key, a duplicate, and one that arrives
      after the key's deadline. static (0): lower and equal keys are late, and the same id is a duplicate. threshold: at the
      threshold only a new id is accepted, and below it none. static_threshold (0): a key equal to the threshold is late. claims: 6
      is held when it is claimed, a later 6 is ready at once, and 5 is late. on_the_stroke: a timer that is due as the claim arrives
      comes first. carried: ready in an earlier run.
    given:
      - input: ref('int_resequencer__sorted_deadlines')
        format: sql
        rows: |
          select
              'sorted' as algorithm, 1L as sequence_hash, name as sequence_id, 1L as epoch, true as is_orderable, kind, cast(key as bigint) as position, cast(key as bigint) as descending_sort_key,
              id as dedupe_id, named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              cast(at + bake as bigint) as deadline_us, kind = 'message' as is_eligible, kind = 'message' as reveals_gaps,
              case when name in ('threshold', 'carried', 'static_threshold') then 4L end as threshold, case when name in ('threshold', 'carried', 'static_threshold') then 2L else 0L end as released_before,
              named_struct(
                  'ready_moment', case when name = 'carried' then named_struct('us', 3L, 'ingest', 1L, 'arrived_us', 3L, 'intake', 1L, 'place', 3L) end,
                  'release_position', case when name = 'carried' then 2L end
              ) as extras,
              case
                  when bake = 0 then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint))
                  else {% raw %}{{ moment_of_timer('cast(at + bake as bigint)') }}{% endraw %}
              end as deadline_moment,
              cast(null as bigint) as claims_at, cast(null as bigint) as claimed_above_at, moments[0] as earliest_higher_deadline, moments[1] as claimed_at, cast(baked as bigint) as gap_deadline_us,
              cast(reached as bigint) as gap_seen_us, case when first_id is not null then named_struct('arrival_moment', moments[2], 'dedupe_id', first_id) end as first_at_key,
              case when earlier is not null then named_struct('position', cast(earlier as bigint), 'dedupe_id', earlier_id) end as earlier,
              case when name = 'threshold' then array('x') end as threshold_ids
          from (
              -- A moment is t10, that of a timer at 10, or m10, that of a message which arrives at 10.
              select *, transform(times, one -> case when one is not null then named_struct(
                  'us', cast(substr(one, 2) as bigint), 'ingest', case when one like 'm%' then 1L else -9223372036854775808 end,
                  'arrived_us', case when one like 'm%' then cast(substr(one, 2) as bigint) else -9223372036854775808 end, 'intake', case when one like 'm%' then 1L else -9223372036854775808 end,
                  'place', case when one like 'm%' then cast(substr(one, 2) as bigint) else -9223372036854775808 end
              ) end) as moments
              from values
                  ('bakes', 'message', 3, 'a', 0, 10, array('t12', null, 'm0'), 'a', 10, 0, 4, 'd'),
                  ('bakes', 'message', 5, 'b', 2, 10, array(null, null, 'm2'), 'b', 12, 2, null, null),
                  ('bakes', 'message', 1, 'c', 9, 10, array('t10', null, 'm0'), 'a', 10, 0, 3, 'a'),
                  ('bakes', 'message', 4, 'd', 13, 10, array('t12', null, 'm2'), 'b', 12, 2, 5, 'b'),
                  ('equal', 'message', 7, 'a', 0, 10, array(null, null, 'm0'), 'a', 10, 0, null, null),
                  ('equal', 'message', 7, 'b', 4, 10, array(null, null, 'm0'), 'a', 10, 0, 7, 'a'),
                  ('equal', 'message', 7, 'a', 5, 10, array(null, null, 'm0'), 'a', 10, 0, 7, 'a'),
                  ('equal', 'message', 7, 'c', 11, 10, array(null, null, 'm0'), 'a', 10, 0, 7, 'b'),
                  ('static', 'message', 2, 'a', 1, 0, array('m5', null, 'm1'), 'a', 1, 1, 3, 'd'),
                  ('static', 'message', 1, 'b', 2, 0, array('m1', null, 'm1'), 'a', 1, 1, 2, 'c'),
                  ('static', 'message', 2, 'c', 3, 0, array('m5', null, 'm1'), 'a', 1, 1, 2, 'a'),
                  ('static', 'message', 2, 'a', 4, 0, array('m5', null, 'm1'), 'a', 1, 1, 2, 'a'),
                  ('static', 'message', 3, 'd', 5, 0, array(null, null, 'm5'), 'd', 5, 5, null, null),
                  ('threshold', 'state', 4, '-', null, null, array('t33', null, 'm20'), 'y', 30, 20, 5, 'w'),
                  ('threshold', 'message', 4, 'y', 20, 10, array('t33', null, 'm20'), 'y', 30, 20, 4, 'x'),
                  ('threshold', 'message', 4, 'x', 21, 10, array('t33', null, 'm20'), 'y', 30, 20, 5, 'w'),
                  ('static_threshold', 'message', 4, 'y', 20, 0, array(null, null, 'm20'), 'y', 20, 20, null, null),
                  ('threshold', 'message', 3, 'z', 22, 10, array('t30', null, 'm20'), 'y', 30, 20, 4, 'y'),
                  ('threshold', 'message', 5, 'w', 23, 10, array(null, null, 'm23'), 'w', 33, 23, null, null),
                  ('claims', 'message', 6, 'a', 0, 10, array('t11', 'm5', 'm0'), 'a', 10, 0, 8, 'b'),
                  ('claims', 'message', 8, 'b', 1, 10, array(null, null, 'm1'), 'b', 11, 1, null, null),
                  ('claims', 'claim', 6, '-', 5, null, array('t11', 'm5', 'm0'), 'a', 10, 0, 8, 'b'),
                  ('claims', 'message', 6, 'c', 7, 10, array('t11', 'm5', 'm0'), 'a', 10, 0, 6, 'a'),
                  ('claims', 'message', 5, 'd', 8, 10, array('m5', 'm5', 'm0'), 'a', 10, 0, 6, 'c'),
                  ('on_the_stroke', 'message', 6, 'a', 0, 10, array(null, 'm10', 'm0'), 'a', 10, 0, null, null),
                  ('on_the_stroke', 'claim', 6, '-', 10, null, array(null, 'm10', 'm0'), 'a', 10, 0, null, null),
                  ('carried', 'message', 4, 'a', 1, null, array(null, null, null), null, null, 1, null, null)
                  as entries (name, kind, key, id, at, bake, times, first_id, baked, reached, earlier, earlier_id)
          )
    expect:
      format: csv
      rows: |
        sequence_id,kind,position,dedupe_id,is_first_copy,is_late,is_at_threshold,is_accepted,is_claimed,ready_moment,release_position,received_below,gap_seen_us
        bakes,message,3,a,true,false,false,true,false,"struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",2,1,0
        bakes,message,5,b,true,false,false,true,false,"struct(12, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",3,3,2
        bakes,message,1,c,true,false,false,true,false,"struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",1,,0
        bakes,message,4,d,true,true,false,false,false,,2,3,2
        equal,message,7,a,true,false,false,true,false,"struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",1,,0
        equal,message,7,b,true,false,false,true,false,"struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",2,7,0
        equal,message,7,a,false,false,false,false,false,,2,7,0
        equal,message,7,c,true,false,false,true,false,"struct(11, 1, 11, 1, 11)",3,7,0
        static,message,2,a,true,false,false,true,false,"struct(1, 1, 1, 1, 1)",1,,1
        static,message,1,b,true,true,false,false,false,,0,,1
        static,message,2,c,true,true,false,false,false,,1,2,1
        static,message,2,a,false,false,false,false,false,,1,2,1
        static,message,3,d,true,false,false,true,false,"struct(5, 1, 5, 1, 5)",2,2,5
        threshold,state,4,-,false,false,false,false,false,,2,,20
        threshold,message,4,y,true,false,true,true,false,"struct(20, 1, 20, 1, 20)",3,,20
        threshold,message,4,x,true,false,false,false,false,,3,4,20
        static_threshold,message,4,y,true,true,true,false,false,,2,,20
        threshold,message,3,z,true,false,false,false,false,,2,,20
        threshold,message,5,w,true,false,false,true,false,"struct(33, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",4,4,23
        claims,message,6,a,true,false,false,true,true,"struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",0,,0
        claims,message,8,b,true,false,false,true,false,"struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",2,6,1
        claims,claim,6,-,false,false,false,false,false,,0,,0
        claims,message,6,c,true,false,false,true,false,"struct(7, 1, 7, 1, 7)",1,,0
        claims,message,5,d,true,true,false,false,false,,0,,0
        on_the_stroke,message,6,a,true,false,false,true,false,"struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",1,,0
        on_the_stroke,claim,6,-,false,false,false,false,false,,1,6,0
        carried,message,4,a,true,false,false,false,false,"struct(3, 1, 3, 1, 3)",2,,1
