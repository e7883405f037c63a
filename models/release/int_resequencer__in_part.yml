version: 2

models:
  - name: int_resequencer__in_part
    description: >
      One row is one entry, with partial_after applied: so long after the first arrival of its epoch (ends_at) what is held as a whole leaves as far as it has come, unless the whole has
      left before, and what arrives from then on is behind the end: late or a repeat up to the highest number that has left or is skipped, above that after_last.
    columns:
      - name: ends_at
        description: The moment at which its epoch ends in part. Null for never.
      - name: released_at
        description: The moment at which it leaves; of what leaves in part, ends_at.
      - name: left_up_to
        description: On one row of each epoch that has ended in part, the highest position that has left or is skipped.
      - name: tail
        description: On that row, what is missing from above all that has come up to the last number, as a range.

unit_tests:
  - name: int_resequencer__in_part__leaves
    model: int_resequencer__in_part
    description: >
      Clock 100, partial_after 10, times in microseconds. part: 1 and 3 of 5 have come, and leave at 11; 2 comes afterwards, 6 as well. whole: it has left at 5. later: an earlier run knows that it began at 95.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__rulesets: [{name: parts, hold: whole_sequence, partial_after: 10s}]
    given:
      - input: ref('int_resequencer__batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select 'parts' as order_group, 10L as partial_us
      - input: ref('int_resequencer__held_whole')
        format: sql
        rows: |
          select
              kind, true as is_ordered, 1L as sequence_key, name as group_key, 'parts' as order_group, 1L as epoch, cast(position as bigint) as position, 1L as start_position,
              position = 1 as is_anchor, kind = 'message' as is_first, in_line as is_in_line, false as is_late, true as holds_whole, case when at is not null then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) end as came_at,
              case when ready is not null then {% raw %}{{ moment_of_timer('cast(ready as bigint)') }}{% endraw %} end as ready_at, case when name = 'whole' then {% raw %}{{ moment_of_timer('5L') }}{% endraw %} end as released_at,
              cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as ready_below, 7L as release_position, cast(null as bigint) as threshold, cast(at as bigint) as gap_seen_us,
              case when name <> 'later' then named_struct('position', case name when 'whole' then 1L else 5L end, 'known_at', named_struct('us', cast(1 as bigint), 'ingest', 1L, 'arrived_us', cast(1 as bigint), 'intake', 1L, 'place', cast(1 as bigint))) end as last,
              named_struct(
                  'ready_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}),
                  'state', case when kind = 'state' then named_struct('closed_us', cast(null as bigint), 'first_us', 95L, 'last_position', 4L) end
              ) as aside
          from values
              ('part', 'message', 1, 1, true, 1), ('part', 'message', 3, 2, true, null), ('part', 'message', 2, 11, true, 11), ('part', 'message', 4, 12, false, null), ('part', 'message', 6, 12, false, null),
              ('whole', 'message', 1, 5, true, 5), ('later', 'state', 1, null, false, null), ('later', 'message', 2, 96, true, null)
              as entries (name, kind, position, at, in_line, ready)
    expect:
      format: dict
      rows:
        - {group_key: part, position: 1, gap_seen_us: 1, is_in_line: true, is_late: false, released_at: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', release_position: 1, left_up_to: 5, tail: 'struct(5, 5, "skipped", 1, null)'}
        - {group_key: part, position: 3, gap_seen_us: 2, is_in_line: true, is_late: false, released_at: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', release_position: 2, left_up_to: null, tail: null}
        - {group_key: part, position: 2, gap_seen_us: 2, is_in_line: false, is_late: true, released_at: null, release_position: 7, left_up_to: null, tail: null}
        - {group_key: part, position: 4, gap_seen_us: 12, is_in_line: false, is_late: true, released_at: null, release_position: 7, left_up_to: null, tail: null}
        - {group_key: part, position: 6, gap_seen_us: 12, is_in_line: false, is_late: false, released_at: null, release_position: 7, left_up_to: null, tail: null}
        - {group_key: whole, position: 1, gap_seen_us: 5, is_in_line: true, is_late: false, released_at: 'struct(5, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', release_position: 7, left_up_to: null, tail: null}
        - {group_key: later, position: 1, gap_seen_us: 96, is_in_line: false, is_late: false, released_at: null, release_position: 7, left_up_to: null, tail: null}
        - {group_key: later, position: 2, gap_seen_us: 96, is_in_line: true, is_late: false, released_at: 'struct(105, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', release_position: 5, left_up_to: null, tail: null}
