models:
  - name: int_resequencer__verdicts_with_gaps
    description: >
      One row per entry with its verdict, and with the gaps that it opens or closes.
    columns:
      - name: is_unpassed_fill
        description: Only with its feature. Whether it is a number that an operator has given up, and that is still queued.
      - name: settles
        description: How many numbers it settles, by being released, given up, or late for the first time.
      - name: came_after_all
        description: Its position, if that number had been skipped or filled.
      - name: filled_range
        description: Only with its feature. The range that an operator has skipped or filled.
      - name: gap_below
        description: The positions that are missing just below it, with when the gap showed and since when it blocks.

unit_tests:
  - name: int_resequencer__verdicts_with_gaps__gaps
    model: int_resequencer__verdicts_with_gaps
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Finds the gap below number 7, which was revealed at 50. The gap begins after the highest lower number that arrived (received),
      or else after the threshold, or else at the start. With start auto, all numbers below the first release are unasked. A
      duplicate reveals no gap, and neither does the next number. fill: a number that an operator has filled is a range itself,
      unless it has arrived anyway.
    given:
      - input: ref('int_resequencer__verdicts')
        format: sql
        rows: |
          select
              if(name = 'repeat', 'bypass', 'released') as verdict, 'any' as reason, false as was_skipped, false as was_gap_filled,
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
