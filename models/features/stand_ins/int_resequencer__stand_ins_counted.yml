models:
  - name: int_resequencer__stand_ins_counted
    description: >
      One row per entry of a sequence with consecutive numbers, with the stand-ins for the gap below it (on_gap: stand_in). A gap of
      up to max_stand_ins numbers gets one stand-in per number. A larger gap suspends the sequence when its deadline passes. The
      sequence then waits from the gap's first number, in this run and later ones, until the missing numbers arrive or are skipped
      (int_resequencer__drops_applied). In the suspended part, the first copy of each number is accepted and no message is late.
    columns:
      - name: is_accepted
        description: Whether it can still be released in order. In a suspended part this is true for the first copy of each number.
      - name: is_late
        description: Whether the deadline of a higher number passed before it arrived. False in a suspended part.
      - name: gap_deadline
        description: The earliest deadline at or above this number, as a moment. Null in a suspended part.
      - name: suspension
        description: >
          The gap that suspends the sequence, from its first position (from_position) to the position that waits above it
          (below_position). Null if there is none.
      - name: stand_ins
        description: The number of stand-ins just below it, or 0.

unit_tests:
  - name: int_resequencer__stand_ins_counted__gaps
    model: int_resequencer__stand_ins_counted
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, max_stand_ins is 2, and the start is 1. fits: two numbers get stand-ins, and there is no gap between 4 and
      5. too_large: three numbers are missing below 5, so the sequence waits from 2, and the late 3 is accepted. not_baked: the same
      gap, before its deadline. carried: an earlier run suspended the sequence from 4. ready_before: a message that was ready in an
      earlier run is a neighbour like any other. skips: an order group without stand-ins.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: stands_in, bake_time: 10s, on_gap: stand_in, max_stand_ins: 2}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, case order_group when 'stands_in' then 2L end as max_stand_ins, 1L as step
          from values ('stands_in'), ('skips') as order_groups (order_group)
      - input: ref('int_resequencer__entries_flagged_late')
        format: sql
        rows: |
          select
              'contiguous' as algorithm, 1L as sequence_hash, name as sequence_id, 1L as epoch, case name when 'skips' then name else 'stands_in' end as order_group,
              kind, cast(position as bigint) as position, named_struct('us', at) as arrival_moment, 1L as start_position,
              kind = 'message' as is_first_copy, is_accepted, kind = 'message' and not is_accepted as is_late, 1L as places,
              if(baked is null, null, named_struct('us', baked)) as gap_deadline,
              named_struct(
                  'state', case when kind = 'state' then named_struct('suspended_at', case when name = 'carried' then 4L end, 'suspended_by', 9L, 'left_threshold', 3L) end,
                  'ready_moment', case when name = 'ready_before' and position = 4 then named_struct('us', 1L) end
              ) as extras
          from values
              ('fits', 'message', 1, 1, true, 11),
              ('fits', 'message', 4, 2, true, 12),
              ('fits', 'message', 5, 3, true, 13),
              ('too_large', 'message', 1, 1, true, 10),
              ('too_large', 'message', 3, 50, false, 10),
              ('too_large', 'message', 5, 0, true, 10),
              ('not_baked', 'message', 5, 91, true, 101),
              ('carried', 'state', 3, null, false, null),
              ('carried', 'message', 9, 1, true, null),
              ('ready_before', 'state', 4, null, false, null),
              ('ready_before', 'message', 4, 0, false, null),
              ('ready_before', 'message', 6, 1, true, 11),
              ('skips', 'message', 3, 1, true, 11)
              as entries (name, kind, position, at, is_accepted, baked)
    expect:
      format: dict
      rows:
        - {sequence_id: fits, kind: message, position: 1, is_accepted: true, is_late: false, gap_deadline: struct(11), suspension: null, stand_ins: 0}
        - {sequence_id: fits, kind: message, position: 4, is_accepted: true, is_late: false, gap_deadline: struct(12), suspension: null, stand_ins: 2}
        - {sequence_id: fits, kind: message, position: 5, is_accepted: true, is_late: false, gap_deadline: struct(13), suspension: null, stand_ins: 0}
        - {sequence_id: too_large, kind: message, position: 1, is_accepted: true, is_late: false, gap_deadline: struct(10), suspension: 'struct(2, 5)', stand_ins: 0}
        - {sequence_id: too_large, kind: message, position: 3, is_accepted: true, is_late: false, gap_deadline: null, suspension: 'struct(2, 5)', stand_ins: 0}
        - {sequence_id: too_large, kind: message, position: 5, is_accepted: true, is_late: false, gap_deadline: null, suspension: 'struct(2, 5)', stand_ins: 0}
        - {sequence_id: not_baked, kind: message, position: 5, is_accepted: true, is_late: false, gap_deadline: struct(101), suspension: null, stand_ins: 0}
        - {sequence_id: carried, kind: state, position: 3, is_accepted: false, is_late: false, gap_deadline: null, suspension: 'struct(4, 9)', stand_ins: 0}
        - {sequence_id: carried, kind: message, position: 9, is_accepted: true, is_late: false, gap_deadline: null, suspension: 'struct(4, 9)', stand_ins: 0}
        - {sequence_id: ready_before, kind: state, position: 4, is_accepted: false, is_late: false, gap_deadline: null, suspension: null, stand_ins: 0}
        - {sequence_id: ready_before, kind: message, position: 4, is_accepted: false, is_late: true, gap_deadline: null, suspension: null, stand_ins: 0}
        - {sequence_id: ready_before, kind: message, position: 6, is_accepted: true, is_late: false, gap_deadline: struct(11), suspension: null, stand_ins: 1}
        - {sequence_id: skips, kind: message, position: 3, is_accepted: true, is_late: false, gap_deadline: struct(11), suspension: null, stand_ins: 0}
