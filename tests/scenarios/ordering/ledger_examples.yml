# Ledgers by example: what lands in one run (given, as int_resequencer__routed has it), what the run before carried over
# (this: rows of the ledger), and the rows that the whole chain of steps comes to (test_ledger_examples.py).
#   batch    what the run is about (macros/batch/current_batch.sql)
#   states   of an open sequence its rows `head` and `state`, of a closed one its row `closed`; a field that is not there is null

waits_for_the_next_number:
  description: >
    Rulesets without bake_time, clock at 100 s. A number leaves when its predecessor has left (swapped,
    hole, tens); a repeat is a duplicate, a conflicting one where its body differs and the first is still
    held at that moment of the intake (repeats, held_repeat); before_start; after_clock from the first
    microsecond on (clock); the first last flag or total closes, what is above it is after_last, also what
    is held then (flagged, totalled, cut, above_its_own_total), another one is a last_conflict (quarrel,
    tied_flags); what was rejected before stays so.
  batch:
    {number: 1, clock_us: 100000000, previous: null, previous_clock_us: null, arrivals_from: null, arrivals_to: 1,
    inputs_from: null, inputs_to: null, begins_anew: false, is_idle: false, is_rebuild: false, has_closed: false}
  settings:
    policies: []
    rulesets: [{name: waits}, {name: tens, start: 10, step: 10}]
  routed: |
    select
        intake as intake_cursor, intake, place, line as ruleset, line as order_group, group_key, message_id,
        cast(number as bigint) as sequence_number, cast(number as string) as sort_key, timestamp_seconds(at) as arrived_at,
        coalesce(is_last, false) as is_last, cast(total as bigint) as sequence_total, cast(null as string) as message_type,
        cast(null as map<string, string>) as properties, body as body, cast(null as string) as raw_record,
        outlet as rejection_outlet, reason as rejection_reason, cast(null as string) as rejection_detail
    from values
        (1, 1, 'waits', 'swapped', 's1', 1, 1, null, null, null, null, null),
        (1, 2, 'waits', 'swapped', 's3', 3, 2, null, null, null, null, null),
        (1, 3, 'waits', 'swapped', 's2', 2, 5, null, null, null, null, null),
        (1, 4, 'waits', 'swapped', 's4', 4, 6, null, null, null, null, null),
        (1, 5, 'waits', 'hole', 'h1', 1, 1, null, null, null, null, null),
        (1, 6, 'waits', 'hole', 'h3', 3, 2, null, null, null, null, null),
        (1, 7, 'waits', 'hole', 'h4', 4, 3, null, null, null, null, null),
        (1, 8, 'waits', 'hole', 'h6', 6, 4, null, null, null, null, null),
        (1, 9, 'waits', 'repeats', 'r1', 1, 1, null, null, 'x', null, null),
        (1, 10, 'waits', 'repeats', 'r1_same', 1, 2, null, null, 'x', null, null),
        (1, 11, 'waits', 'repeats', 'r1_other_after', 1, 3, null, null, 'y', null, null),
        (1, 12, 'waits', 'repeats', 'r3', 3, 4, null, null, 'x', null, null),
        (1, 13, 'waits', 'repeats', 'r3_other_held', 3, 5, null, null, 'y', null, null),
        (1, 14, 'waits', 'repeats', 'r3_same_held', 3, 6, null, null, 'x', null, null),
        (1, 15, 'waits', 'repeats', 'r3_other_just_before', 3, 7, null, null, 'y', null, null),
        (1, 16, 'waits', 'repeats', 'r2', 2, 7, null, null, null, null, null),
        (1, 17, 'waits', 'repeats', 'r3_other_just_after', 3, 7, null, null, 'y', null, null),
        (1, 18, 'waits', 'held_repeat', 'q2', 2, 1, null, null, 'x', null, null),
        (1, 19, 'waits', 'held_repeat', 'q2_other', 2, 1, null, null, 'y', null, null),
        (1, 20, 'waits', 'below', 'b0', 0, 1, null, null, null, null, null),
        (1, 21, 'waits', 'below', 'b_lowest', -9223372036854775808, 1, null, null, null, null, null),
        (1, 22, 'waits', 'below', 'b1', 1, 2, null, null, null, null, null),
        (1, 23, 'waits', 'clock', 'c1', 1, 100, null, null, null, null, null),
        (1, 24, 'waits', 'clock', 'c2', 2, 100.000001, null, null, null, null, null),
        (1, 25, 'waits', 'flagged', 'l1', 1, 1, null, null, null, null, null),
        (1, 26, 'waits', 'flagged', 'l2', 2, 2, true, null, null, null, null),
        (1, 27, 'waits', 'flagged', 'l3', 3, 3, null, null, null, null, null),
        (1, 28, 'waits', 'flagged', 'l1_again', 1, 4, null, null, null, null, null),
        (1, 29, 'waits', 'totalled', 't1', 1, 1, null, 2, null, null, null),
        (1, 30, 'waits', 'totalled', 't2', 2, 2, null, null, null, null, null),
        (1, 31, 'waits', 'totalled', 't3', 3, 3, null, null, null, null, null),
        (1, 32, 'waits', 'cut', 'k1', 1, 1, null, null, null, null, null),
        (1, 33, 'waits', 'cut', 'k5', 5, 2, null, null, null, null, null),
        (1, 34, 'waits', 'cut', 'k3', 3, 3, true, null, null, null, null),
        (1, 35, 'waits', 'cut', 'k2', 2, 4, null, null, null, null, null),
        (1, 36, 'waits', 'cut_by_predecessor', 'p1', 1, 1, null, null, null, null, null),
        (1, 37, 'waits', 'cut_by_predecessor', 'p3', 3, 2, null, null, null, null, null),
        (1, 38, 'waits', 'cut_by_predecessor', 'p2', 2, 3, true, null, null, null, null),
        (1, 39, 'waits', 'quarrel', 'f7', 7, 0, true, 8, null, null, null),
        (1, 40, 'waits', 'quarrel', 'f3', 3, 1, true, null, null, null, null),
        (1, 41, 'waits', 'quarrel', 'f5', 5, 2, true, null, null, null, null),
        (1, 42, 'waits', 'quarrel', 'f1', 1, 3, null, 3, null, null, null),
        (1, 43, 'waits', 'quarrel', 'f2_total_9', 2, 4, null, 9, null, null, null),
        (1, 44, 'waits', 'quarrel', 'f2', 2, 5, null, null, null, null, null),
        (1, 45, 'waits', 'tied_flags', 'g2', 2, 1, true, null, null, null, null),
        (1, 46, 'waits', 'tied_flags', 'g3', 3, 1, true, null, null, null, null),
        (1, 47, 'waits', 'above_its_own_total', 'w5', 5, 1, null, 3, null, null, null),
        (1, 48, 'waits', 'above_its_own_total', 'w1', 1, 2, null, null, null, null, null),
        (1, 49, 'tens', 'tens', 'x10', 10, 1, null, null, null, null, null),
        (1, 50, 'tens', 'tens', 'x30', 30, 2, null, null, null, null, null),
        (1, 51, 'tens', 'tens', 'x20', 20, 3, null, null, null, null, null),
        (1, 52, 'tens', 'tens', 'x50', 50, 4, null, null, null, null, null),
        (1, 53, 'tens', 'tens', 'x0', 0, 5, null, null, null, null, null),
        (1, 54, 'tens', 'tens_totalled', 'y10', 10, 1, null, 2, null, null, null),
        (1, 55, 'tens', 'tens_totalled', 'y20', 20, 2, null, null, null, null, null),
        (1, 56, 'tens', 'tens_totalled', 'y30', 30, 3, null, null, null, null, null),
        (1, 57, 'waits', 'rejected', 'no_key', null, 1, null, null, null, 'failure', 'missing_key'),
        (1, 58, 'waits', 'rejected', 'no_time', 1, null, null, null, null, 'failure', 'no_arrival_time'),
        (1, 59, 'waits', 'rejected', 'no_ruleset', 1, 2, null, null, null, 'nohit', null),
        (1, 60, 'waits', 'rejected', 'no_key_yet', null, 101, null, null, null, 'failure', 'missing_key')
        as routed (intake, place, line, group_key, message_id, number, at, is_last, total, body, outlet, reason)
  rows: |
    sequence_id,message_id,sequence_number,disposition,reason,settled_at,release_position,blocked_by,blocked_count,held_ms,due_at
    swapped,s1,1,released,,1970-01-01 00:00:01,1,,,,
    swapped,s3,3,released,,1970-01-01 00:00:05,3,,,,
    swapped,s2,2,released,,1970-01-01 00:00:05,2,,,,
    swapped,s4,4,released,,1970-01-01 00:00:06,4,,,,
    swapped,,,head,,,,,,,
    swapped,,,state,,,,,,,
    hole,h1,1,released,,1970-01-01 00:00:01,1,,,,
    hole,h3,3,pending,waiting_for_predecessor,,,2,3,98000,
    hole,h4,4,pending,waiting_for_predecessor,,,2,3,97000,
    hole,h6,6,pending,waiting_for_predecessor,,,2,3,96000,
    hole,,,head,,,,,,,
    hole,,,state,,,,,,,
    repeats,r1,1,released,,1970-01-01 00:00:01,1,,,,
    repeats,r1_same,1,bypass,duplicate,1970-01-01 00:00:02,,,,,
    repeats,r1_other_after,1,bypass,duplicate,1970-01-01 00:00:03,,,,,
    repeats,r3,3,released,,1970-01-01 00:00:07,3,,,,
    repeats,r3_other_held,3,bypass,conflicting_duplicate,1970-01-01 00:00:05,,,,,
    repeats,r3_same_held,3,bypass,duplicate,1970-01-01 00:00:06,,,,,
    repeats,r3_other_just_before,3,bypass,conflicting_duplicate,1970-01-01 00:00:07,,,,,
    repeats,r2,2,released,,1970-01-01 00:00:07,2,,,,
    repeats,r3_other_just_after,3,bypass,duplicate,1970-01-01 00:00:07,,,,,
    repeats,,,head,,,,,,,
    repeats,,,state,,,,,,,
    held_repeat,q2,2,pending,waiting_for_predecessor,,,1,1,99000,
    held_repeat,q2_other,2,bypass,conflicting_duplicate,1970-01-01 00:00:01,,,,,
    held_repeat,,,head,,,,,,,
    held_repeat,,,state,,,,,,,
    below,b0,0,bypass,before_start,1970-01-01 00:00:01,,,,,
    below,b_lowest,-9223372036854775808,bypass,before_start,1970-01-01 00:00:01,,,,,
    below,b1,1,released,,1970-01-01 00:00:02,1,,,,
    below,,,head,,,,,,,
    below,,,state,,,,,,,
    clock,c1,1,released,,1970-01-01 00:01:40,1,,,,
    clock,c2,2,pending,after_clock,,,,,0,1970-01-01 00:01:40.000001
    clock,,,head,,,,,,,
    clock,,,state,,,,,,,
    flagged,l1,1,released,,1970-01-01 00:00:01,1,,,,
    flagged,l2,2,released,,1970-01-01 00:00:02,2,,,,
    flagged,l3,3,bypass,after_last,1970-01-01 00:00:03,,,,,
    flagged,l1_again,1,bypass,duplicate,1970-01-01 00:00:04,,,,,
    flagged,,,closed,,,,,,,
    totalled,t1,1,released,,1970-01-01 00:00:01,1,,,,
    totalled,t2,2,released,,1970-01-01 00:00:02,2,,,,
    totalled,t3,3,bypass,after_last,1970-01-01 00:00:03,,,,,
    totalled,,,closed,,,,,,,
    cut,k1,1,released,,1970-01-01 00:00:01,1,,,,
    cut,k5,5,bypass,after_last,1970-01-01 00:00:02,,,,,
    cut,k3,3,released,,1970-01-01 00:00:04,3,,,,
    cut,k2,2,released,,1970-01-01 00:00:04,2,,,,
    cut,,,closed,,,,,,,
    cut_by_predecessor,p1,1,released,,1970-01-01 00:00:01,1,,,,
    cut_by_predecessor,p3,3,bypass,after_last,1970-01-01 00:00:02,,,,,
    cut_by_predecessor,p2,2,released,,1970-01-01 00:00:03,2,,,,
    cut_by_predecessor,,,closed,,,,,,,
    quarrel,f7,7,failure,last_conflict,1970-01-01 00:00:00,,,,,
    quarrel,f3,3,released,,1970-01-01 00:00:05,3,,,,
    quarrel,f5,5,failure,last_conflict,1970-01-01 00:00:02,,,,,
    quarrel,f1,1,released,,1970-01-01 00:00:03,1,,,,
    quarrel,f2_total_9,2,failure,last_conflict,1970-01-01 00:00:04,,,,,
    quarrel,f2,2,released,,1970-01-01 00:00:05,2,,,,
    quarrel,,,closed,,,,,,,
    tied_flags,g2,2,pending,waiting_for_predecessor,,,1,1,99000,
    tied_flags,g3,3,failure,last_conflict,1970-01-01 00:00:01,,,,,
    tied_flags,,,head,,,,,,,
    tied_flags,,,state,,,,,,,
    above_its_own_total,w5,5,bypass,after_last,1970-01-01 00:00:01,,,,,
    above_its_own_total,w1,1,released,,1970-01-01 00:00:02,1,,,,
    above_its_own_total,,,head,,,,,,,
    above_its_own_total,,,state,,,,,,,
    tens,x10,10,released,,1970-01-01 00:00:01,1,,,,
    tens,x30,30,released,,1970-01-01 00:00:03,3,,,,
    tens,x20,20,released,,1970-01-01 00:00:03,2,,,,
    tens,x50,50,pending,waiting_for_predecessor,,,40,1,96000,
    tens,x0,0,bypass,before_start,1970-01-01 00:00:05,,,,,
    tens,,,head,,,,,,,
    tens,,,state,,,,,,,
    tens_totalled,y10,10,released,,1970-01-01 00:00:01,1,,,,
    tens_totalled,y20,20,released,,1970-01-01 00:00:02,2,,,,
    tens_totalled,y30,30,bypass,after_last,1970-01-01 00:00:03,,,,,
    tens_totalled,,,closed,,,,,,,
    rejected,no_key,,failure,missing_key,1970-01-01 00:00:01,,,,,
    rejected,no_time,1,failure,no_arrival_time,,,,,,
    rejected,no_ruleset,1,nohit,,1970-01-01 00:00:02,,,,,
    rejected,no_key_yet,,pending,after_clock,,,,,0,1970-01-01 00:01:41
    ,,,batch,,,,,,,
    ,,,current,,,,,,,

