unit_tests:
  - name: int_resequencer__windows__end_where_the_buffer_does
    model: int_resequencer__windows
    config: &only_here {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The window covers session_size numbers from the next expected one. Room is the part of it above the highest received number, and is 0
      if a producer overshot. The window stops at the last number, at the largest bigint on the grid of step, and at half the range of a
      wrapping counter. Descending sequences are mirrored. Room is a message count for other key types, and for start: auto before the first
      release. Without session_size both are null. States of older batches are ignored.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: plain, session_size: 10}
          - {name: tens, start: 10, step: 10, session_size: 5}
          - {name: down, order: descending, start: 100, session_size: 10}
          - {name: wraps, start: 0, wrap_at: 16, session_size: 100}
          - {name: auto, start: auto, bake_time: 1s, session_size: 10}
          - {name: keys, key_type: long, bake_time: 1s, session_size: 3}
          - {name: unlimited}
          - {name: unlimited_wraps, start: 0, wrap_at: 16}
    given:
      - input: ref('resequencer__ledger')
        format: sql
        rows: |
          select
              'head' as disposition, batch as batch_group, line as order_group, sequence_id, 1 as epoch,
              named_struct(
                  'left_threshold', cast(left_threshold as bigint), 'highest_received', cast(highest as bigint), 'last_number', cast(last as bigint),
                  'pending_count', cast(pending as bigint), 'updated_us', 0
              ) as head,
              cast(null as struct<number: bigint>) as batch
          from values
              (2, 'plain', 'nothing_counts_yet', null, null, null, 0),
              (2, 'plain', 'ahead', 4, 7, null, 2),
              (2, 'plain', 'all_came', 7, 7, null, 0),
              (2, 'plain', 'went_too_far', 4, 40, null, 20),
              (2, 'plain', 'last_known', 4, 6, 9, 1),
              (2, 'plain', 'at_the_top', 9223372036854775807, 9223372036854775807, null, 0),
              (2, 'plain', 'near_the_top', 9223372036854775803, 9223372036854775803, null, 0),
              (1, 'plain', 'of_an_older_batch', 4, 7, null, 2),
              (2, 'tens', 'tens', 20, 40, null, 1),
              (2, 'tens', 'tens_near_the_top', 9223372036854775780, 9223372036854775780, null, 0),
              (2, 'down', 'down', -99, -96, null, 2),
              (2, 'wraps', 'wraps', 20, 20, null, 0),
              (2, 'auto', 'before_the_first_release', null, 9, null, 3),
              (2, 'auto', 'after_it', 9, 12, null, 2),
              (2, 'keys', 'keys', 4, 7, null, 1),
              (2, 'keys', 'too_many_keys', 4, 7, null, 5),
              (2, 'unlimited', 'unlimited', 4, 7, null, 2),
              (2, 'unlimited_wraps', 'unlimited_wraps', 4, 7, null, 2)
              as newest_states (batch, line, sequence_id, left_threshold, highest, last, pending)
          union all
          select 'current', 0, null, null, null, null, named_struct('number', cast(2 as bigint))
    expect:
      format: csv
      rows: |
        sequence_id,next_expected,window_end,room,buffered
        nothing_counts_yet,1,10,10,0
        ahead,5,14,7,2
        all_came,8,17,10,0
        went_too_far,5,14,0,20
        last_known,5,9,3,1
        at_the_top,,9223372036854775807,0,0
        near_the_top,9223372036854775804,9223372036854775807,4,0
        tens,30,70,3,1
        tens_near_the_top,9223372036854775790,9223372036854775800,2,0
        down,-98,-89,7,2
        wraps,21,28,8,0
        before_the_first_release,,,7,3
        after_it,10,19,7,2
        keys,,,2,1
        too_many_keys,,,0,5
        unlimited,5,,,2
        unlimited_wraps,5,,,2

  - name: resequencer__flow_control__shares_the_room
    model: resequencer__flow_control
    config: *only_here
    description: >
      The producers of held messages, and of messages that left in the newest batch, share a sequence's room. An unknown producer gets a
      share too, or all of the room if none is known. missing ends at the window's end or the highest received number, and is not mirrored.
      The drain rate is the released messages, without stand-ins, divided by the time between the clocks.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: up, session_size: 10}, {name: down, order: descending, start: 100, session_size: 10}]
        resequencer__producer: upper(properties['from'])
    given:
      - input: ref('int_resequencer__windows')
        format: sql
        rows: |
          select
              ruleset, sequence_id, cast(1 as bigint) as epoch, ruleset = 'down' as is_descending, next_expected, window_end, highest_received,
              cast(buffer_size as bigint) as buffer_size, buffered, cast(room as bigint) as room, 7000000 as updated_us
          from values
              ('up', 'shared', 5, 14, 7, 10, 2, 7),
              ('up', 'alone', 5, 14, 40, 10, 2, 0),
              ('up', 'unlimited', 5, null, 40, null, 2, null),
              ('down', 'down', -98, -89, -96, 10, 2, 7)
              as windows (ruleset, sequence_id, next_expected, window_end, highest_received, buffer_size, buffered, room)
      - input: ref('int_resequencer__open_ranges')
        format: sql
        rows: |
          select ruleset, sequence_id, cast(1 as bigint) as epoch, cast(range_start as bigint) as range_start, cast(range_end as bigint) as range_end
          from values
              ('up', 'shared', 8, 900),
              ('up', 'shared', 5, 6),
              ('up', 'alone', 10, 20),
              ('up', 'alone', 30, 39),
              ('up', 'alone', 5, 8),
              ('up', 'unlimited', 5, 39),
              ('down', 'down', -98, -97)
              as ranges (ruleset, sequence_id, range_start, range_end)
      - input: ref('resequencer__ledger')
        format: sql
        rows: |
          select
              disposition, case when line = 'down' then 'down' else 'up' end as order_group, line as sequence_id, 1 as epoch, 2 as batch_group, batch_id,
              map('from', sender) as properties, is_stand_in, cast(null as struct<number: bigint, clock: timestamp, previous_clock: timestamp>) as batch
          from values
              ('shared', 'pending', 2, 'b', false),
              ('shared', 'pending', 2, 'B', false),
              ('shared', 'pending', 2, null, false),
              ('shared', 'released', 2, 'a', false),
              ('shared', 'released', 2, 'a', false),
              ('shared', 'released', 2, 'a', true),
              ('shared', 'released', 1, 'of_an_older_batch', false),
              ('shared', 'released', 1, 'of_an_older_batch', false),
              ('alone', 'released', 2, 'stand-in', true),
              ('down', 'bypass', 2, 'd', false)
              as messages (line, disposition, batch_id, sender, is_stand_in)
          union all
          select 'current', null, null, null, 0, 0, null, null, named_struct('number', cast(2 as bigint), 'clock', timestamp_seconds(100), 'previous_clock', timestamp_seconds(96))
    expect:
      format: sql
      rows: |
        select
            case when sequence_id = 'down' then 'down' else 'up' end as ruleset,
            sequence_id, producer, next_expected, missing, buffer_size, buffered, credits, window_end, occupancy, drain_per_second,
            timestamp_seconds(7) as updated_at, 1 as epoch
        from values
            ('shared', 'A', 5, array(named_struct('range_start', 5, 'range_end', 6)), 10, 2, 3, 14, 0.2D, 0.5D),
            ('shared', 'B', 5, array(named_struct('range_start', 5, 'range_end', 6)), 10, 2, 2, 14, 0.2D, 0.5D),
            ('shared', null, 5, array(named_struct('range_start', 5, 'range_end', 6)), 10, 2, 2, 14, 0.2D, 0.5D),
            ('alone', null, 5, array(named_struct('range_start', 5, 'range_end', 8), named_struct('range_start', 10, 'range_end', 14)), 10, 2, 0, 14, 0.2D, 0D),
            ('unlimited', null, 5, array(named_struct('range_start', 5, 'range_end', 39)), null, 2, null, null, null, 0D),
            ('down', 'D', 97, array(named_struct('range_start', 96, 'range_end', 97)), 10, 2, 7, 88, 0.2D, 0D)
            as expected (sequence_id, producer, next_expected, missing, buffer_size, buffered, credits, window_end, occupancy, drain_per_second)

  - name: int_resequencer__resend_requests__are_asked_and_settled
    model: int_resequencer__resend_requests
    config: *only_here
    description: >
      The settings are chunks of 10, two attempts, waits of 10 s and 30 s, and at most 4 requests per sequence. The clock is at 100 s.
      Missing numbers are requested by chunk (gap), within the window (narrow), nearest first (huge), and only if no request covers them
      (partly_filled, other_chunks). A request is repeated when it is due (due) and later given up (exhausted). It is then neither repeated
      nor counted (given_up, full). It is sent once a delivery of its newest attempt is reported (reported, but not reported_before or
      failed). Settled requests go to the run's own partition, as answered (came, came_and_closed) or given up (skipped, forgotten, gone,
      came_after_all). Descending sequences are mirrored (down).
    overrides:
      macros:
        plan_resend_run: {number: 7, has_table: true, seen: 4, newest: 5, clock_us: 100000000}
        resend_outcomes_relation: >
          select message_id, outcome, timestamp_seconds(at) as at from values
          ('reported', 'delivered', 95), ('reported_before', 'delivered', 75), ('failed', 'failed', 95), ('unknown', 'delivered', 95)
          as outcomes (message_id, outcome, at)
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: up}, {name: down, order: descending, start: 100}]
        resequencer__resend: {chunk: 10, attempts: 2, wait: 10s, factor: 3, most: 4}
    given:
      - input: this
        format: sql
        rows: |
          select
              request_id, case when request_id = 'down' then 'down' else 'up' end as ruleset, coalesce(sequence_id, request_id) as sequence_id, cast(1 as bigint) as epoch,
              cast(range_start as bigint) as range_start, cast(range_end as bigint) as range_end, request_id = 'down' as is_descending,
              cast(attempt as bigint) as attempt, status, 60000000 as requested_us, 80000000 as attempted_us,
              cast(next_s * 1000000 as bigint) as next_attempt_us, cast(null as bigint) as sent_us,
              cast(settled_s * 1000000 as bigint) as settled_us, cast(null as bigint) as run_number, cast(null as bigint) as ledger_batch,
              disposition, cast(0 as bigint) as run_group
          from values
              ('r1', 'partly_filled', 11, 20, 1, 'requested', 200, null, 'open'),
              ('r2', 'other_chunks', 3, 25, 1, 'sent', 200, null, 'open'),
              ('due', null, 5, 6, 1, 'sent', 100, null, 'open'),
              ('exhausted', null, 5, 6, 2, 'requested', 90, null, 'open'),
              ('given_up', null, 5, 6, 2, 'given_up', null, 90, 'open'),
              ('f1', 'full', 1, 1, 2, 'given_up', null, 90, 'open'),
              ('f2', 'full', 3, 3, 1, 'requested', 200, null, 'open'),
              ('f3', 'full', 5, 5, 1, 'requested', 200, null, 'open'),
              ('reported', null, 5, 6, 1, 'requested', 200, null, 'open'),
              ('reported_before', null, 5, 6, 1, 'requested', 200, null, 'open'),
              ('failed', null, 5, 6, 1, 'requested', 200, null, 'open'),
              ('came', null, 5, 6, 2, 'sent', 90, null, 'open'),
              ('came_and_closed', null, 5, 6, 1, 'requested', 200, null, 'open'),
              ('skipped', null, 5, 6, 1, 'requested', 200, null, 'open'),
              ('forgotten', null, 5, 6, 1, 'requested', 200, null, 'open'),
              ('gone', null, 5, 6, 1, 'requested', 90, null, 'open'),
              ('came_after_all', null, 5, 6, 2, 'given_up', null, 90, 'open'),
              ('down', null, -96, -95, 1, 'requested', 90, null, 'open'),
              ('settled_before', null, 5, 6, 1, 'requested', 90, null, 'settled')
              as requests (request_id, sequence_id, range_start, range_end, attempt, status, next_s, settled_s, disposition)
      - input: ref('int_resequencer__windows')
        format: sql
        rows: |
          select ruleset, sequence_id, cast(1 as bigint) as epoch, window_end
          from values
              ('up', 'gap', null), ('up', 'narrow', 12), ('up', 'huge', null), ('up', 'partly_filled', null), ('up', 'other_chunks', null),
              ('up', 'due', null), ('up', 'exhausted', null), ('up', 'given_up', null), ('up', 'full', null), ('up', 'reported', null),
              ('up', 'reported_before', null), ('up', 'failed', null), ('up', 'came', null), ('up', 'skipped', null), ('up', 'forgotten', null),
              ('up', 'came_after_all', null), ('down', 'down', null)
              as windows (ruleset, sequence_id, window_end)
      - input: ref('resequencer__ledger')
        format: sql
        rows: |
          select
              case when sequence_id = 'came_and_closed' and disposition = 'head' then 'closed' else disposition end as disposition,
              5 as batch_group, case when sequence_id = 'down' then 'down' else 'up' end as order_group, sequence_id, 1 as epoch, 5 as batch_id,
              case when disposition = 'pending' then cast(number as bigint) end as sequence_number, timestamp_seconds(50) as effective_arrived_at, cast(null as string) as reason,
              false as is_ready, cast(null as timestamp) as baking_since,
              case when disposition = 'head' then named_struct(
                  'threshold', cast(number as bigint), 'left_threshold', cast(number as bigint), 'threshold_released_us', 0,
                  'last_number', cast(null as bigint), 'last_us', cast(null as bigint), 'highest_received', cast(number as bigint),
                  'begins_at', cast(null as bigint), 'given_up_to', cast(null as bigint)
              ) end as head,
              case when disposition = 'gap' then named_struct(
                  'range_start', cast(number as bigint), 'range_end', cast(6 as bigint), 'state', case when number < 0 then 'forgotten' else 'skipped' end,
                  'detected_us', cast(0 as bigint), 'blocking_us', cast(0 as bigint)
              ) end as gap
          from values
              ('gap', 'head', 4), ('gap', 'pending', 28),
              ('narrow', 'head', 4), ('narrow', 'pending', 28),
              ('huge', 'head', 4), ('huge', 'pending', 1000000000000000000),
              ('partly_filled', 'head', 4), ('partly_filled', 'pending', 13), ('partly_filled', 'pending', 28),
              ('other_chunks', 'head', 0), ('other_chunks', 'pending', 32),
              ('due', 'head', 4), ('due', 'pending', 7),
              ('exhausted', 'head', 4), ('exhausted', 'pending', 7),
              ('given_up', 'head', 4), ('given_up', 'pending', 7),
              ('full', 'head', 0), ('full', 'pending', 2), ('full', 'pending', 4), ('full', 'pending', 6), ('full', 'pending', 8), ('full', 'pending', 10),
              ('reported', 'head', 4), ('reported', 'pending', 7),
              ('reported_before', 'head', 4), ('reported_before', 'pending', 7),
              ('failed', 'head', 4), ('failed', 'pending', 7),
              ('came', 'head', 9), ('came_and_closed', 'head', 9), ('came_after_all', 'head', 9),
              ('skipped', 'head', 9), ('skipped', 'gap', 6),
              ('forgotten', 'head', 9), ('forgotten', 'gap', -9223372036854775808),
              ('down', 'head', -97), ('down', 'pending', 93)
              as lines (sequence_id, disposition, number)
    expect:
      format: csv
      rows: |
        sequence_id,range_start,range_end,attempt,status,next_attempt_us,sent_us,settled_us,disposition,run_group
        gap,5,10,1,requested,110000000,,,open,0
        gap,11,20,1,requested,110000000,,,open,0
        gap,21,27,1,requested,110000000,,,open,0
        narrow,5,10,1,requested,110000000,,,open,0
        narrow,11,12,1,requested,110000000,,,open,0
        huge,5,10,1,requested,110000000,,,open,0
        huge,11,20,1,requested,110000000,,,open,0
        huge,21,30,1,requested,110000000,,,open,0
        huge,31,40,1,requested,110000000,,,open,0
        partly_filled,5,10,1,requested,110000000,,,open,0
        partly_filled,11,20,1,requested,200000000,,,open,0
        partly_filled,21,27,1,requested,110000000,,,open,0
        other_chunks,1,2,1,requested,110000000,,,open,0
        other_chunks,3,25,1,sent,200000000,,,open,0
        other_chunks,26,30,1,requested,110000000,,,open,0
        other_chunks,31,31,1,requested,110000000,,,open,0
        due,5,6,2,requested,130000000,,,open,0
        exhausted,5,6,2,given_up,,,100000000,open,0
        given_up,5,6,2,given_up,,,90000000,open,0
        full,1,1,2,given_up,,,90000000,open,0
        full,3,3,1,requested,200000000,,,open,0
        full,5,5,1,requested,200000000,,,open,0
        full,7,7,1,requested,110000000,,,open,0
        reported,5,6,1,sent,200000000,95000000,,open,0
        reported_before,5,6,1,requested,200000000,,,open,0
        failed,5,6,1,requested,200000000,,,open,0
        came,5,6,2,answered,,,100000000,settled,7
        came_and_closed,5,6,1,answered,,,100000000,settled,7
        skipped,5,6,1,given_up,,,100000000,settled,7
        forgotten,5,6,1,given_up,,,100000000,settled,7
        gone,5,6,1,given_up,,,100000000,settled,7
        came_after_all,5,6,2,given_up,,,90000000,settled,7
        down,-96,-95,2,requested,130000000,,,open,0
        ,,,,,,,100000000,open,0

  - name: int_resequencer__resend_requests__ask_for_nothing_else
    model: int_resequencer__resend_requests
    config: *only_here
    description: >
      Answering one request while another gap is open must not create extra requests. Released numbers are not requested (from_502: 1 to 502
      without 2 and 501, then 2). Numbers beyond the other gap are not requested (of_ten: 1, 2, 4, 5, then 3 and 8 with a buffer of 10; in
      between, the gap was already requested). Nothing is requested if the last missing number is below the request (below). The part of a
      gap that continues beyond a request is still requested (behind).
    overrides:
      macros:
        plan_resend_run: {number: 7, has_table: true, seen: 4, newest: 5, clock_us: 100000000}
        resend_outcomes_relation: select cast(null as string) as message_id, cast(null as string) as outcome, cast(null as timestamp) as at where false
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: up}]
        resequencer__resend: {}
    given:
      - input: this
        format: sql
        rows: |
          select
              request_id, 'up' as ruleset, sequence_id, cast(1 as bigint) as epoch,
              cast(range_start as bigint) as range_start, cast(range_end as bigint) as range_end, false as is_descending,
              cast(1 as bigint) as attempt, 'requested' as status, 60000000 as requested_us, 60000000 as attempted_us,
              200000000 as next_attempt_us, cast(null as bigint) as sent_us, cast(null as bigint) as settled_us,
              cast(null as bigint) as run_number, cast(null as bigint) as ledger_batch, 'open' as disposition, cast(0 as bigint) as run_group
          from values
              ('a', 'from_502', 2, 2), ('b', 'from_502', 501, 501),
              ('c', 'of_ten', 3, 3),
              ('d', 'between', 3, 3), ('e', 'between', 6, 7),
              ('f', 'below', 1, 1), ('g', 'below', 8, 9),
              ('h', 'behind', 3, 5)
              as requests (request_id, sequence_id, range_start, range_end)
      - input: ref('int_resequencer__windows')
        format: sql
        rows: |
          select 'up' as ruleset, sequence_id, cast(1 as bigint) as epoch, window_end
          from values ('from_502', null), ('of_ten', 15), ('between', 15), ('below', 10), ('behind', null)
              as windows (sequence_id, window_end)
      - input: ref('resequencer__ledger')
        format: sql
        rows: |
          select
              disposition, 5 as batch_group, 'up' as order_group, sequence_id, 1 as epoch, 5 as batch_id,
              case when disposition = 'pending' then cast(number as bigint) end as sequence_number, timestamp_seconds(50) as effective_arrived_at, cast(null as string) as reason,
              false as is_ready, cast(null as timestamp) as baking_since,
              case when disposition = 'head' then named_struct(
                  'threshold', cast(number as bigint), 'left_threshold', cast(number as bigint), 'threshold_released_us', 0,
                  'last_number', cast(null as bigint), 'last_us', cast(null as bigint), 'highest_received', cast(number as bigint),
                  'begins_at', cast(null as bigint), 'given_up_to', cast(null as bigint)
              ) end as head,
              cast(null as struct<range_start: bigint, range_end: bigint, state: string, detected_us: bigint, blocking_us: bigint>) as gap
          from values
              ('from_502', 'head', 500), ('from_502', 'pending', 502),
              ('of_ten', 'head', 5), ('of_ten', 'pending', 8),
              ('between', 'head', 5), ('between', 'pending', 8),
              ('below', 'head', 0), ('below', 'pending', 2), ('below', 'pending', 8), ('below', 'pending', 9), ('below', 'pending', 3),
              ('below', 'pending', 4), ('below', 'pending', 5), ('below', 'pending', 6), ('below', 'pending', 7),
              ('behind', 'head', 3), ('behind', 'pending', 12)
              as lines (sequence_id, disposition, number)
    expect:
      format: csv
      rows: |
        sequence_id,range_start,range_end,status,disposition
        from_502,2,2,answered,settled
        from_502,501,501,requested,open
        of_ten,3,3,answered,settled
        of_ten,6,7,requested,open
        between,3,3,answered,settled
        between,6,7,requested,open
        below,1,1,requested,open
        below,8,9,answered,settled
        behind,3,5,requested,open
        behind,6,11,requested,open
        ,,,,open
