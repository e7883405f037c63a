models:
  - name: int_resequencer__drop_events
    description: >
      One row per epoch of a sequence that has a drop action in this run, or that may have a gap larger than max_stand_ins. It holds
      the events in order and the initial state for int_resequencer__drops_folded.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: is_contiguous
        description: Whether the numbers are expected to be consecutive.
      - name: replaces
        description: Whether the newest copy of a number replaces the older ones.
      - name: max_stand_ins
        description: The largest gap that gets stand-ins. Null without stand-ins.
      - name: start_position
        description: The position at which it begins. Null with start auto, and if the numbers need not be consecutive.
      - name: restarted_at
        description: The moment at which a sender restart ends its epoch, or null. Later drops do not affect the epoch.
      - name: ends_us
        description: When the incomplete sequence is released (partial_after). Null for never.
      - name: events
        description: >
          The messages, filled numbers, claims and drops that take part, in order of arrival_moment. action gives the kind. A drop
          has its range of positions.
      - name: before
        description: The initial state of the fold in int_resequencer__drops_folded.

unit_tests:
  - name: int_resequencer__drop_events__events
    model: int_resequencer__drop_events
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The start is 1, and times are in microseconds. thrown: the threshold is 2, and the sequence is suspended. 4 is held from an
      earlier run, 1 is below the start, 5 announces two last numbers, and 3 was ready in an earlier run. jumps: 9 is far ahead.
      other: has no drop and no jump.
    given:
      - input: ref('int_resequencer__oversized_gap_candidates')
        format: sql
        rows: |
          select 1L as sequence_hash, 'jumps' as sequence_id
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select 'orders' as order_group, false as replaces, 3L as max_stand_ins, 20L as partial_us, 1L as step
      - input: ref('int_resequencer__drop_actions')
        format: sql
        rows: |
          select 1L as sequence_hash, 'thrown' as sequence_id, named_struct('us', cast(6 as bigint), 'ingest', 1L, 'arrived_us', cast(6 as bigint), 'intake', 1L, 'place', cast(6 as bigint)) as arrival_moment, 4L as from_position, 9L as to_position
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              kind, true as is_orderable, 'contiguous' as algorithm, 1L as sequence_hash, name as sequence_id, 'orders' as order_group, 1L as epoch, cast(position as bigint) as position, 2L as start_position,
              case when at is not null then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) end as arrival_moment, cast(at + 10 as bigint) as deadline_us, '' as dedupe_id, cast(null as string) as rejected_as,
              named_struct('is_last', is_last, 'sequence_total', cast(total as bigint), 'body_hash', xxhash64('b')) as message, cast(null as struct<position: bigint>) as last,
              named_struct(
                  'ready_moment', case when position = 3 then named_struct('us', cast(1 as bigint), 'ingest', 1L, 'arrived_us', cast(1 as bigint), 'intake', 1L, 'place', cast(1 as bigint)) end,
                  'ends_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}),
                  'state', case when kind = 'state' then named_struct('suspended_at', 3L, 'suspended_by', 4L, 'first_us', 1L) end
              ) as extras
          from values
              ('thrown', 'state', 2, null, null, null), ('thrown', 'message', 4, 5, null, null), ('thrown', 'message', 1, 6, null, null),
              ('thrown', 'message', 5, 7, true, 9), ('thrown', 'message', 3, 2, null, null), ('jumps', 'message', 9, 3, null, null), ('other', 'message', 4, 5, null, null)
              as entries (name, kind, position, at, is_last, total)
    expect:
      format: dict
      rows:
        - sequence_id: thrown
          is_contiguous: true
          max_stand_ins: 3
          start_position: 2
          ends_us: 21
          events: 'array(struct(struct(5, 1, 5, 1, 5), "message", 4, 15, null, "", xxhash64("b"), null, null), struct(struct(6, 1, 6, 1, 6), "drop", null, null, null, null, null, 4, 9))'
          before: 'struct(2, null, struct(3, 4), null, array(), null, null, array(), array())'
        - sequence_id: jumps
          is_contiguous: true
          max_stand_ins: 3
          start_position: 2
          ends_us: 23
          events: 'array(struct(struct(3, 1, 3, 1, 3), "message", 9, 13, null, "", xxhash64("b"), null, null))'
          before: 'struct(null, null, null, null, array(), null, null, array(), array())'