bakes:
  description: >
    bake_time 10 s, clock at 100 s, two skipped ranges remembered. In time until 10 s after something higher
    came, late from then on (in_time, on_the_stroke, too_late, tied); the head island leaves as it comes,
    any other when its start is baked, with what is contiguous to it (islands); ranges below what left are
    skipped, the oldest forgotten (skips, blocks_later, three_gaps, starts_late); a release by bake time
    comes before what arrives at that moment (repeats, left_before_the_cut), what is cut off by a last flag
    bakes nothing (cut); start auto.
  batch:
    {number: 1, clock_us: 100000000, previous: null, previous_clock_us: null, arrivals_from: null, arrivals_to: 1,
    inputs_from: null, inputs_to: null, begins_anew: false, is_idle: false, is_rebuild: false, has_closed: false}
  settings:
    max_skipped_ranges: 2
    policies: []
    rulesets:
      - {name: bakes, bake_time: 10s}
      - {name: auto, bake_time: 10s, start: auto}
  routed: |
    select
        intake as intake_cursor, intake, place, line as ruleset, line as order_group, group_key, message_id,
        cast(number as bigint) as sequence_number, cast(number as string) as sort_key, timestamp_seconds(at) as arrived_at,
        coalesce(is_last, false) as is_last, cast(null as bigint) as sequence_total, cast(null as string) as message_type,
        cast(null as map<string, string>) as properties, body as body, cast(null as string) as raw_record,
        cast(null as string) as rejection_outlet, cast(null as string) as rejection_reason, cast(null as string) as rejection_detail
    from values
        (1, 1, 'bakes', 'in_time', 'a1', 1, 0, null, null),
        (1, 2, 'bakes', 'in_time', 'a3', 3, 5, null, null),
        (1, 3, 'bakes', 'in_time', 'a2', 2, 14.999, null, null),
        (1, 4, 'bakes', 'on_the_stroke', 'b1', 1, 0, null, null),
        (1, 5, 'bakes', 'on_the_stroke', 'b3', 3, 5, null, null),
        (1, 6, 'bakes', 'on_the_stroke', 'b2', 2, 15, null, null),
        (1, 7, 'bakes', 'too_late', 'c1', 1, 0, null, null),
        (1, 8, 'bakes', 'too_late', 'c3', 3, 5, null, null),
        (1, 9, 'bakes', 'too_late', 'c2', 2, 20, null, null),
        (1, 10, 'bakes', 'too_late', 'c2_again', 2, 21, null, null),
        (1, 11, 'bakes', 'skips', 'd1', 1, 0, null, null),
        (1, 12, 'bakes', 'skips', 'd4', 4, 5, null, null),
        (1, 13, 'bakes', 'blocks_later', 'e1', 1, 0, null, null),
        (1, 14, 'bakes', 'blocks_later', 'e2', 2, 8, null, null),
        (1, 15, 'bakes', 'blocks_later', 'e4', 4, 5, null, null),
        (1, 16, 'bakes', 'islands', 'f1', 1, 0, null, null),
        (1, 17, 'bakes', 'islands', 'f5', 5, 2, null, null),
        (1, 18, 'bakes', 'islands', 'f6', 6, 3, null, null),
        (1, 19, 'bakes', 'islands', 'f4', 4, 11, null, null),
        (1, 20, 'bakes', 'islands', 'f7', 7, 20, null, null),
        (1, 21, 'bakes', 'islands', 'f9', 9, 20.5, null, null),
        (1, 22, 'bakes', 'held', 'g1', 1, 0, null, null),
        (1, 23, 'bakes', 'held', 'g3', 3, 95, null, null),
        (1, 24, 'bakes', 'due_now', 'h1', 1, 0, null, null),
        (1, 25, 'bakes', 'due_now', 'h3', 3, 90, null, null),
        (1, 26, 'bakes', 'tied', 'i1', 1, 0, null, null),
        (1, 27, 'bakes', 'tied', 'i3', 3, 5, null, null),
        (1, 28, 'bakes', 'tied', 'i2', 2, 5, null, null),
        (1, 29, 'bakes', 'repeats', 'j1', 1, 0, null, null),
        (1, 30, 'bakes', 'repeats', 'j3', 3, 5, null, 'x'),
        (1, 31, 'bakes', 'repeats', 'j3_held', 3, 14, null, 'y'),
        (1, 32, 'bakes', 'repeats', 'j3_baked', 3, 15, null, 'y'),
        (1, 33, 'bakes', 'cut', 'k1', 1, 0, null, null),
        (1, 34, 'bakes', 'cut', 'k5', 5, 2, null, null),
        (1, 35, 'bakes', 'cut', 'k3', 3, 4, true, null),
        (1, 36, 'bakes', 'left_before_the_cut', 'l1', 1, 0, null, null),
        (1, 37, 'bakes', 'left_before_the_cut', 'l5', 5, 2, null, null),
        (1, 38, 'bakes', 'left_before_the_cut', 'l3', 3, 12, true, null),
        (1, 39, 'bakes', 'three_gaps', 'm1', 1, 0, null, null),
        (1, 40, 'bakes', 'three_gaps', 'm3', 3, 1, null, null),
        (1, 41, 'bakes', 'three_gaps', 'm5', 5, 2, null, null),
        (1, 42, 'bakes', 'three_gaps', 'm7', 7, 3, null, null),
        (1, 43, 'bakes', 'starts_late', 'n2', 2, 0, null, null),
        (1, 44, 'bakes', 'starts_late_filled', 'o2', 2, 0, null, null),
        (1, 45, 'bakes', 'starts_late_filled', 'o1', 1, 11, null, null),
        (1, 46, 'bakes', 'starts_late_filled', 'o0', 0, 11, null, null),
        (1, 47, 'bakes', 'largest', 'z1', 1, 0, null, null),
        (1, 48, 'bakes', 'largest', 'z2', 2, 20, null, null),
        (1, 49, 'bakes', 'largest', 'z_max', 9223372036854775807, 50, null, null),
        (1, 50, 'auto', 'auto', 'p5', 5, 0, null, null),
        (1, 51, 'auto', 'auto', 'p4', 4, 8, null, null),
        (1, 52, 'auto', 'auto', 'p7', 7, 9, null, null),
        (1, 53, 'auto', 'auto', 'p3', 3, 10, null, null),
        (1, 54, 'auto', 'auto', 'p6', 6, 12, null, null),
        (1, 55, 'auto', 'auto_held', 'q5', 5, 95, null, null),
        (1, 56, 'auto', 'auto_held', 'q7', 7, 96, null, null)
        as routed (intake, place, line, group_key, message_id, number, at, is_last, body)
  rows: |
    sequence_id,message_id,sequence_number,disposition,reason,settled_at,release_position,late_by_ms,blocked_by,blocked_count,held_ms,due_at,gap
    in_time,a1,1,released,,1970-01-01 00:00:00,1,,,,,,
    in_time,a3,3,released,,1970-01-01 00:00:14.999,3,,,,,,
    in_time,a2,2,released,,1970-01-01 00:00:14.999,2,,,,,,
    in_time,,,head,,,,,,,,,
    in_time,,,state,,,,,,,,,
    on_the_stroke,b1,1,released,,1970-01-01 00:00:00,1,,,,,,
    on_the_stroke,b3,3,released,,1970-01-01 00:00:15,2,,,,,,
    on_the_stroke,b2,2,bypass,late,1970-01-01 00:00:15,,0,,,,,
    on_the_stroke,,,head,,,,,,,,,
    on_the_stroke,,,state,,,,,,,,,
    too_late,c1,1,released,,1970-01-01 00:00:00,1,,,,,,
    too_late,c3,3,released,,1970-01-01 00:00:15,2,,,,,,
    too_late,c2,2,bypass,late,1970-01-01 00:00:20,,5000,,,,,
    too_late,c2_again,2,bypass,duplicate,1970-01-01 00:00:21,,,,,,,
    too_late,,,head,,,,,,,,,
    too_late,,,state,,,,,,,,,
    skips,d1,1,released,,1970-01-01 00:00:00,1,,,,,,
    skips,d4,4,released,,1970-01-01 00:00:15,2,,,,,,
    skips,,,gap,,,,,,,,,"struct(2, 3, ""skipped"", 5000000, 5000000)"
    skips,,,head,,,,,,,,,
    skips,,,state,,,,,,,,,
    blocks_later,e1,1,released,,1970-01-01 00:00:00,1,,,,,,
    blocks_later,e2,2,released,,1970-01-01 00:00:08,2,,,,,,
    blocks_later,e4,4,released,,1970-01-01 00:00:15,3,,,,,,
    blocks_later,,,gap,,,,,,,,,"struct(3, 3, ""skipped"", 5000000, 8000000)"
    blocks_later,,,head,,,,,,,,,
    blocks_later,,,state,,,,,,,,,
    islands,f1,1,released,,1970-01-01 00:00:00,1,,,,,,
    islands,f5,5,released,,1970-01-01 00:00:12,3,,,,,,
    islands,f6,6,released,,1970-01-01 00:00:12,4,,,,,,
    islands,f4,4,released,,1970-01-01 00:00:12,2,,,,,,
    islands,f7,7,released,,1970-01-01 00:00:20,5,,,,,,
    islands,f9,9,released,,1970-01-01 00:00:30.5,6,,,,,,
    islands,,,gap,,,,,,,,,"struct(2, 3, ""skipped"", 2000000, 2000000)"
    islands,,,gap,,,,,,,,,"struct(8, 8, ""skipped"", 20500000, 20500000)"
    islands,,,head,,,,,,,,,
    islands,,,state,,,,,,,,,
    held,g1,1,released,,1970-01-01 00:00:00,1,,,,,,
    held,g3,3,pending,waiting_for_predecessor,,,,2,1,5000,1970-01-01 00:01:45,
    held,,,head,,,,,,,,,
    held,,,state,,,,,,,,,
    due_now,h1,1,released,,1970-01-01 00:00:00,1,,,,,,
    due_now,h3,3,released,,1970-01-01 00:01:40,2,,,,,,
    due_now,,,gap,,,,,,,,,"struct(2, 2, ""skipped"", 90000000, 90000000)"
    due_now,,,head,,,,,,,,,
    due_now,,,state,,,,,,,,,
    tied,i1,1,released,,1970-01-01 00:00:00,1,,,,,,
    tied,i3,3,released,,1970-01-01 00:00:05,3,,,,,,
    tied,i2,2,released,,1970-01-01 00:00:05,2,,,,,,
    tied,,,head,,,,,,,,,
    tied,,,state,,,,,,,,,
    repeats,j1,1,released,,1970-01-01 00:00:00,1,,,,,,
    repeats,j3,3,released,,1970-01-01 00:00:15,2,,,,,,
    repeats,j3_held,3,bypass,conflicting_duplicate,1970-01-01 00:00:14,,,,,,,
    repeats,j3_baked,3,bypass,duplicate,1970-01-01 00:00:15,,,,,,,
    repeats,,,gap,,,,,,,,,"struct(2, 2, ""skipped"", 5000000, 5000000)"
    repeats,,,head,,,,,,,,,
    repeats,,,state,,,,,,,,,
    cut,k1,1,released,,1970-01-01 00:00:00,1,,,,,,
    cut,k5,5,bypass,after_last,1970-01-01 00:00:02,,,,,,,
    cut,k3,3,released,,1970-01-01 00:00:14,2,,,,,,
    cut,,,closed,,,,,,,,,"struct(2, 2, ""skipped"", 4000000, 4000000)"
    cut,,,closed,,,,,,,,,
    left_before_the_cut,l1,1,released,,1970-01-01 00:00:00,1,,,,,,
    left_before_the_cut,l5,5,released,,1970-01-01 00:00:12,2,,,,,,
    left_before_the_cut,l3,3,bypass,late,1970-01-01 00:00:12,,0,,,,,
    left_before_the_cut,,,closed,,,,,,,,,"struct(2, 2, ""skipped"", 2000000, 2000000)"
    left_before_the_cut,,,closed,,,,,,,,,"struct(4, 4, ""skipped"", 2000000, 2000000)"
    left_before_the_cut,,,closed,,,,,,,,,
    three_gaps,m1,1,released,,1970-01-01 00:00:00,1,,,,,,
    three_gaps,m3,3,released,,1970-01-01 00:00:11,2,,,,,,
    three_gaps,m5,5,released,,1970-01-01 00:00:12,3,,,,,,
    three_gaps,m7,7,released,,1970-01-01 00:00:13,4,,,,,,
    three_gaps,,,gap,,,,,,,,,"struct(-9223372036854775808, 2, ""forgotten"", null, null)"
    three_gaps,,,gap,,,,,,,,,"struct(4, 4, ""skipped"", 2000000, 11000000)"
    three_gaps,,,gap,,,,,,,,,"struct(6, 6, ""skipped"", 3000000, 12000000)"
    three_gaps,,,head,,,,,,,,,
    three_gaps,,,state,,,,,,,,,
    starts_late,n2,2,released,,1970-01-01 00:00:10,1,,,,,,
    starts_late,,,gap,,,,,,,,,"struct(1, 1, ""skipped"", 0, 0)"
    starts_late,,,head,,,,,,,,,
    starts_late,,,state,,,,,,,,,
    starts_late_filled,o2,2,released,,1970-01-01 00:00:10,1,,,,,,
    starts_late_filled,o1,1,bypass,late,1970-01-01 00:00:11,,1000,,,,,
    starts_late_filled,o0,0,bypass,before_start,1970-01-01 00:00:11,,,,,,,
    starts_late_filled,,,head,,,,,,,,,
    starts_late_filled,,,state,,,,,,,,,
    largest,z1,1,released,,1970-01-01 00:00:00,1,,,,,,
    largest,z2,2,released,,1970-01-01 00:00:20,2,,,,,,
    largest,z_max,9223372036854775807,released,,1970-01-01 00:01:00,3,,,,,,
    largest,,,gap,,,,,,,,,"struct(3, 9223372036854775806, ""skipped"", 50000000, 50000000)"
    largest,,,head,,,,,,,,,
    largest,,,state,,,,,,,,,
    auto,p5,5,released,,1970-01-01 00:00:10,2,,,,,,
    auto,p4,4,released,,1970-01-01 00:00:10,1,,,,,,
    auto,p7,7,released,,1970-01-01 00:00:12,4,,,,,,
    auto,p3,3,bypass,late,1970-01-01 00:00:10,,0,,,,,
    auto,p6,6,released,,1970-01-01 00:00:12,3,,,,,,
    auto,,,gap,,,,,,,,,"struct(-9223372036854775808, 2, ""unasked"", 0, 0)"
    auto,,,head,,,,,,,,,
    auto,,,state,,,,,,,,,
    auto_held,q5,5,pending,baking,,,,,,5000,1970-01-01 00:01:45,
    auto_held,q7,7,pending,baking,,,,,,4000,1970-01-01 00:01:46,
    auto_held,,,head,,,,,,,,,
    auto_held,,,state,,,,,,,,,
    ,,,batch,,,,,,,,,
    ,,,current,,,,,,,,,

