models:
  - name: int_resequencer__sorted_deadlines
    description: >
      One row per entry of a sequence whose keys only have an order, with facts about the keys above it and those at or above it.
      int_resequencer__sorted_ready_times decides from these facts. One pass over each sequence computes them, from the highest key
      down.
    columns:
      - name: deadline_moment
        description: Its deadline as a moment. Without a bake time (T = 0) that is its arrival. Null if it has no deadline.
      - name: claims_at
        description: For a claim with a key, the moment of its arrival. Otherwise null.
      - name: earliest_higher_deadline
        description: The earliest deadline or claim of any higher key. Null if there is none.
      - name: claimed_above_at
        description: The moment of the first claim above its key. Null if there is none.
      - name: claimed_at
        description: The moment of the first claim at or above its key. Null if there is none.
      - name: gap_deadline_us
        description: The earliest deadline at or above its key, in microseconds since 1970. Null if there is none.
      - name: gap_seen_us
        description: When the first message at or above its key arrived, in microseconds since 1970. Null if there is none.
      - name: first_at_key
        description: The arrival and id of the first message with a deadline at or above its key. Null if there is none.
      - name: earlier
        description: >
          The key and id of the previous message, in the order of descending key, then id, then arrival. For a duplicate they equal
          its own.
      - name: threshold_ids
        description: The ids of the messages that earlier runs released at the threshold. Null without a state.

