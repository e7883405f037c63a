version: 2

models:
  - name: int_resequencer__ready
    description: >
      One row is one entry, with the moment at which it is ready, from the kernel that its order group needs: contiguous for numbers without gaps,
      linked for messages that say what they follow,
      sorted for keys of which only the order is known, sessions where session_timeout is set.
      Entries that are not ordered take part in the first kernel that the project uses.
    columns:
      - name: ready_at
        description: The moment at which it is ready. Null if it is not in line, or if it waits for what nobody knows yet.
      - name: is_in_line
        description: Whether it can still be released in order.
      - name: is_late
        description: Whether it can no longer be released in order.
      - name: is_first
        description: Whether it is the first to arrive of its number, or of its key and id.
      - name: release_position
        description: Its place in the order of release, from 1. Only meaningful once it is ready.
      - name: ready_below
        description: The moment at which what stands in line just below it is ready. Null where neighbours mean nothing.

unit_tests:
  - name: int_resequencer__ready__of_the_kernels_in_use
    model: int_resequencer__ready
    description: One ruleset of numbers without gaps and one that bakes; no ruleset has sessions, or says what its messages follow, so those kernels are not read.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__rulesets: [{name: orders}, {name: readings, key_type: long, bake_time: 10s}]
    given:
      - input: ref('int_resequencer__ready_contiguous')
        format: sql
        rows: |
          select
              'message' as kind, 'contiguous' as kernel, 1L as sequence_key, 'orders' as order_group, 'orders' as group_key, 1L as epoch,
              null as is_ordered, null as is_new, null as position, null as sequence_number, null as key_value, null as start_position, null as came_at,
              null as rejection_outlet, null as rejected_as, null as message, null as aside, null as skipped, null as threshold, null as last,
              null as is_eligible, null as is_first, null as is_first_to_come, null as is_late, true as is_in_line, null as is_at_threshold,
              null as baked_us, null as gap_seen_us, null as below, null as received_below, null as enclosing_range, named_struct('us', 1L) as ready_at,
              null as ready_below, 1L as release_position, null as stand_ins, null as suspension, null as claimed_at, null as is_claimed,
              null as is_anchor, null as session_end_us
      - input: ref('int_resequencer__ready_sorted')
        format: sql
        rows: |
          select
              null as session_end_us, null as is_anchor, null as is_claimed, null as claimed_at, null as suspension, null as stand_ins,
              1L as release_position, null as ready_below, named_struct('us', 2L) as ready_at, null as enclosing_range, null as received_below, null as below,
              null as gap_seen_us, null as baked_us, null as is_at_threshold, true as is_in_line, null as is_late, null as is_first_to_come,
              null as is_first, null as is_eligible, null as last, null as threshold, null as skipped, null as aside, null as message, null as rejected_as,
              null as rejection_outlet, null as came_at, null as start_position, null as key_value, null as sequence_number, null as position,
              null as is_new, null as is_ordered, 1L as epoch, 'readings' as group_key, 'readings' as order_group, 1L as sequence_key, 'sorted' as kernel,
              'message' as kind
      - input: ref('int_resequencer__ready_sessions')
        format: sql
        rows: |
          select
              'message' as kind, 'sessions' as kernel, 1L as sequence_key, 'visits' as order_group, 'visits' as group_key, 1L as epoch, null as is_ordered,
              null as is_new, null as position, null as sequence_number, null as key_value, null as start_position, null as came_at,
              null as rejection_outlet, null as rejected_as, null as message, null as aside, null as skipped, null as threshold, null as last,
              null as is_eligible, null as is_first, null as is_first_to_come, null as is_late, true as is_in_line, null as is_at_threshold,
              null as baked_us, null as gap_seen_us, null as below, null as received_below, null as enclosing_range, named_struct('us', 3L) as ready_at,
              null as ready_below, 1L as release_position, null as stand_ins, null as suspension, null as claimed_at, null as is_claimed,
              null as is_anchor, null as session_end_us
      - input: ref('int_resequencer__ready_linked')
        format: sql
        rows: |
          select
              'message' as kind, 'linked' as kernel, 1L as sequence_key, 'books' as order_group, 'books' as group_key, 1L as epoch, null as is_ordered,
              null as is_new, null as position, null as sequence_number, null as key_value, null as start_position, null as came_at,
              null as rejection_outlet, null as rejected_as, null as message, null as aside, null as skipped, null as threshold, null as last,
              null as is_eligible, null as is_first, null as is_first_to_come, null as is_late, true as is_in_line, null as is_at_threshold,
              null as baked_us, null as gap_seen_us, null as below, null as received_below, null as enclosing_range, named_struct('us', 4L) as ready_at,
              null as ready_below, 1L as release_position, null as stand_ins, null as suspension, null as claimed_at, null as is_claimed,
              null as is_anchor, null as session_end_us
    expect:
      format: csv
      rows: |
        kernel,group_key,ready_at,is_in_line,release_position
        contiguous,orders,struct(1),true,1
        sorted,readings,struct(2),true,1