knows_only_the_order:
  description: >
    Keys of which only the order is known, and bake_time 0; clock at 100 s. A message leaves when it is
    baked, at once where it arrives later or equals the threshold (loose, equal_while_held); the same
    message again is a duplicate while the first is held or stands at the threshold, late below it. Without
    a bake time what is not above all before it, by place in the intake where times are equal, is late
    (static), also in a sequence (static_sequence, static_tied).
  batch:
    {number: 1, clock_us: 100000000, previous: null, previous_clock_us: null, arrivals_from: null, arrivals_to: 1,
    inputs_from: null, inputs_to: null, begins_anew: false, is_idle: false, is_rebuild: false, has_closed: false}
  settings:
    policies: []
    rulesets:
      - {name: loose, key_type: long, bake_time: 10s}
      - {name: static, key_type: long}
      - {name: static_sequence, bake_time: '0'}
  routed: |
    select
        intake as intake_cursor, intake, place, line as ruleset, line as order_group, group_key, message_id,
        cast(number as bigint) as sequence_number, cast(number as string) as sort_key, timestamp_seconds(at) as arrived_at,
        cast(null as boolean) as is_last, cast(null as bigint) as sequence_total, cast(null as string) as message_type,
        cast(null as map<string, string>) as properties, body as body, cast(null as string) as raw_record,
        cast(null as string) as rejection_outlet, cast(null as string) as rejection_reason, cast(null as string) as rejection_detail
    from values
        (1, 1, 'loose', 'loose', 'a10', 10, 0, null),
        (1, 2, 'loose', 'loose', 'a30', 30, 5, null),
        (1, 3, 'loose', 'loose', 'a20', 20, 8, null),
        (1, 4, 'loose', 'loose', 'a20', 20, 9, null),
        (1, 5, 'loose', 'loose', 'a15', 15, 14.999, null),
        (1, 6, 'loose', 'loose', 'a14', 14, 15, null),
        (1, 7, 'loose', 'loose', 'a30_other', 30, 15, null),
        (1, 8, 'loose', 'loose', 'a20', 20, 16, null),
        (1, 9, 'loose', 'loose', 'a30_third', 30, 17, null),
        (1, 10, 'loose', 'loose', 'a30', 30, 18, null),
        (1, 11, 'loose', 'loose', 'a29', 29, 18, null),
        (1, 12, 'loose', 'loose', 'a40', 40, 95, null),
        (1, 13, 'loose', 'equal_while_held', 'e1', 7, 0, null),
        (1, 14, 'loose', 'equal_while_held', 'e2', 7, 1, null),
        (1, 15, 'loose', 'equal_while_held', 'e3', 7, 50, null),
        (1, 16, 'loose', 'largest', 'z1', 1, 0, null),
        (1, 17, 'loose', 'largest', 'z2', 2, 20, null),
        (1, 18, 'loose', 'largest', 'z_max', 9223372036854775807, 50, null),
        (1, 19, 'static', 'static', 'b5', 5, 1, null),
        (1, 20, 'static', 'static', 'b7', 7, 2, null),
        (1, 21, 'static', 'static', 'b6', 6, 3, null),
        (1, 22, 'static', 'static', 'b7_other', 7, 4, null),
        (1, 23, 'static', 'static', 'b7', 7, 5, null),
        (1, 24, 'static', 'static', 'b9', 9, 6, null),
        (1, 25, 'static', 'static', 'b8', 8, 6, null),
        (1, 26, 'static', 'static', 'b11', 11, 7, null),
        (1, 27, 'static', 'static', 'b12', 12, 7, null),
        (1, 28, 'static_sequence', 'static_sequence', 'c1', 1, 0, null),
        (1, 29, 'static_sequence', 'static_sequence', 'c3', 3, 5, 'x'),
        (1, 30, 'static_sequence', 'static_sequence', 'c2', 2, 5, null),
        (1, 31, 'static_sequence', 'static_sequence', 'c3_other', 3, 5, 'y'),
        (1, 32, 'static_sequence', 'static_sequence', 'c4', 4, 5, null),
        (1, 33, 'static_sequence', 'static_tied', 'd1', 1, 5, null),
        (1, 34, 'static_sequence', 'static_tied', 'd2', 2, 5, null),
        (1, 35, 'static_sequence', 'static_tied', 'd4', 4, 5, null)
        as routed (intake, place, line, group_key, message_id, number, at, body)
  rows: |
    sequence_id,message_id,sequence_number,disposition,reason,settled_at,release_position,late_by_ms,held_ms,due_at,gap
    loose,a10,10,released,,1970-01-01 00:00:10,1,,,,
    loose,a30,30,released,,1970-01-01 00:00:15,4,,,,
    loose,a20,20,released,,1970-01-01 00:00:15,3,,,,
    loose,a20,20,bypass,duplicate,1970-01-01 00:00:09,,,,,
    loose,a15,15,released,,1970-01-01 00:00:15,2,,,,
    loose,a14,14,bypass,late,1970-01-01 00:00:15,,0,,,
    loose,a30_other,30,released,,1970-01-01 00:00:15,5,,,,
    loose,a20,20,bypass,late,1970-01-01 00:00:16,,1000,,,
    loose,a30_third,30,released,,1970-01-01 00:00:17,6,,,,
    loose,a30,30,bypass,duplicate,1970-01-01 00:00:18,,,,,
    loose,a29,29,bypass,late,1970-01-01 00:00:18,,3000,,,
    loose,a40,40,pending,baking,,,,5000,1970-01-01 00:01:45,
    loose,,,head,,,,,,,
    loose,,,state,,,,,,,
    equal_while_held,e1,7,released,,1970-01-01 00:00:10,1,,,,
    equal_while_held,e2,7,released,,1970-01-01 00:00:10,2,,,,
    equal_while_held,e3,7,released,,1970-01-01 00:00:50,3,,,,
    equal_while_held,,,head,,,,,,,
    equal_while_held,,,state,,,,,,,
    largest,z1,1,released,,1970-01-01 00:00:10,1,,,,
    largest,z2,2,released,,1970-01-01 00:00:30,2,,,,
    largest,z_max,9223372036854775807,released,,1970-01-01 00:01:00,3,,,,
    largest,,,head,,,,,,,
    largest,,,state,,,,,,,
    static,b5,5,released,,1970-01-01 00:00:01,1,,,,
    static,b7,7,released,,1970-01-01 00:00:02,2,,,,
    static,b6,6,bypass,late,1970-01-01 00:00:03,,1000,,,
    static,b7_other,7,bypass,late,1970-01-01 00:00:04,,2000,,,
    static,b7,7,bypass,duplicate,1970-01-01 00:00:05,,,,,
    static,b9,9,released,,1970-01-01 00:00:06,3,,,,
    static,b8,8,bypass,late,1970-01-01 00:00:06,,0,,,
    static,b11,11,released,,1970-01-01 00:00:07,4,,,,
    static,b12,12,released,,1970-01-01 00:00:07,5,,,,
    static,,,head,,,,,,,
    static,,,state,,,,,,,
    static_sequence,c1,1,released,,1970-01-01 00:00:00,1,,,,
    static_sequence,c3,3,released,,1970-01-01 00:00:05,2,,,,
    static_sequence,c2,2,bypass,late,1970-01-01 00:00:05,,0,,,
    static_sequence,c3_other,3,bypass,duplicate,1970-01-01 00:00:05,,,,,
    static_sequence,c4,4,released,,1970-01-01 00:00:05,3,,,,
    static_sequence,,,head,,,,,,,
    static_sequence,,,state,,,,,,,
    static_tied,d1,1,released,,1970-01-01 00:00:05,1,,,,
    static_tied,d2,2,released,,1970-01-01 00:00:05,2,,,,
    static_tied,d4,4,released,,1970-01-01 00:00:05,3,,,,
    static_tied,,,gap,,,,,,,"struct(3, 3, ""skipped"", 5000000, 5000000)"
    static_tied,,,head,,,,,,,
    static_tied,,,state,,,,,,,
    ,,,batch,,,,,,,
    ,,,current,,,,,,,

