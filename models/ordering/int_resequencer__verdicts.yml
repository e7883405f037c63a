version: 2

models:
  - name: int_resequencer__verdicts
    description: >
      One row is one entry, and what becomes of it: the verdict of a message, and the one place where its reason is chosen.
      The first condition that applies decides, in the order of docs/semantics.md. All steps behind it share one copy of these rows (a fence),
      divided by sequence. Facts about numbers that were passed over are added here as well, since they depend on verdicts.
    columns:
      - name: was_gap_filled
        description: Whether it is the first message of a number that an operator has filled.
      - name: verdict
        description: released, bypass, failure, nohit or pending. Null for entries that are no messages.
      - name: reason
        description: "Why (Reasons in docs/semantics.md). Null for what is released as usual, and for nohit."
      - name: is_released
        description: Whether it leaves in this run.
      - name: is_unpassed_fill
        description: "Whether it is a number that was filled, and that stands in line still."
      - name: settles
        description: 1 if its number counts as settled by it (released, given up, or late for the first time), else 0.
      - name: came_after_all
        description: Its position, if that number was skipped or filled and has arrived after all. Null otherwise.
      - name: filled_range
        description: The position that an operator or a sender filled, as a range (filled, skipped). Null for messages, and if its number has come all the same.
      - name: gap_below
        description: >
          The numbers missing just below it, as positions, with when that showed (detected_us) and when what is below them was ready (blocking_us).
          state is unasked below the first release of start auto. Null if none is missing, or if it is no new number.

