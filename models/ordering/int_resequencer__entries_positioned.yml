models:
  - name: int_resequencer__entries_positioned
    description: >
      One row per entry, with its sequence, its position and its deadline. Neighbouring numbers have neighbouring positions.
    columns:
      - name: is_orderable
        description: False for a message that routing has rejected, or that arrives after the clock.
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }} It sorts faster than text, and sequence_id breaks its ties."
      - name: sequence_number
        description: The number. Null for states, for ranges, and for keys that are not integers.
      - name: position
        description: The number divided by the step, rounded down. A number that counts down is mirrored first.
      - name: start_position
        description: The position at which the sequence begins. Null if that is not known.
      - name: deadline_us
        description: Effective arrival plus bake time, in microseconds since 1970. Null without a bake time.
      - name: last
        description: For a state, the last position and the moment at which it was announced.
      - name: skipped
        description: For a range, its bounds as positions.
      - name: stored_epoch
        description: The epoch that an earlier run has stored. Null for a new entry.
      - name: heeds_last_flag
        description: Whether is_last announces the last number.
      - name: heeds_total
        description: Whether sequence_total announces the last number.
      - name: is_doubtful
        description: Whether rejected_as applies only if the message is within the bounds of its sequence.

unit_tests:
  - name: int_resequencer__entries_positioned__positions
    model: int_resequencer__entries_positioned
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100. tens: numbers in steps of ten are rounded down, also below 0. down: 8 is mirrored to -9. Rejected messages
      and those later than the clock are not orderable. The last number of a state and the bounds of a range become positions.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: tens, start: 10, step: 10}, {name: readings, key_type: long, bake_time: 10s}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select
              order_group, order_group = 'down' as is_descending, order_group in ('tens', 'down') as is_unique, order_group = 'repeats' as releases_repeats,
              case when order_group in ('tens', 'down') then 'contiguous' else 'sorted' end as algorithm, cast(step as bigint) as step,
              cast(start as bigint) as start_number, cast(start as bigint) div step as start_position, cast(bake as bigint) as bake_us
          from values ('tens', 10, 10, null), ('down', 1, -9, 7), ('readings', 1, null, 5), ('repeats', 1, null, 5) as order_groups (order_group, step, start, bake)
      - input: ref('int_resequencer__entries_unioned')
        format: sql
        rows: |
          select
              kind, order_group, 'g' as sequence_id, 1L as epoch, true as is_new, cast(null as string) as rejected_as, cast(number as bigint) as number, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as key_value,
              case when at is not null then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 2L, 'place', 3L) end as arrival_moment,
              outlet as rejection_outlet, named_struct('message_id', 'm', 'ruleset', 'orders') as message,
              named_struct(
                  'state', case when kind = 'state' then named_struct(
                      'last_us', 4L, 'last_ingest', 1L, 'last_arrived_us', 4L, 'last_intake', 2L, 'last_place', 3L, 'last_number', 90L
                  ) end,
                  'skipped', case when kind = 'range' then from_json('{"range_start": 30, "range_end": 50, "state": "skipped"}', '{% raw %}{{ row_type('skipped_range') }}{% endraw %}') end, 'baking_since_us', cast(null as bigint)
              ) as extras
          from values
              ('message', 'tens', 30, 100, null),
              ('message', 'tens', 29, 100, null),
              ('message', 'tens', -1, 100, null),
              ('state', 'tens', 20, null, null),
              ('range', 'tens', 30, null, null),
              ('message', 'tens', 40, 101, null),
              ('message', 'tens', 50, 100, 'failure'),
              ('message', 'down', 8, 100, null),
              ('state', 'down', -5, null, null),
              ('message', 'readings', 7, 100, null),
              ('claim', 'readings', 7, 100, null),
              ('message', 'repeats', 7, 100, null)
              as entries (kind, order_group, number, at, outlet)
    expect:
      format: dict
      rows:
        - {order_group: tens, kind: message, is_orderable: true, sequence_number: 30, position: 3, start_position: 1, deadline_us: null, last: null, skipped: null}
        - {order_group: tens, kind: message, is_orderable: true, sequence_number: 29, position: 2, start_position: 1, deadline_us: null, last: null, skipped: null}
        - {order_group: tens, kind: message, is_orderable: true, sequence_number: -1, position: -1, start_position: 1, deadline_us: null, last: null, skipped: null}
        - {order_group: tens, kind: state, is_orderable: true, sequence_number: null, position: 2, start_position: 1, deadline_us: null, last: 'struct(9, struct(4, 1, 4, 2, 3))', skipped: null}
        - {order_group: tens, kind: range, is_orderable: true, sequence_number: null, position: 3, start_position: 1, deadline_us: null, last: null, skipped: 'struct(3, 5, "skipped", null, null)'}
        - {order_group: tens, kind: message, is_orderable: false, sequence_number: 40, position: 4, start_position: 1, deadline_us: null, last: null, skipped: null}
        - {order_group: tens, kind: message, is_orderable: false, sequence_number: 50, position: 5, start_position: 1, deadline_us: null, last: null, skipped: null}
        - {order_group: down, kind: message, is_orderable: true, sequence_number: 8, position: -9, start_position: -9, deadline_us: 107, last: null, skipped: null}
        - {order_group: down, kind: state, is_orderable: true, sequence_number: null, position: -5, start_position: -9, deadline_us: null, last: 'struct(90, struct(4, 1, 4, 2, 3))', skipped: null}
        - {order_group: readings, kind: message, is_orderable: true, sequence_number: 7, position: 7, start_position: null, deadline_us: 105, last: null, skipped: null}
        - {order_group: readings, kind: claim, is_orderable: true, sequence_number: 7, position: 7, start_position: null, deadline_us: null, last: null, skipped: null}
        - {order_group: repeats, kind: message, is_orderable: true, sequence_number: 7, position: 7, start_position: null, deadline_us: 105, last: null, skipped: null}