goes_on_from_its_head:
  description: >
    What the last batch carried (clock 50 s) goes on, clock at 100 s, bake_time 10 s. Below the threshold a
    number is late if it was skipped and has not come, else a duplicate; what is left of the range stays
    (middle, ends, whole, quiet, auto), below the oldest remembered all is late (old). What landed after the
    last clock counts from then (landed_late); held messages leave when they are due (held, still_held); a
    known last number closes (ending); closed sequences are taken up as their newest batch left them, only
    if something came (closed); older batches do not count (superseded); ids at the threshold tell repeats
    (loose, static).
  batch:
    {number: 4, clock_us: 100000000, previous: 3, previous_clock_us: 50000000, arrivals_from: 1, arrivals_to: 2,
    inputs_from: null, inputs_to: null, begins_anew: false, is_idle: false, is_rebuild: false, has_closed: true}
  settings:
    policies: []
    rulesets:
      - {name: bakes, bake_time: 10s}
      - {name: auto, bake_time: 10s, start: auto}
      - {name: loose, key_type: long, bake_time: 10s}
      - {name: static, key_type: long}
  this: |
    select
        {{ ledger_row({
            'ruleset': 'line', 'order_group': 'line', 'sequence_id': 'sequence_id', 'message_id': 'message_id',
            'sequence_number': 'number', 'arrived_at': 'timestamp_seconds(at)', 'effective_arrived_at': 'timestamp_seconds(at)',
            'ingest': 'cast(0 as bigint)', 'intake': 'cast(1 as bigint)', 'place': 'cast(number as bigint)', 'body': 'body',
            'head': "from_json(head, '" ~ row_type('sequence_state') ~ "')", 'gap': "from_json(gap, '" ~ row_type('skipped_range') ~ "')",
            'disposition': 'kind', 'batch_id': 'cast(batch as bigint)',
        }) }}
    from values
        ('head', 3, 'bakes', 'middle', null, null, null, null, '{"threshold": 10, "threshold_released_us": 40000000, "released_count": 6, "last_position": 6}', null),
        ('gap', 3, 'bakes', 'middle', null, null, null, null, null, '{"range_start": 3, "range_end": 6, "state": "skipped", "detected_us": 20000000, "blocking_us": 21000000}'),
        ('head', 3, 'bakes', 'ends', null, null, null, null, '{"threshold": 10, "threshold_released_us": 40000000, "released_count": 6, "last_position": 6}', null),
        ('gap', 3, 'bakes', 'ends', null, null, null, null, null, '{"range_start": 3, "range_end": 6, "state": "skipped", "detected_us": 20000000, "blocking_us": 21000000}'),
        ('head', 3, 'bakes', 'whole', null, null, null, null, '{"threshold": 10, "threshold_released_us": 40000000, "released_count": 9, "last_position": 9}', null),
        ('gap', 3, 'bakes', 'whole', null, null, null, null, null, '{"range_start": 3, "range_end": 3, "state": "skipped", "detected_us": 20000000, "blocking_us": 21000000}'),
        ('head', 3, 'bakes', 'quiet', null, null, null, null, '{"threshold": 10, "threshold_released_us": 40000000, "released_count": 6, "last_position": 6}', null),
        ('gap', 3, 'bakes', 'quiet', null, null, null, null, null, '{"range_start": 3, "range_end": 6, "state": "skipped", "detected_us": 20000000, "blocking_us": 21000000}'),
        ('head', 3, 'bakes', 'old', null, null, null, null, '{"threshold": 30, "threshold_released_us": 40000000, "released_count": 6, "last_position": 6}', null),
        ('gap', 3, 'bakes', 'old', null, null, null, null, null, '{"range_start": -9223372036854775808, "range_end": 20, "state": "forgotten", "detected_us": null, "blocking_us": null}'),
        ('gap', 3, 'bakes', 'old', null, null, null, null, null, '{"range_start": 24, "range_end": 24, "state": "skipped", "detected_us": 20000000, "blocking_us": 21000000}'),
        ('head', 3, 'bakes', 'landed_late', null, null, null, null, '{"threshold": 1, "threshold_released_us": 10000000, "released_count": 1, "last_position": 1}', null),
        ('head', 3, 'bakes', 'held', null, null, null, null, '{"threshold": 2, "threshold_released_us": 48000000, "released_count": 2, "last_position": 2}', null),
        ('pending', 3, 'bakes', 'held', 'e4', 4, 45, 'x', null, null),
        ('head', 3, 'bakes', 'still_held', null, null, null, null, '{"threshold": 2, "threshold_released_us": 48000000, "released_count": 2, "last_position": 2}', null),
        ('pending', 3, 'bakes', 'still_held', 'f4', 4, 45, null, null, null),
        ('pending', 3, 'bakes', 'still_held', 'f9', 9, 95, null, null, null),
        ('head', 3, 'bakes', 'ending', null, null, null, null, '{"threshold": 3, "threshold_released_us": 40000000, "released_count": 3, "last_position": 3, "last_number": 5, "last_us": 30000000, "last_intake": 1, "last_place": 9}', null),
        ('closed', 1, 'bakes', 'closed', null, null, null, null, '{"threshold": 2, "threshold_released_us": 20000000, "released_count": 1, "last_position": 1, "last_number": 9, "last_us": 20000000, "last_intake": 1, "last_place": 1, "closed_us": 19000000}', null),
        ('closed', 2, 'bakes', 'closed', null, null, null, null, '{"threshold": 2, "threshold_released_us": 20000000, "released_count": 2, "last_position": 2, "last_number": 2, "last_us": 20000000, "last_intake": 1, "last_place": 2, "closed_us": 20000000}', null),
        ('closed', 2, 'bakes', 'closed_and_quiet', null, null, null, null, '{"threshold": 2, "threshold_released_us": 20000000, "released_count": 2, "last_position": 2, "last_number": 2, "last_us": 20000000, "last_intake": 1, "last_place": 2, "closed_us": 20000000}', null),
        ('pending', 2, 'bakes', 'superseded', 'i9', 9, 20, null, null, null),
        ('head', 2, 'bakes', 'superseded', null, null, null, null, '{"threshold": 1, "threshold_released_us": 10000000, "released_count": 1, "last_position": 1}', null),
        ('head', 3, 'auto', 'auto', null, null, null, null, '{"threshold": 8, "threshold_released_us": 40000000, "released_count": 1, "last_position": 1}', null),
        ('gap', 3, 'auto', 'auto', null, null, null, null, null, '{"range_start": -9223372036854775808, "range_end": 4, "state": "unasked", "detected_us": 20000000, "blocking_us": 20000000}'),
        ('head', 3, 'loose', 'loose', null, null, null, null, '{"threshold": 30, "threshold_released_us": 40000000, "released_count": 5, "last_position": 5, "threshold_ids": ["k30"]}', null),
        ('head', 3, 'static', 'static', null, null, null, null, '{"threshold": 30, "threshold_released_us": 40000000, "released_count": 5, "last_position": 5, "threshold_ids": ["l30"]}', null)
        as carried (kind, batch, line, sequence_id, message_id, number, at, body, head, gap)
  routed: |
    select
        intake as intake_cursor, intake, place, line as ruleset, line as order_group, group_key, message_id,
        cast(number as bigint) as sequence_number, cast(number as string) as sort_key, timestamp_seconds(at) as arrived_at,
        coalesce(is_last, false) as is_last, cast(total as bigint) as sequence_total, cast(null as string) as message_type,
        cast(null as map<string, string>) as properties, body as body, cast(null as string) as raw_record,
        cast(null as string) as rejection_outlet, cast(null as string) as rejection_reason, cast(null as string) as rejection_detail
    from values
        (2, 1, 'bakes', 'middle', 'a4', 4, 60, null, null, null),
        (2, 2, 'bakes', 'middle', 'a7', 7, 61, null, null, null),
        (2, 3, 'bakes', 'middle', 'a4_again', 4, 62, null, null, null),
        (2, 4, 'bakes', 'middle', 'a11', 11, 63, null, null, null),
        (2, 5, 'bakes', 'ends', 'b6', 6, 60, null, null, null),
        (2, 6, 'bakes', 'ends', 'b3', 3, 61, null, null, null),
        (2, 7, 'bakes', 'whole', 'c3', 3, 60, null, null, null),
        (2, 8, 'bakes', 'old', 'o5', 5, 60, null, null, null),
        (2, 9, 'bakes', 'old', 'o5_again', 5, 61, null, null, null),
        (2, 10, 'bakes', 'old', 'o24', 24, 61, null, null, null),
        (2, 11, 'bakes', 'old', 'o25', 25, 62, null, null, null),
        (2, 12, 'bakes', 'landed_late', 'd2', 2, 30, null, null, null),
        (2, 13, 'bakes', 'landed_late', 'd3', 3, 51, null, null, null),
        (2, 15, 'bakes', 'held', 'e4_other', 4, 54, null, null, 'y'),
        (2, 16, 'bakes', 'held', 'e4_baked', 4, 55, null, null, 'y'),
        (2, 17, 'bakes', 'held', 'e3', 3, 56, null, null, null),
        (2, 20, 'bakes', 'ending', 'g6', 6, 60, null, null, null),
        (2, 21, 'bakes', 'ending', 'g5', 5, 61, true, null, null),
        (2, 22, 'bakes', 'ending', 'g4_total_9', 4, 61, null, 9, null),
        (2, 23, 'bakes', 'ending', 'g4', 4, 62, null, null, null),
        (2, 24, 'bakes', 'closed', 'h2', 2, 60, null, null, null),
        (2, 25, 'bakes', 'closed', 'h3', 3, 61, null, null, null),
        (2, 26, 'bakes', 'superseded', 'i2', 2, 95, null, null, null),
        (2, 27, 'auto', 'auto', 'j3', 3, 60, null, null, null),
        (2, 28, 'auto', 'auto', 'j9', 9, 61, null, null, null),
        (2, 29, 'loose', 'loose', 'k30', 30, 60, null, null, null),
        (2, 30, 'loose', 'loose', 'k30_other', 30, 60, null, null, null),
        (2, 31, 'loose', 'loose', 'k29', 29, 61, null, null, null),
        (2, 32, 'loose', 'loose', 'k30_other', 30, 62, null, null, null),
        (2, 33, 'loose', 'loose', 'k31', 31, 70, null, null, null),
        (2, 34, 'static', 'static', 'l30', 30, 60, null, null, null),
        (2, 35, 'static', 'static', 'l30_other', 30, 60, null, null, null),
        (2, 36, 'static', 'static', 'l31', 31, 61, null, null, null)
        as routed (intake, place, line, group_key, message_id, number, at, is_last, total, body)
  rows: |
    sequence_id,message_id,sequence_number,disposition,reason,effective_arrived_at,settled_at,release_position,late_by_ms,blocked_by,blocked_count,held_ms,due_at,gap
    middle,a4,4,bypass,late,1970-01-01 00:01:00,1970-01-01 00:01:00,,20000,,,,,
    middle,a7,7,bypass,duplicate,1970-01-01 00:01:01,1970-01-01 00:01:01,,,,,,,
    middle,a4_again,4,bypass,duplicate,1970-01-01 00:01:02,1970-01-01 00:01:02,,,,,,,
    middle,a11,11,released,,1970-01-01 00:01:03,1970-01-01 00:01:03,7,,,,,,
    middle,,,gap,,,,,,,,,,"struct(3, 3, ""skipped"", 20000000, 21000000)"
    middle,,,gap,,,,,,,,,,"struct(5, 6, ""skipped"", 20000000, 21000000)"
    middle,,,head,,,,,,,,,,
    middle,,,state,,,,,,,,,,
    ends,b6,6,bypass,late,1970-01-01 00:01:00,1970-01-01 00:01:00,,20000,,,,,
    ends,b3,3,bypass,late,1970-01-01 00:01:01,1970-01-01 00:01:01,,21000,,,,,
    ends,,,gap,,,,,,,,,,"struct(4, 5, ""skipped"", 20000000, 21000000)"
    ends,,,head,,,,,,,,,,
    ends,,,state,,,,,,,,,,
    whole,c3,3,bypass,late,1970-01-01 00:01:00,1970-01-01 00:01:00,,20000,,,,,
    whole,,,head,,,,,,,,,,
    whole,,,state,,,,,,,,,,
    quiet,,,gap,,,,,,,,,,"struct(3, 6, ""skipped"", 20000000, 21000000)"
    quiet,,,head,,,,,,,,,,
    old,o5,5,bypass,late,1970-01-01 00:01:00,1970-01-01 00:01:00,,20000,,,,,
    old,o5_again,5,bypass,late,1970-01-01 00:01:01,1970-01-01 00:01:01,,21000,,,,,
    old,o24,24,bypass,late,1970-01-01 00:01:01,1970-01-01 00:01:01,,21000,,,,,
    old,o25,25,bypass,duplicate,1970-01-01 00:01:02,1970-01-01 00:01:02,,,,,,,
    old,,,gap,,,,,,,,,,"struct(-9223372036854775808, 20, ""forgotten"", null, null)"
    old,,,head,,,,,,,,,,
    old,,,state,,,,,,,,,,
    landed_late,d2,2,released,,1970-01-01 00:00:50,1970-01-01 00:00:50,2,,,,,,
    landed_late,d3,3,released,,1970-01-01 00:00:51,1970-01-01 00:00:51,3,,,,,,
    landed_late,,,head,,,,,,,,,,
    landed_late,,,state,,,,,,,,,,
    held,e4,4,released,,1970-01-01 00:00:45,1970-01-01 00:00:55,3,,,,,,
    held,e4_other,4,bypass,conflicting_duplicate,1970-01-01 00:00:54,1970-01-01 00:00:54,,,,,,,
    held,e4_baked,4,bypass,duplicate,1970-01-01 00:00:55,1970-01-01 00:00:55,,,,,,,
    held,e3,3,bypass,late,1970-01-01 00:00:56,1970-01-01 00:00:56,,1000,,,,,
    held,,,head,,,,,,,,,,
    held,,,state,,,,,,,,,,
    still_held,f4,4,released,,1970-01-01 00:00:45,1970-01-01 00:00:55,3,,,,,,
    still_held,f9,9,pending,waiting_for_predecessor,1970-01-01 00:01:35,,,,5,1,5000,1970-01-01 00:01:45,
    still_held,,,gap,,,,,,,,,,"struct(3, 3, ""skipped"", 45000000, 48000000)"
    still_held,,,head,,,,,,,,,,
    still_held,,,state,,,,,,,,,,
    ending,g6,6,bypass,after_last,1970-01-01 00:01:00,1970-01-01 00:01:00,,,,,,,
    ending,g5,5,released,,1970-01-01 00:01:01,1970-01-01 00:01:02,5,,,,,,
    ending,g4_total_9,4,failure,last_conflict,1970-01-01 00:01:01,1970-01-01 00:01:01,,,,,,,
    ending,g4,4,released,,1970-01-01 00:01:02,1970-01-01 00:01:02,4,,,,,,
    ending,,,closed,,,,,,,,,,
    closed,h2,2,bypass,duplicate,1970-01-01 00:01:00,1970-01-01 00:01:00,,,,,,,
    closed,h3,3,bypass,after_last,1970-01-01 00:01:01,1970-01-01 00:01:01,,,,,,,
    closed,,,closed,,,,,,,,,,
    superseded,i2,2,pending,waiting_for_predecessor,1970-01-01 00:01:35,,,,1,1,5000,1970-01-01 00:01:45,
    superseded,,,head,,,,,,,,,,
    superseded,,,state,,,,,,,,,,
    auto,j3,3,bypass,late,1970-01-01 00:01:00,1970-01-01 00:01:00,,20000,,,,,
    auto,j9,9,released,,1970-01-01 00:01:01,1970-01-01 00:01:01,2,,,,,,
    auto,,,gap,,,,,,,,,,"struct(-9223372036854775808, 2, ""unasked"", 20000000, 20000000)"
    auto,,,gap,,,,,,,,,,"struct(4, 4, ""unasked"", 20000000, 20000000)"
    auto,,,head,,,,,,,,,,
    auto,,,state,,,,,,,,,,
    loose,k30,30,bypass,duplicate,1970-01-01 00:01:00,1970-01-01 00:01:00,,,,,,,
    loose,k30_other,30,released,,1970-01-01 00:01:00,1970-01-01 00:01:00,6,,,,,,
    loose,k29,29,bypass,late,1970-01-01 00:01:01,1970-01-01 00:01:01,,21000,,,,,
    loose,k30_other,30,bypass,duplicate,1970-01-01 00:01:02,1970-01-01 00:01:02,,,,,,,
    loose,k31,31,released,,1970-01-01 00:01:10,1970-01-01 00:01:20,7,,,,,,
    loose,,,head,,,,,,,,,,
    loose,,,state,,,,,,,,,,
    static,l30,30,bypass,duplicate,1970-01-01 00:01:00,1970-01-01 00:01:00,,,,,,,
    static,l30_other,30,bypass,late,1970-01-01 00:01:00,1970-01-01 00:01:00,,20000,,,,,
    static,l31,31,released,,1970-01-01 00:01:01,1970-01-01 00:01:01,6,,,,,,
    static,,,head,,,,,,,,,,
    static,,,state,,,,,,,,,,
    ,,,batch,,,,,,,,,,
    ,,,current,,,,,,,,,,