unit_tests:
  - name: int_resequencer__verdicts__each_reason
    model: int_resequencer__verdicts
    description: >
      Each reason once. A row is what is known of one message of number 7; the facts that hold are listed, the clock is 100, it arrived at 50.
      waiting_for_predecessor and suspended are given later, once it is known how the sequence stands.
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__held_messages_expired')
        format: sql
        rows: |
          select
              name as sequence_id, case when array_contains(facts, 'state') then 'state' else 'message' end as kind,
              case when array_contains(facts, 'session') then 'sessions' when array_contains(facts, 'sorted') then 'sorted' else 'contiguous' end as algorithm,
              1L as sequence_hash, 'g' as order_group, 1L as epoch, not array_contains(facts, 'beside') as is_orderable, true as writes_state, true as is_new,
              7L as position, 7L as sequence_number, cast(null as string) as key_value, 1L as start_position,
              named_struct('us', case when array_contains(facts, 'after_clock') then 101 else 50 end) as arrival_moment,
              case when array_contains(facts, 'rejected') then 'failure' when array_contains(facts, 'nohit') then 'nohit' end as rejection_outlet,
              rejected_as,
              named_struct('body', 'b', 'rejection_reason', case when array_contains(facts, 'rejected') then 'invalid_key' end) as message,
              named_struct('ready_moment', case when array_contains(facts, 'carried') then named_struct('us', 40) end, 'was_met', false, 'filled_by', cast(null as string), 'link', named_struct('reason', cast(null as string), 'settles', cast(null as bigint))) as extras,
              cast(null as bigint) as skipped, cast(threshold as bigint) as threshold,
              named_struct('position', 9L, 'known_at', named_struct('us', case when array_contains(facts, 'last_first') then 55 else 70 end)) as last,
              not array_contains(facts, 'beside') as is_eligible, array_contains(facts, 'in_line') as is_accepted, 50L as gap_seen_us,
              named_struct('us', 60) as ready_moment, named_struct('us', 60) as release_moment, 60L as release_us, false as holds_whole, 5L as release_position,
              0L as stand_ins, cast(null as {% raw %}{{ row_type('suspension') }}{% endraw %}) as suspension, cast(null as bigint) as session_end_us, array_contains(facts, 'ready') as is_ready,
              case when array_contains(facts, 'completed') then 'completion' when array_contains(facts, 'expired') then 'expiration' end as ended_by,
              cast(null as bigint) as ended_us, overflow, array_contains(facts, 'first') as is_first_copy, array_contains(facts, 'first') as is_first_real_copy,
              array_contains(facts, 'late') as is_late,
              case when array_contains(facts, 'skipped') then named_struct('range_end', 8L, 'state', 'skipped') end as enclosing_range,
              case
                  when array_contains(facts, 'filled') then named_struct('position', 7L, 'kind', 'fill', 'body_hash', cast(null as bigint))
                  when array_contains(facts, 'other_body') then named_struct('position', 7L, 'kind', 'message', 'body_hash', xxhash64('other'))
                  when array_contains(facts, 'same_body') then named_struct('position', 7L, 'kind', 'message', 'body_hash', xxhash64('b'))
              end as previous_accepted,
              case when array_contains(facts, 'left_before') then named_struct('us', 45) end as previous_ready_moment,
              array_contains(facts, 'given_up') as is_given_up, 0L as given_up_before, 0L as unused_places, array_contains(facts, 'ended_before') as comes_after_end,
              array_contains(facts, 'released') as is_released, array_contains(facts, 'is_queued') as is_queued,
              case when array_contains(facts, 'awaits') then 'awaiting_acknowledgement' end as delivery_block_reason,
              cast(null as bigint) as delivery_blocked_by, array_contains(facts, 'claimed') as is_claimed, array_contains(facts, 'overtaken') as is_overtaken, named_struct('us', 60) as claimed_at,
              cast(null as bigint) as received_below,
              case when array_contains(facts, 'replaced') then named_struct('us', 70L) end as replaced_at, 50L as baking_since_us, cast(null as bigint) as left_up_to, cast(null as {% raw %}{{ row_type('skipped_range') }}{% endraw %}) as tail
          from values
              ('released', array('first', 'in_line', 'is_queued', 'ready', 'released'), null, null, 6),
              ('released_overflow', array('first', 'in_line', 'is_queued', 'ready', 'released'), null, 'release', 6),
              ('after_clock', array('after_clock', 'beside', 'rejected'), null, null, null),
              ('rejected', array('beside', 'rejected'), null, null, null),
              ('nohit', array('beside', 'nohit'), null, null, null),
              ('awaiting', array('first', 'in_line', 'is_queued', 'ready', 'awaits'), null, null, 6),
              ('session_open', array('session', 'first', 'in_line', 'is_queued'), null, null, null),
              ('baking', array('first', 'in_line', 'is_queued'), null, null, 6),
              ('before_start', array(), 'before_start', null, null),
              ('last_conflict', array(), 'last_conflict', null, null),
              ('after_last', array(), 'after_last', null, null),
              ('expired', array('first', 'in_line', 'is_queued', 'given_up', 'expired'), null, null, 6),
              ('completed', array('first', 'in_line', 'is_queued', 'given_up', 'completed'), null, null, 6),
              ('ended_before', array('first', 'in_line', 'is_queued', 'ended_before', 'expired'), null, null, 6),
              ('overflow', array('first', 'in_line'), null, 'bypass', 6),
              ('claimed', array('sorted', 'first', 'in_line', 'claimed'), null, null, null),
              ('overtaken', array('first', 'in_line', 'overtaken'), null, null, 6),
              ('claimed_once_overtaken', array('sorted', 'first', 'in_line', 'claimed', 'overtaken', 'last_first'), null, null, null),
              ('late', array('first', 'late'), null, null, 6),
              ('late_repeat', array('late', 'same_body', 'left_before'), null, null, null),
              ('late_sorted', array('sorted', 'late'), null, null, null),
              ('below_threshold_sorted', array('sorted', 'first'), null, null, 8),
              ('skipped', array('first', 'skipped'), null, null, 9),
              ('filled', array('first', 'filled'), null, null, null),
              ('conflicting', array('other_body'), null, null, null),
              ('conflicting_left', array('other_body', 'left_before'), null, null, null),
              ('repeat', array('same_body'), null, null, null),
              ('released_earlier', array('first'), null, null, 9),
              ('state', array('state'), null, null, null)
              as entries (name, facts, rejected_as, overflow, threshold)
    expect:
      format: csv
      rows: |
        sequence_id,verdict,reason,is_released,settles,came_after_all
        released,released,,true,1,
        released_overflow,released,overflow,true,1,
        after_clock,pending,after_clock,false,0,
        rejected,failure,invalid_key,false,0,
        nohit,nohit,,false,0,
        awaiting,pending,awaiting_acknowledgement,false,0,
        session_open,pending,session_open,false,0,
        baking,pending,baking,false,0,
        before_start,bypass,before_start,false,0,
        last_conflict,failure,last_conflict,false,0,
        after_last,bypass,after_last,false,0,
        expired,failure,expired,false,1,
        completed,bypass,after_last,false,1,
        ended_before,bypass,after_last,false,0,
        overflow,bypass,overflow,false,0,
        claimed,bypass,claimed,false,0,
        overtaken,bypass,after_last,false,0,
        claimed_once_overtaken,bypass,after_last,false,0,
        late,bypass,late,false,1,
        late_repeat,bypass,duplicate,false,0,
        late_sorted,bypass,late,false,0,
        below_threshold_sorted,bypass,late,false,0,
        skipped,bypass,late,false,1,7
        filled,bypass,late,false,1,7
        conflicting,bypass,conflicting_duplicate,false,0,
        conflicting_left,bypass,duplicate,false,0,
        repeat,bypass,duplicate,false,0,
        released_earlier,bypass,duplicate,false,0,
        state,,,false,0,

  - name: int_resequencer__verdicts__gaps
    model: int_resequencer__verdicts
    description: >
      What is missing below number 7, which was reached at 50. From the highest number below it that arrived on (received), else from the threshold on,
      else from the start on; with start auto all below the first release is unasked. A repeat shows nothing, and neither does the next number.
      fill: a number that an operator has filled is a range itself, unless it has come all the same.
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__held_messages_expired')
        format: sql
        rows: |
          select
              name as sequence_id, case when name like 'fill%' then 'fill' else 'message' end as kind, 'contiguous' as algorithm, 1L as sequence_hash, 'g' as order_group, 1L as epoch, true as is_orderable, true as writes_state,
              true as is_new, 7L as position, 7L as sequence_number, cast(null as string) as key_value, cast(start as bigint) as start_position,
              named_struct('us', 50) as arrival_moment, cast(null as string) as rejection_outlet, cast(null as string) as rejected_as,
              named_struct('body', 'b', 'rejection_reason', cast(null as string)) as message, named_struct('ready_moment', cast(null as bigint), 'was_met', name = 'fill_met', 'filled_by', case name when 'fill_skip' then 'skip' else 'gap_fill' end, 'link', named_struct('reason', cast(null as string), 'settles', cast(null as bigint))) as extras,
              cast(null as bigint) as skipped, cast(threshold as bigint) as threshold, cast(null as struct<position: bigint, known_at: struct<us: int>>) as last,
              true as is_eligible, is_first_copy as is_accepted, 50L as gap_seen_us, named_struct('us', 60) as ready_moment, named_struct('us', 60) as release_moment, 60L as release_us,
              false as holds_whole, 5L as release_position, 0L as stand_ins, cast(null as {% raw %}{{ row_type('suspension') }}{% endraw %}) as suspension, cast(null as bigint) as session_end_us,
              false as is_ready, cast(null as string) as ended_by, cast(null as bigint) as ended_us, cast(null as string) as overflow, is_first_copy,
              is_first_copy as is_first_real_copy, false as is_late, cast(null as struct<range_end: bigint, state: string>) as enclosing_range,
              case when received is not null then named_struct('position', cast(received as bigint), 'kind', 'message', 'body_hash', 1L) end as previous_accepted,
              case when received is not null then named_struct('us', 45L) end as previous_ready_moment,
              false as is_given_up, 0L as given_up_before, 0L as unused_places, false as comes_after_end, false as is_released, is_first_copy as is_queued, cast(null as string) as delivery_block_reason, cast(null as bigint) as delivery_blocked_by, false as is_claimed,
              false as is_overtaken, named_struct('us', 60) as claimed_at, cast(received as bigint) as received_below,
              named_struct('us', cast(null as bigint)) as replaced_at, cast(null as bigint) as baking_since_us, cast(null as bigint) as left_up_to,
              case when name = 'next' then cast(named_struct('range_start', 8, 'range_end', 9, 'state', 'skipped', 'detected_us', 50, 'blocking_us', null) as {% raw %}{{ row_type('skipped_range') }}{% endraw %}) end as tail
          from values
              ('received', 1, null, 4, true),
              ('threshold', 1, 5, null, true),
              ('start', 1, null, null, true),
              ('auto', null, null, null, true),
              ('next', 1, null, 6, true),
              ('next_to_threshold', 1, 6, null, true),
              ('repeat', 1, null, 4, false),
              ('fill', 1, null, 6, true),
              ('fill_skip', 1, null, 6, true),
              ('fill_met', 1, null, 6, true)
              as entries (name, start, threshold, received, is_first_copy)
    expect:
      format: csv
      rows: |
        sequence_id,gap_below,filled_range
        received,"struct(5, 6, null, 50, 45, false)",
        threshold,"struct(6, 6, null, 50, null, false)",
        start,"struct(1, 6, null, 50, null, false)",
        auto,"struct(-9223372036854775808, 6, ""unasked"", 50, null, false)",
        next,,"struct(8, 9, ""skipped"", 50, null)"
        next_to_threshold,,
        repeat,,
        fill,,"struct(7, 7, ""filled"", 50, 50)"
        fill_skip,,"struct(7, 7, ""skipped"", 50, 50)"
        fill_met,,
