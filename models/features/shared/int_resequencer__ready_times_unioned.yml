version: 2

models:
  - name: int_resequencer__ready_times_unioned
    description: >
      One row is one entry, with the moment at which it is ready, from the algorithm that its order group needs: contiguous for numbers without gaps,
      linked for messages that say what they follow,
      sorted for keys of which only the order is known, sessions where session_timeout is set.
      Entries that are not ordered take part in the first algorithm that the project uses.
    columns:
      - name: ready_moment
        description: The moment at which it is ready. Null if it is not in line, or if it waits for what nobody knows yet.
      - name: is_accepted
        description: Whether it can still be released in order.
      - name: is_late
        description: Whether it can no longer be released in order.
      - name: is_first_copy
        description: Whether it is the first to arrive of its number, or of its key and id.
      - name: release_position
        description: Its place in the order of release, from 1. Only meaningful once it is ready.
      - name: previous_ready_moment
        description: The moment at which what stands in line just below it is ready. Null where neighbours mean nothing.

unit_tests:
  - name: int_resequencer__ready_times_unioned__of_the_algorithms_in_use
    model: int_resequencer__ready_times_unioned
    description: One ruleset of numbers without gaps and one that bakes; no ruleset has sessions, or says what its messages follow, so those algorithms are not read.
    overrides:
      vars:
        resequencer__policies: []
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
