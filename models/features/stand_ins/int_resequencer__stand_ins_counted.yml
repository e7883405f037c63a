version: 2

models:
  - name: int_resequencer__stand_ins_counted
    description: >
      One row is one entry of a sequence whose numbers have no gaps, and what stands in for the gap below it (on_gap: stand_in).
      A gap of at most max_stand_ins numbers is stood in for, number by number. A larger one suspends the sequence once it has baked:
      from its first number on the sequence waits, in this run and in later ones, until what is missing there has arrived or is skipped
      (int_resequencer__drops_applied). There the first message of each number is in line, and nothing is late.
    columns:
      - name: is_accepted
        description: Whether it can still be released in order, which in a suspended part is so for the first entry of each number.
      - name: is_late
        description: Whether something above it had baked when it arrived. False in a suspended part.
      - name: gap_deadline
        description: When the first entry at or above it has baked, in microseconds since 1970. Null in a suspended part, where nothing bakes.
      - name: suspension
        description: The gap for which the sequence waits, from its first position (from_position) to the position that waits above it (below_position). Null if it does not.
      - name: stand_ins
        description: How many numbers are stood in for just below it, 0 if none.

unit_tests:
  - name: int_resequencer__stand_ins_counted__gaps
    model: int_resequencer__stand_ins_counted
    description: >
      Clock 100, max_stand_ins 2, start 1. fits: two numbers are stood in for, and none between 4 and 5. too_large: three are missing below 5, so the sequence
      waits from 2 on, and the late 3 is in line. not_baked: the same gap, but it has not baked yet. carried: suspended from 4 on in an earlier run.
      ready_before: a message that was ready in an earlier run is a neighbour like any other. skips: an order group without stand-ins.
    overrides:
      vars:
        resequencer__policies: []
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
