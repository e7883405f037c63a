models:
  - name: int_resequencer__ready_times_unioned
    description: >
      One row per entry, with its ready moment from the algorithm of its order group. The algorithms are contiguous (consecutive
      numbers), linked (span_to, previous), sorted (keys that only have an order) and sessions (session_timeout). Entries that are
      not orderable pass through the first algorithm in use.
    columns:
      - name: ready_moment
        description: When it is ready. Null if it is not accepted, or if it waits for a message that has not arrived.
      - name: is_accepted
        description: Whether it can still be released in order.
      - name: is_late
        description: Whether it can no longer be released in order.
      - name: is_first_copy
        description: Whether it is the first arrival of its number, or of its key and id.
      - name: release_position
        description: "{{ doc('resequencer__release_position') }} It is meaningful only once the message is ready."
      - name: previous_ready_moment
        description: When the accepted entry before it is ready. Null for algorithms that do not use neighbours.

unit_tests:
  - name: int_resequencer__ready_times_unioned__of_the_algorithms_in_use
    model: int_resequencer__ready_times_unioned
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      One ruleset has consecutive numbers, and one has sorted keys with a bake time. None has sessions or linked messages, so those
      algorithms are not read.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}, {name: readings, key_type: long, bake_time: 10s}]
    given:
      - input: ref('int_resequencer__entries_ready_times')
        format: sql
        rows: |
          select
              'message' as kind, 'contiguous' as algorithm, 1L as sequence_hash, 'orders' as order_group, 'orders' as sequence_id, 1L as epoch,
              null as is_orderable, null as is_new, null as position, null as sequence_number, null as key_value, null as start_position, null as arrival_moment,
              null as rejection_outlet, null as rejected_as, null as message, null as extras, null as skipped, null as threshold, null as last,
              null as is_eligible, null as is_first_copy, null as is_first_real_copy, null as is_late, true as is_accepted,
              null as gap_seen_us, null as previous_accepted, null as received_below, null as enclosing_range, named_struct('us', 1L) as ready_moment,
              null as previous_ready_moment, 1L as release_position, null as stand_ins, null as suspension, null as writes_state
      - input: ref('int_resequencer__sorted_ready_times')
        format: sql
        rows: |
          select
              null as session_end_us, null as writes_state, null as is_claimed, null as claimed_at, null as suspension, null as stand_ins,
              1L as release_position, null as previous_ready_moment, named_struct('us', 2L) as ready_moment, null as enclosing_range, null as received_below, null as previous_accepted,
              null as gap_seen_us, true as is_accepted, null as is_late, null as is_first_real_copy,
              null as is_first_copy, null as is_eligible, null as last, null as threshold, null as skipped, null as extras, null as message, null as rejected_as,
              null as rejection_outlet, null as arrival_moment, null as start_position, null as key_value, null as sequence_number, null as position,
              null as is_new, null as is_orderable, 1L as epoch, 'readings' as sequence_id, 'readings' as order_group, 1L as sequence_hash, 'sorted' as algorithm,
              'message' as kind
      - input: ref('int_resequencer__session_window_ready_times')
        format: sql
        rows: |
          select
              'message' as kind, 'sessions' as algorithm, 1L as sequence_hash, 'visits' as order_group, 'visits' as sequence_id, 1L as epoch, null as is_orderable,
              null as is_new, null as position, null as sequence_number, null as key_value, null as start_position, null as arrival_moment,
              null as rejection_outlet, null as rejected_as, null as message, null as extras, null as skipped, null as threshold, null as last,
              null as is_eligible, null as is_first_copy, null as is_first_real_copy, null as is_late, true as is_accepted,
              null as gap_seen_us, null as previous_accepted, null as received_below, null as enclosing_range, named_struct('us', 3L) as ready_moment,
              null as previous_ready_moment, 1L as release_position, null as stand_ins, null as suspension, null as claimed_at, null as is_claimed,
              null as writes_state, null as session_end_us
      - input: ref('int_resequencer__linked_ready_times')
        format: sql
        rows: |
          select
              'message' as kind, 'linked' as algorithm, 1L as sequence_hash, 'books' as order_group, 'books' as sequence_id, 1L as epoch, null as is_orderable,
              null as is_new, null as position, null as sequence_number, null as key_value, null as start_position, null as arrival_moment,
              null as rejection_outlet, null as rejected_as, null as message, null as extras, null as skipped, null as threshold, null as last,
              null as is_eligible, null as is_first_copy, null as is_first_real_copy, null as is_late, true as is_accepted,
              null as gap_seen_us, null as previous_accepted, null as received_below, null as enclosing_range, named_struct('us', 4L) as ready_moment,
              null as previous_ready_moment, 1L as release_position, null as stand_ins, null as suspension, null as claimed_at, null as is_claimed,
              null as writes_state, null as session_end_us
    expect:
      format: csv
      rows: |
        algorithm,sequence_id,ready_moment,is_accepted,release_position
        contiguous,orders,struct(1),true,1
        sorted,readings,struct(2),true,1
