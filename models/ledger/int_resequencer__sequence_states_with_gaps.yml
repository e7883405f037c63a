models:
  - name: int_resequencer__sequence_states_with_gaps
    description: >
      One row per sequence and epoch, with its skipped ranges: numbers below the threshold that were passed over and have not
      arrived. An earlier range splits if one of its numbers arrives. Numbers missing below a released message form new ranges. The
      newest resequencer__max_skipped_ranges ranges are kept. The next one is marked forgotten, and covers itself and all lower
      numbers.
    columns:
      - name: ranges
        description: >
          The ranges as numbers, highest first. Each has range_start, range_end, state (skipped, stood_in, unasked, forgotten), when
          the gap was detected (detected_us) and when it began to block the sequence (blocking_us). With hold, the gap blocks from
          its detection, because no message has been released. Times are in microseconds since 1970.

unit_tests:
  - name: int_resequencer__sequence_states_with_gaps__split_and_remembered
    model: int_resequencer__sequence_states_with_gaps
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Two ranges are kept. splits: 4 arrives, within the range 2 to 6. ends: 2 and 6 arrive, which leaves 3 to 5. filled: all
      numbers arrive. new: 3 to 5 is below the threshold 8, and 9 is not. stands_in: the same with stand-ins, blocked since the
      threshold was released at 7. given_up: the sequence was ended. given_up_below: it was ended while 10 was held above the gap.
      filled_by_hand: an operator skips the neighbours 4 and 5, and also 9, which is above the threshold and not passed yet.
      too_many: the lowest of three ranges is forgotten, and stays so even if its numbers arrive. steps: numbers are ten times their
      positions.
    overrides:
      vars:
        resequencer__max_skipped_ranges: 2
    given:
      - input: ref('int_resequencer__sequence_states')
        format: sql
        rows: |
          select
              name as sequence_id, cast(8 as bigint) as threshold, name = 'whole' as holds_whole, named_struct('threshold_released_us', 7L) as before,
              case name when 'given_up_below' then 10L end as given_up_to, case when name = 'stands_in' then 3L end as max_stand_ins, case name when 'steps' then 10L else 1L end as step,
              case name when 'steps' then 10L else 1L end as start_number,
              transform(skipped, one -> named_struct(
                  'range_start', one[0], 'range_end', one[1], 'state', case when one[0] < -100 then 'forgotten' else 'skipped' end,
                  'detected_us', case when one[0] > -100 then 1L end, 'blocking_us', case when one[0] > -100 then 2L end
              )) as skipped,
              arrived as came_after_all,
              case when name = 'filled_by_hand' then array(
                  named_struct('range_start', 4L, 'range_end', 4L, 'state', 'skipped', 'detected_us', 5L, 'blocking_us', 6L),
                  named_struct('range_start', 5L, 'range_end', 5L, 'state', 'skipped', 'detected_us', 7L, 'blocking_us', 8L),
                  named_struct('range_start', 9L, 'range_end', 9L, 'state', 'skipped', 'detected_us', 7L, 'blocking_us', 8L)
              ) else array() end as filled,
              transform(gaps, one -> named_struct(
                  'range_start', one[0], 'range_end', one[1], 'state', cast(null as string), 'detected_us', 5L, 'blocking_us', case name when 'stands_in' then null when 'whole' then 9L else 4L end,
                  'is_given_up', name = 'given_up'
              )) as gaps_below
          from values
              ('splits', array(array(2L, 6L)), array(4L), array()),
              ('ends', array(array(2L, 6L)), array(6L, 2L, 9L), array()),
              ('filled', array(array(2L, 3L)), array(2L, 3L), array()),
              ('filled_by_hand', array(), array(), array()),
              ('new', array(), array(), array(array(3L, 5L), array(9L, 9L))),
              ('stands_in', array(), array(), array(array(3L, 5L))),
              ('whole', array(), array(), array(array(3L, 5L))),
              ('given_up', array(), array(), array(array(9L, 9L))),
              ('given_up_below', array(), array(), array(array(9L, 9L))),
              ('too_many', array(array(-5L, -4L), array(1L, 1L)), array(), array(array(3L, 5L))),
              ('stays_forgotten', array(array(-9223372036854775808L, 1L)), array(1L), array()),
              ('steps', array(array(2L, 3L)), array(2L), array())
              as states (name, skipped, arrived, gaps)
    expect:
      format: csv
      rows: |
        sequence_id,ranges
        splits,"array(struct(5, 6, ""skipped"", 1, 2), struct(2, 3, ""skipped"", 1, 2))"
        ends,"array(struct(3, 5, ""skipped"", 1, 2))"
        filled,array()
        filled_by_hand,"array(struct(4, 5, ""skipped"", 5, 6))"
        new,"array(struct(3, 5, ""skipped"", 5, 5))"
        stands_in,"array(struct(3, 5, ""stood_in"", 5, 7))"
        whole,"array(struct(3, 5, ""skipped"", 5, 5))"
        given_up,"array(struct(9, 9, ""skipped"", 5, 5))"
        given_up_below,"array(struct(9, 9, ""skipped"", 5, 5))"
        too_many,"array(struct(3, 5, ""skipped"", 5, 5), struct(1, 1, ""skipped"", 1, 2), struct(-9223372036854775808, -4, ""forgotten"", null, null))"
        stays_forgotten,"array(struct(-9223372036854775808, 1, ""forgotten"", null, null))"
        steps,"array(struct(30, 30, ""skipped"", 1, 2))"