remembers_in_its_head:
  description: >
    All that a line remembers for the next run besides its messages and ranges, clock at 100 s: threshold
    and since when it stands, counts, the last number and who announced it, when it closed, latest event.
  batch:
    {number: 4, clock_us: 100000000, previous: 3, previous_clock_us: null, arrivals_from: 0, arrivals_to: 1,
    inputs_from: null, inputs_to: null, begins_anew: false, is_idle: false, is_rebuild: false, has_closed: false}
  settings:
    policies: []
    rulesets:
      - {name: bakes, bake_time: 10s}
      - {name: auto, bake_time: 10s, start: auto}
      - {name: loose, key_type: long, bake_time: 10s}
  this: |
    select
        {{ ledger_row({
            'ruleset': 'line', 'order_group': 'line', 'sequence_id': 'sequence_id', 'message_id': 'message_id',
            'sequence_number': 'number', 'arrived_at': 'timestamp_seconds(at)', 'effective_arrived_at': 'timestamp_seconds(at)',
            'ingest': 'cast(0 as bigint)', 'intake': 'cast(1 as bigint)', 'place': 'cast(number as bigint)', 'body': 'body',
            'head': "from_json(head, '" ~ row_type('sequence_state') ~ "')", 'gap': "from_json(gap, '" ~ row_type('skipped_range') ~ "')",
            'disposition': 'kind', 'batch_id': 'cast(batch as bigint)',
        }) }}
    from values
        ('head', 3, 'bakes', 'carried', null, null, null, null, '{"threshold": 4, "threshold_released_us": 15000000, "first_number": 1, "lowest_held": 6, "highest_received": 6, "received_count": 10, "released_count": 3, "last_position": 3, "duplicate_count": 4, "late_count": 1, "settled_numbers": 3, "pending_count": 1, "updated_us": 45000000, "first_us": 1000000}', null),
        ('gap', 3, 'bakes', 'carried', null, null, null, null, null, '{"range_start": 3, "range_end": 3, "state": "skipped", "detected_us": 5000000, "blocking_us": 5000000}'),
        ('pending', 3, 'bakes', 'carried', 'd6', 6, 45, null, null, null)
        as carried (kind, batch, line, sequence_id, message_id, number, at, body, head, gap)
  routed: |
    select
        intake as intake_cursor, intake, place, line as ruleset, line as order_group, group_key, message_id,
        cast(number as bigint) as sequence_number, cast(number as string) as sort_key, timestamp_seconds(at) as arrived_at,
        coalesce(is_last, false) as is_last, cast(total as bigint) as sequence_total, cast(null as string) as message_type,
        cast(null as map<string, string>) as properties, cast(null as string) as body, cast(null as string) as raw_record,
        cast(null as string) as rejection_outlet, cast(null as string) as rejection_reason, cast(null as string) as rejection_detail
    from values
        (1, 1, 'bakes', 'first', 'a1', 1, 0, null, null),
        (1, 2, 'bakes', 'first', 'a1', 1, 1, null, null),
        (1, 3, 'bakes', 'first', 'a4', 4, 5, null, null),
        (1, 4, 'bakes', 'first', 'a2', 2, 20, null, null),
        (1, 5, 'bakes', 'first', 'a9', 9, 95, null, null),
        (1, 6, 'bakes', 'first', 'a8', 8, 96, null, null),
        (1, 7, 'bakes', 'first', 'a0', 0, 97, null, null),
        (1, 8, 'bakes', 'closing', 'b1', 1, 0, null, 2),
        (1, 9, 'bakes', 'closing', 'b2', 2, 3, null, null),
        (1, 10, 'bakes', 'closing', 'b3', 3, 6, null, null),
        (1, 11, 'bakes', 'closing_late', 'c1', 1, 0, null, null),
        (1, 12, 'bakes', 'closing_late', 'c2', 2, 3, null, null),
        (1, 13, 'bakes', 'closing_late', 'c2', 2, 7, true, null),
        (1, 15, 'bakes', 'carried', 'd7', 7, 60, null, null),
        (1, 16, 'bakes', 'carried', 'd3', 3, 61, null, null),
        (1, 17, 'auto', 'auto', 'e5', 5, 0, null, null),
        (1, 18, 'auto', 'auto', 'e3', 3, 10, null, null),
        (1, 19, 'loose', 'loose', 'f7', 7, 0, null, null),
        (1, 20, 'loose', 'loose', 'f8', 8, 1, null, null),
        (1, 21, 'loose', 'loose', 'f8_other', 8, 20, null, null)
        as routed (intake, place, line, group_key, message_id, number, at, is_last, total)
  rows: |
    sequence_id,message_id,disposition,reason,settled_at,gap
    first,a1,released,,1970-01-01 00:00:00,
    first,a1,bypass,duplicate,1970-01-01 00:00:01,
    first,a4,released,,1970-01-01 00:00:15,
    first,a2,bypass,late,1970-01-01 00:00:20,
    first,a9,pending,waiting_for_predecessor,,
    first,a8,pending,waiting_for_predecessor,,
    first,a0,bypass,before_start,1970-01-01 00:01:37,
    first,,gap,,,"struct(3, 3, ""skipped"", 5000000, 5000000)"
    first,,head,,,
    first,,state,,,
    closing,b1,released,,1970-01-01 00:00:00,
    closing,b2,released,,1970-01-01 00:00:03,
    closing,b3,bypass,after_last,1970-01-01 00:00:06,
    closing,,closed,,,
    closing_late,c1,released,,1970-01-01 00:00:00,
    closing_late,c2,released,,1970-01-01 00:00:03,
    closing_late,c2,bypass,duplicate,1970-01-01 00:00:07,
    closing_late,,closed,,,
    carried,d6,released,,1970-01-01 00:00:55,
    carried,d7,released,,1970-01-01 00:01:00,
    carried,d3,bypass,late,1970-01-01 00:01:01,
    carried,,gap,,,"struct(5, 5, ""skipped"", 45000000, 45000000)"
    carried,,head,,,
    carried,,state,,,
    auto,e5,released,,1970-01-01 00:00:10,
    auto,e3,bypass,late,1970-01-01 00:00:10,
    auto,,gap,,,"struct(-9223372036854775808, 2, ""unasked"", 0, 0)"
    auto,,gap,,,"struct(4, 4, ""unasked"", 0, 0)"
    auto,,head,,,
    auto,,state,,,
    loose,f7,released,,1970-01-01 00:00:10,
    loose,f8,released,,1970-01-01 00:00:11,
    loose,f8_other,released,,1970-01-01 00:00:20,
    loose,,head,,,
    loose,,state,,,
    ,,batch,,,
    ,,current,,,
  states:
    first: {
      threshold: 4, left_threshold: 4, threshold_released_us: 15000000, threshold_ids: [], first_number: 1,
      lowest_held: 8, highest_received: 9, received_count: 7, released_count: 2, duplicate_count: 1,
      late_count: 1, settled_numbers: 3, pending_count: 2, updated_us: 97000000, last_position: 2, first_us: 0, bypassed_in_a_row: 1
    }
    closing: {
      threshold: 2, left_threshold: 2, threshold_released_us: 3000000, threshold_ids: [], first_number: 1,
      highest_received: 2, last_number: 2, last_us: 0, last_ingest: 0, last_arrived_us: 0, last_intake: 1,
      last_place: 8, received_count: 3, released_count: 2, duplicate_count: 0, late_count: 0,
      settled_numbers: 2, pending_count: 0, closed_us: 3000000, updated_us: 6000000, last_position: 2, first_us: 0, bypassed_in_a_row: 1
    }
    closing_late: {
      threshold: 2, left_threshold: 2, threshold_released_us: 3000000, threshold_ids: [], first_number: 1,
      highest_received: 2, last_number: 2, last_us: 7000000, last_ingest: 0, last_arrived_us: 7000000,
      last_intake: 1, last_place: 13, received_count: 3, released_count: 2, duplicate_count: 1,
      late_count: 0, settled_numbers: 2, pending_count: 0, closed_us: 7000000, updated_us: 7000000,
      last_position: 2, first_us: 0, bypassed_in_a_row: 1
    }
    carried: {
      threshold: 7, left_threshold: 7, threshold_released_us: 60000000, threshold_ids: [], first_number: 1,
      highest_received: 7, received_count: 12, released_count: 5, duplicate_count: 4, late_count: 2,
      settled_numbers: 6, pending_count: 0, updated_us: 61000000, last_position: 5, first_us: 1000000, bypassed_in_a_row: 1
    }
    auto: {
      threshold: 5, left_threshold: 5, threshold_released_us: 10000000, threshold_ids: [], first_number: 5,
      highest_received: 5, received_count: 2, released_count: 1, duplicate_count: 0, late_count: 1,
      settled_numbers: 1, pending_count: 0, updated_us: 10000000, last_position: 1, first_us: 0, bypassed_in_a_row: 1
    }
    loose: {
      threshold: 8, left_threshold: 8, threshold_released_us: 11000000, threshold_ids: ["f8", "f8_other"],
      first_number: 7, highest_received: 8, received_count: 3, released_count: 3, duplicate_count: 0,
      late_count: 0, settled_numbers: 3, pending_count: 0, updated_us: 20000000, last_position: 3, first_us: 0, bypassed_in_a_row: 0
    }

