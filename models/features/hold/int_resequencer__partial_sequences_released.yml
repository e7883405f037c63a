models:
  - name: int_resequencer__partial_sequences_released
    description: >
      One row per entry, with partial_after applied. That long after the first arrival of an epoch (ends_at), its held messages are
      released, unless the complete sequence was released earlier. A message that arrives from then on is late or a duplicate up to
      the highest released or skipped number, and after_last above it.
    columns:
      - name: ends_at
        description: The moment at which partial_after ends its epoch. Null for never.
      - name: release_moment
        description: When it is released. For a partial release this is ends_at.
      - name: left_up_to
        description: The highest position that is released or skipped. It is set on one row of each epoch that partial_after has ended.
      - name: tail
        description: On the same row, the missing range from above the highest received number to the last number.

unit_tests:
  - name: int_resequencer__partial_sequences_released__leaves
    model: int_resequencer__partial_sequences_released
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, partial_after is 10, and times are in microseconds. part: 1 and 3 of 5 have arrived, and are released at 11.
      2 and 6 arrive afterwards. whole: the complete sequence is released at 5. later: an earlier run stored that it began at 95.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: parts, hold: whole_sequence, partial_after: 10s}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select 'parts' as order_group, 10L as partial_us
      - input: ref('int_resequencer__entries_ready_times')
        format: sql
        rows: |
          select
              kind, true as is_orderable, 1L as sequence_hash, name as sequence_id, 'parts' as order_group, 1L as epoch, cast(position as bigint) as position, 1L as start_position,
              position = 1 as writes_state, kind = 'message' as is_first_copy, in_line as is_accepted, false as is_late, true as holds_whole, case when at is not null then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) end as arrival_moment,
              case when ready is not null then {% raw %}{{ moment_of_timer('cast(ready as bigint)') }}{% endraw %} end as ready_moment, case when name = 'whole' then {% raw %}{{ moment_of_timer('5L') }}{% endraw %} end as release_moment,
              cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as previous_ready_moment, 7L as release_position, cast(null as bigint) as threshold, cast(at as bigint) as gap_seen_us,
              case when name <> 'later' then named_struct('position', case name when 'whole' then 1L else 5L end, 'known_at', named_struct('us', cast(1 as bigint), 'ingest', 1L, 'arrived_us', cast(1 as bigint), 'intake', 1L, 'place', cast(1 as bigint))) end as last,
              named_struct(
                  'ready_moment', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}),
                  'state', case when kind = 'state' then named_struct('closed_us', cast(null as bigint), 'first_us', 95L, 'last_position', 4L) end
              ) as extras
          from values
              ('part', 'message', 1, 1, true, 1), ('part', 'message', 3, 2, true, null), ('part', 'message', 2, 11, true, 11), ('part', 'message', 4, 12, false, null), ('part', 'message', 6, 12, false, null),
              ('whole', 'message', 1, 5, true, 5), ('later', 'state', 1, null, false, null), ('later', 'message', 2, 96, true, null)
              as entries (name, kind, position, at, in_line, ready)
    expect:
      format: dict
      rows:
        - {sequence_id: part, position: 1, gap_seen_us: 1, is_accepted: true, is_late: false, release_moment: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', release_position: 1, left_up_to: 5, tail: 'struct(5, 5, "skipped", 1, 1)'}
        - {sequence_id: part, position: 3, gap_seen_us: 2, is_accepted: true, is_late: false, release_moment: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', release_position: 2, left_up_to: null, tail: null}
        - {sequence_id: part, position: 2, gap_seen_us: 2, is_accepted: false, is_late: true, release_moment: null, release_position: 7, left_up_to: null, tail: null}
        - {sequence_id: part, position: 4, gap_seen_us: 1, is_accepted: false, is_late: true, release_moment: null, release_position: 7, left_up_to: null, tail: null}
        - {sequence_id: part, position: 6, gap_seen_us: 1, is_accepted: false, is_late: false, release_moment: null, release_position: 7, left_up_to: null, tail: null}
        - {sequence_id: whole, position: 1, gap_seen_us: 5, is_accepted: true, is_late: false, release_moment: 'struct(5, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', release_position: 7, left_up_to: null, tail: null}
        - {sequence_id: later, position: 1, gap_seen_us: 96, is_accepted: false, is_late: false, release_moment: null, release_position: 7, left_up_to: null, tail: null}
        - {sequence_id: later, position: 2, gap_seen_us: 96, is_accepted: true, is_late: false, release_moment: 'struct(105, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', release_position: 5, left_up_to: null, tail: null}
