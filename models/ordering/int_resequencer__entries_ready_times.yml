models:
  - name: int_resequencer__entries_ready_times
    description: >
      One row per entry, with the moment at which it is ready. That is the latest of the arrivals of the accepted messages up to it, and
      of the deadlines of the gaps below it.
    columns:
      - name: writes_state
        description: Whether this is the one entry of its sequence that writes the sequence's state.
      - name: previous_accepted
        description: The position, kind and body hash of the accepted entry before this one.
      - name: received_below
        description: The highest position before this entry that has arrived, above the threshold.
      - name: enclosing_range
        description: The nearest skipped range that begins at or below this position.
      - name: ready_moment
        description: When it is ready. Null if it is not accepted, or waits for ever.
      - name: previous_ready_moment
        description: When previous_accepted is ready.
      - name: release_position
        description: "{{ doc('resequencer__release_position') }} It is meaningful only once the message is ready."
      - name: release_moment
        description: When it can be released. Only features make this differ from ready_moment.
      - name: release_delay_us
        description: Microseconds from release_moment to the release. Only features set it.

unit_tests:
  - name: int_resequencer__entries_ready_times__islands
    model: int_resequencer__entries_ready_times
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, and the start is 1. head: each message is ready when all lower ones have arrived. gap: the island 3
      to 5 lies above a gap whose deadline is 12. So 3 is ready at 12, and 4 and 5 are ready once 4 has arrived. 9 has no deadline.
      A late 6 is not accepted, but still gets the columns about lower numbers. fill: a fill is accepted but takes no release
      position, and 3 brings two stand-ins. goes_on: the threshold is 5, and three messages were released earlier. auto: without a
      start, the first island also waits for its deadline. carried: ready in an earlier run. covered: a skipped number falls into
      the nearest range.
    given:
      - input: ref('int_resequencer__entries_flagged_late')
        format: sql
        rows: |
          select
              null as deadline_moment, null as earliest_higher_deadline,
              1L as sequence_hash, name as sequence_id, 1L as epoch, true as is_orderable, kind, cast(position as bigint) as position,
              named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              kind in ('message', 'fill') as is_first_copy, in_line as is_accepted, 1L + stand_ins as places,
              {% raw %}{{ moment_of_timer('cast(baked as bigint)') }}{% endraw %} as gap_deadline,
              cast(threshold as bigint) as threshold, case when name <> 'auto' then 1L end as start_position, cast(before as bigint) as released_before,
              named_struct('body_hash', 1L) as message,
              case when kind = 'range' then named_struct(
                  'range_start', cast(position as bigint), 'range_end', cast(position + 1 as bigint), 'state', cast(null as string), 'detected_us', 1L, 'blocking_us', 1L
              ) end as skipped,
              case when name = 'carried' then named_struct(
                  'ready_moment', named_struct('us', 2L, 'ingest', 1L, 'arrived_us', 2L, 'intake', 1L, 'place', 2L), 'release_position', 7L
              ) end as extras
          from values
              ('head', 'message', 1, 1, true, null, 0, null, 0),
              ('head', 'message', 2, 5, true, null, 0, null, 0),
              ('head', 'message', 3, 4, true, null, 0, null, 0),
              ('gap', 'message', 1, 1, true, 11, 0, null, 0),
              ('gap', 'message', 3, 2, true, 12, 0, null, 0),
              ('gap', 'message', 4, 20, true, 25, 0, null, 0),
              ('gap', 'message', 5, 15, true, 25, 0, null, 0),
              ('gap', 'message', 6, 40, false, null, 0, null, 0),
              ('gap', 'message', 9, 30, true, null, 0, null, 0),
              ('fill', 'message', 1, 1, true, null, 0, null, 0),
              ('fill', 'fill', 2, 3, true, null, 0, null, 0),
              ('fill', 'message', 3, 2, true, null, 2, null, 0),
              ('goes_on', 'message', 6, 9, true, null, 0, 5, 3),
              ('auto', 'message', 4, 1, true, 11, 0, null, 0),
              ('carried', 'message', 4, 1, false, null, 0, 4, 7),
              ('covered', 'range', 2, null, false, null, 0, 9, 4),
              ('covered', 'range', 6, null, false, null, 0, 9, 4),
              ('covered', 'message', 3, 50, false, null, 0, 9, 4),
              ('covered', 'message', 7, 51, false, null, 0, 9, 4)
              as entries (name, kind, position, at, in_line, baked, stand_ins, threshold, before)
    expect:
      format: csv
      rows: |
        sequence_id,position,ready_moment,previous_ready_moment,release_position,received_below,enclosing_range,writes_state
        head,1,"struct(1, 1, 1, 1, 1)",,1,,,true
        head,2,"struct(5, 1, 5, 1, 5)","struct(1, 1, 1, 1, 1)",2,1,,false
        head,3,"struct(5, 1, 5, 1, 5)","struct(5, 1, 5, 1, 5)",3,2,,false
        gap,1,"struct(1, 1, 1, 1, 1)",,1,,,true
        gap,3,"struct(12, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)","struct(1, 1, 1, 1, 1)",2,1,,false
        gap,4,"struct(20, 1, 20, 1, 20)","struct(12, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",3,3,,false
        gap,5,"struct(20, 1, 20, 1, 20)","struct(20, 1, 20, 1, 20)",4,4,,false
        gap,6,,"struct(20, 1, 20, 1, 20)",4,5,,false
        gap,9,,"struct(20, 1, 20, 1, 20)",5,6,,false
        fill,1,"struct(1, 1, 1, 1, 1)",,1,,,true
        fill,2,"struct(3, 1, 3, 1, 3)","struct(1, 1, 1, 1, 1)",1,1,,false
        fill,3,"struct(3, 1, 3, 1, 3)","struct(3, 1, 3, 1, 3)",4,2,,false
        goes_on,6,"struct(9, 1, 9, 1, 9)",,4,,,true
        auto,4,"struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)",,1,,,true
        carried,4,"struct(2, 1, 2, 1, 2)",,7,,,true
        covered,2,,,4,,,true
        covered,3,,,4,,"struct(2, 3, null, 1, 1)",false
        covered,6,,,4,,"struct(2, 3, null, 1, 1)",false
        covered,7,,,4,,"struct(6, 7, null, 1, 1)",false