unit_tests:
  - name: int_resequencer__sorted_deadlines__bakes_and_claims
    model: int_resequencer__sorted_deadlines
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. bakes, equal (bake time 10): the deadline of a higher key is 10 after its arrival. static (bake
      time 0): the deadline is the arrival. threshold: a state holds the ids at the threshold. claims: from its arrival on, a claim
      counts for its own key and lower ones. carried: a message that was ready in an earlier run has no deadline any more.
    given:
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select
              'sorted' as algorithm, 1L as sequence_hash, name as sequence_id, 1L as epoch, true as is_orderable, kind, cast(key as bigint) as position,
              id as dedupe_id, named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              cast(at + bake as bigint) as deadline_us, kind = 'message' as is_eligible, kind = 'message' as reveals_gaps,
              case when name in ('threshold', 'carried') then 4L end as threshold, case when name in ('threshold', 'carried') then 2L else 0L end as released_before,
              named_struct(
                  'state', case when kind = 'state' then named_struct('threshold_ids', array('x')) end,
                  'ready_moment', case when name = 'carried' then named_struct('us', 3L, 'ingest', 1L, 'arrived_us', 3L, 'intake', 1L, 'place', 3L) end,
                  'release_position', case when name = 'carried' then 2L end
              ) as extras
          from values
              ('bakes', 'message', 3, 'a', 0, 10),
              ('bakes', 'message', 5, 'b', 2, 10),
              ('bakes', 'message', 1, 'c', 9, 10),
              ('bakes', 'message', 4, 'd', 13, 10),
              ('equal', 'message', 7, 'a', 0, 10),
              ('equal', 'message', 7, 'b', 4, 10),
              ('equal', 'message', 7, 'a', 5, 10),
              ('equal', 'message', 7, 'c', 11, 10),
              ('static', 'message', 2, 'a', 1, 0),
              ('static', 'message', 1, 'b', 2, 0),
              ('static', 'message', 2, 'c', 3, 0),
              ('static', 'message', 2, 'a', 4, 0),
              ('static', 'message', 3, 'd', 5, 0),
              ('threshold', 'state', 4, '-', null, null),
              ('threshold', 'message', 4, 'y', 20, 10),
              ('threshold', 'message', 4, 'x', 21, 10),
              ('threshold', 'message', 3, 'z', 22, 10),
              ('threshold', 'message', 5, 'w', 23, 10),
              ('claims', 'message', 6, 'a', 0, 10),
              ('claims', 'message', 8, 'b', 1, 10),
              ('claims', 'claim', 6, '-', 5, null),
              ('claims', 'message', 6, 'c', 7, 10),
              ('claims', 'message', 5, 'd', 8, 10),
              ('on_the_stroke', 'message', 6, 'a', 0, 10),
              ('on_the_stroke', 'claim', 6, '-', 10, null),
              ('carried', 'message', 4, 'a', 1, null)
              as entries (name, kind, key, id, at, bake)
    expect:
      format: dict
      rows:
        - {sequence_id: bakes, kind: message, position: 3, dedupe_id: 'a', arrival_moment: 'struct(0, 1, 0, 1, 0)', earliest_higher_deadline: 'struct(12, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(4, "d")', threshold_ids: null}
        - {sequence_id: bakes, kind: message, position: 5, dedupe_id: 'b', arrival_moment: 'struct(2, 1, 2, 1, 2)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: 12, gap_seen_us: 2, first_at_key: 'struct(struct(2, 1, 2, 1, 2), "b")', earlier: null, threshold_ids: null}
        - {sequence_id: bakes, kind: message, position: 1, dedupe_id: 'c', arrival_moment: 'struct(9, 1, 9, 1, 9)', earliest_higher_deadline: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(3, "a")', threshold_ids: null}
        - {sequence_id: bakes, kind: message, position: 4, dedupe_id: 'd', arrival_moment: 'struct(13, 1, 13, 1, 13)', earliest_higher_deadline: 'struct(12, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 12, gap_seen_us: 2, first_at_key: 'struct(struct(2, 1, 2, 1, 2), "b")', earlier: 'struct(5, "b")', threshold_ids: null}
        - {sequence_id: equal, kind: message, position: 7, dedupe_id: 'a', arrival_moment: 'struct(0, 1, 0, 1, 0)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: null, threshold_ids: null}
        - {sequence_id: equal, kind: message, position: 7, dedupe_id: 'b', arrival_moment: 'struct(4, 1, 4, 1, 4)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(7, "a")', threshold_ids: null}
        - {sequence_id: equal, kind: message, position: 7, dedupe_id: 'a', arrival_moment: 'struct(5, 1, 5, 1, 5)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(7, "a")', threshold_ids: null}
        - {sequence_id: equal, kind: message, position: 7, dedupe_id: 'c', arrival_moment: 'struct(11, 1, 11, 1, 11)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(7, "b")', threshold_ids: null}
        - {sequence_id: static, kind: message, position: 2, dedupe_id: 'a', arrival_moment: 'struct(1, 1, 1, 1, 1)', earliest_higher_deadline: 'struct(5, 1, 5, 1, 5)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 1, gap_seen_us: 1, first_at_key: 'struct(struct(1, 1, 1, 1, 1), "a")', earlier: 'struct(3, "d")', threshold_ids: null}
        - {sequence_id: static, kind: message, position: 1, dedupe_id: 'b', arrival_moment: 'struct(2, 1, 2, 1, 2)', earliest_higher_deadline: 'struct(1, 1, 1, 1, 1)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 1, gap_seen_us: 1, first_at_key: 'struct(struct(1, 1, 1, 1, 1), "a")', earlier: 'struct(2, "c")', threshold_ids: null}
        - {sequence_id: static, kind: message, position: 2, dedupe_id: 'c', arrival_moment: 'struct(3, 1, 3, 1, 3)', earliest_higher_deadline: 'struct(5, 1, 5, 1, 5)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 1, gap_seen_us: 1, first_at_key: 'struct(struct(1, 1, 1, 1, 1), "a")', earlier: 'struct(2, "a")', threshold_ids: null}
        - {sequence_id: static, kind: message, position: 2, dedupe_id: 'a', arrival_moment: 'struct(4, 1, 4, 1, 4)', earliest_higher_deadline: 'struct(5, 1, 5, 1, 5)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 1, gap_seen_us: 1, first_at_key: 'struct(struct(1, 1, 1, 1, 1), "a")', earlier: 'struct(2, "a")', threshold_ids: null}
        - {sequence_id: static, kind: message, position: 3, dedupe_id: 'd', arrival_moment: 'struct(5, 1, 5, 1, 5)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: 5, gap_seen_us: 5, first_at_key: 'struct(struct(5, 1, 5, 1, 5), "d")', earlier: null, threshold_ids: null}
        - {sequence_id: threshold, kind: state, position: 4, dedupe_id: '-', arrival_moment: 'struct(null, 1, null, 1, null)', earliest_higher_deadline: 'struct(33, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 30, gap_seen_us: 20, first_at_key: 'struct(struct(20, 1, 20, 1, 20), "y")', earlier: 'struct(5, "w")', threshold_ids: 'array("x")'}
        - {sequence_id: threshold, kind: message, position: 4, dedupe_id: 'y', arrival_moment: 'struct(20, 1, 20, 1, 20)', earliest_higher_deadline: 'struct(33, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 30, gap_seen_us: 20, first_at_key: 'struct(struct(20, 1, 20, 1, 20), "y")', earlier: 'struct(4, "x")', threshold_ids: 'array("x")'}
        - {sequence_id: threshold, kind: message, position: 4, dedupe_id: 'x', arrival_moment: 'struct(21, 1, 21, 1, 21)', earliest_higher_deadline: 'struct(33, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 30, gap_seen_us: 20, first_at_key: 'struct(struct(20, 1, 20, 1, 20), "y")', earlier: 'struct(5, "w")', threshold_ids: 'array("x")'}
        - {sequence_id: threshold, kind: message, position: 3, dedupe_id: 'z', arrival_moment: 'struct(22, 1, 22, 1, 22)', earliest_higher_deadline: 'struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: null, gap_deadline_us: 30, gap_seen_us: 20, first_at_key: 'struct(struct(20, 1, 20, 1, 20), "y")', earlier: 'struct(4, "y")', threshold_ids: 'array("x")'}
        - {sequence_id: threshold, kind: message, position: 5, dedupe_id: 'w', arrival_moment: 'struct(23, 1, 23, 1, 23)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: 33, gap_seen_us: 23, first_at_key: 'struct(struct(23, 1, 23, 1, 23), "w")', earlier: null, threshold_ids: 'array("x")'}
        - {sequence_id: claims, kind: message, position: 6, dedupe_id: 'a', arrival_moment: 'struct(0, 1, 0, 1, 0)', earliest_higher_deadline: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: 'struct(5, 1, 5, 1, 5)', gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(8, "b")', threshold_ids: null}
        - {sequence_id: claims, kind: message, position: 8, dedupe_id: 'b', arrival_moment: 'struct(1, 1, 1, 1, 1)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: 11, gap_seen_us: 1, first_at_key: 'struct(struct(1, 1, 1, 1, 1), "b")', earlier: null, threshold_ids: null}
        - {sequence_id: claims, kind: claim, position: 6, dedupe_id: '-', arrival_moment: 'struct(5, 1, 5, 1, 5)', earliest_higher_deadline: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: 'struct(5, 1, 5, 1, 5)', gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(8, "b")', threshold_ids: null}
        - {sequence_id: claims, kind: message, position: 6, dedupe_id: 'c', arrival_moment: 'struct(7, 1, 7, 1, 7)', earliest_higher_deadline: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', claimed_above_at: null, claimed_at: 'struct(5, 1, 5, 1, 5)', gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(6, "a")', threshold_ids: null}
        - {sequence_id: claims, kind: message, position: 5, dedupe_id: 'd', arrival_moment: 'struct(8, 1, 8, 1, 8)', earliest_higher_deadline: 'struct(5, 1, 5, 1, 5)', claimed_above_at: 'struct(5, 1, 5, 1, 5)', claimed_at: 'struct(5, 1, 5, 1, 5)', gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: 'struct(6, "c")', threshold_ids: null}
        - {sequence_id: on_the_stroke, kind: message, position: 6, dedupe_id: 'a', arrival_moment: 'struct(0, 1, 0, 1, 0)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: 'struct(10, 1, 10, 1, 10)', gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: null, threshold_ids: null}
        - {sequence_id: on_the_stroke, kind: claim, position: 6, dedupe_id: '-', arrival_moment: 'struct(10, 1, 10, 1, 10)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: 'struct(10, 1, 10, 1, 10)', gap_deadline_us: 10, gap_seen_us: 0, first_at_key: 'struct(struct(0, 1, 0, 1, 0), "a")', earlier: null, threshold_ids: null}
        - {sequence_id: carried, kind: message, position: 4, dedupe_id: 'a', arrival_moment: 'struct(1, 1, 1, 1, 1)', earliest_higher_deadline: null, claimed_above_at: null, claimed_at: null, gap_deadline_us: null, gap_seen_us: 1, first_at_key: null, earlier: null, threshold_ids: null}