rebuilds_with_the_clocks_of_then:
  description: >
    --full-refresh: every message counts as it did when it was taken in, not before the clock of the run
    before that one; the rows of older batches stay, nothing else does.
  batch:
    {number: 3, clock_us: 200000000, previous: null, previous_clock_us: 100000000, arrivals_from: 2, arrivals_to: 3,
    inputs_from: null, inputs_to: null, begins_anew: false, is_idle: false, is_rebuild: true, has_closed: false}
  settings:
    policies: []
    rulesets: [{name: waits}]
  this: |
    select
        {{ ledger_row({
            'sequence_id': 'sequence_id', 'message_id': 'sequence_id', 'disposition': 'kind', 'batch_id': 'cast(number as bigint)',
            'batch': "named_struct('number', cast(if(kind = 'current', 2, number) as bigint), 'clock', timestamp_seconds(clock), 'last_clock', timestamp_seconds(clock),"
                ~ " 'previous_clock', timestamp_seconds(previous_clock), 'arrivals_from', cast(arrivals_from as bigint),"
                ~ " 'arrivals_to', cast(arrivals_to as bigint), 'inputs_from', cast(null as bigint), 'inputs_to', cast(null as bigint),"
                ~ " 'begins_anew', false,"
                ~ " 'order_groups', '{}', 'arrivals_by', 'landing', 'arrivals_version', cast(null as bigint), 'arrivals_proof', cast(null as string))",
        }) }}
    from values
        ('batch', 1, 50, null, null, 1, null),
        ('batch', 2, 100, 50, 1, 2, null),
        ('current', 0, 100, 50, 1, 2, null),
        ('released', 1, null, null, null, null, 'what was decided before')
        as ledger (kind, number, clock, previous_clock, arrivals_from, arrivals_to, sequence_id)
  routed: |
    select
        intake as intake_cursor, intake, place, line as ruleset, line as order_group, group_key, message_id,
        cast(number as bigint) as sequence_number, cast(number as string) as sort_key, timestamp_seconds(at) as arrived_at,
        cast(null as boolean) as is_last, cast(null as bigint) as sequence_total, cast(null as string) as message_type,
        cast(null as map<string, string>) as properties, cast(null as string) as body, cast(null as string) as raw_record,
        cast(null as string) as rejection_outlet, cast(null as string) as rejection_reason, cast(null as string) as rejection_detail
    from values
        (1, 1, 'waits', 'clamped', 'intake_1', 1, 30),
        (2, 2, 'waits', 'clamped', 'intake_2', 2, 30),
        (3, 3, 'waits', 'clamped', 'intake_3', 3, 30),
        (2, 4, 'waits', 'clamped', 'intake_2_in_time', 5, 60)
        as routed (intake, place, line, group_key, message_id, number, at)
  rows: |
    sequence_id,message_id,disposition,effective_arrived_at,settled_at,release_position
    clamped,intake_1,released,1970-01-01 00:00:30,1970-01-01 00:00:30,1
    clamped,intake_2,released,1970-01-01 00:00:50,1970-01-01 00:00:50,2
    clamped,intake_3,released,1970-01-01 00:01:40,1970-01-01 00:01:40,3
    clamped,intake_2_in_time,pending,1970-01-01 00:01:00,,
    clamped,,head,,,
    clamped,,state,,,
    ,,batch,,,
    ,,batch,,,
    ,,batch,,,
    ,,current,,,
