models:
  - name: int_resequencer__outcomes_per_message
    description: >
      One row per message that has new outcomes or is tracked from an earlier run, with the outcomes and actions that apply to it.
      The model is used only if expire_after is set, and sequences reopen or track restarts.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: subject
        description: Intake and place of the message, as text.
      - name: number
        description: Its number. Null if the key is not an integer.
      - name: heard
        description: The summary of its outcomes in earlier runs (row heard).
      - name: reports
        description: Its outcomes (delivered, failed) and the actions on its number (skip, resend), in order, each with its moment.

unit_tests:
  - name: int_resequencer__outcomes_per_message__which_count
    model: int_resequencer__outcomes_per_message
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      1 fails, the same outcome is reported again, and then it is delivered and its number is skipped. 2 is tracked: an earlier run
      counted one of its two failures, and the other waits. The epoch of 3 has ended. 4 is resent. An outcome later than the clock
      does not count yet.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__deliveries: {format: json, path: deliveries}
        resequencer__actions: {format: json, path: actions}
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: waits, reopen: true, expire_after: 1s}
    given:
      - input: ref('int_resequencer__outcomes_and_actions_matched')
        format: sql
        rows: |
          select
              kind, xxhash64('waits', 's') as sequence_hash, named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as moment,
              {% raw %}cast(struct('m', case when kind = 'delivery' then what end, null, null, null, null, null, case when kind = 'action' then what end, null, null, cast(number as string), null, null, null, concat('2026-01-01T00:00:', lpad(said, 2, '0'), 'Z')) as {{ row_type('input') }}){% endraw %} as record,
              case when kind = 'delivery' then 1L end as message_intake, case when kind = 'delivery' then cast(number as bigint) end as message_place, cast(number as bigint) as message_number,
              case when kind = 'delivery' then 'waits' end as message_group, cast(null as string) as reason, at = 98 as is_later
          from values
              ('delivery', 1, 'failed', 11, 11), ('delivery', 1, 'failed', 12, 11), ('delivery', 1, 'delivered', 13, 13), ('action', 1, 'skip', 14, 14), ('action', 9, 'skip', 15, 15),
              ('delivery', 2, 'failed', 16, 1), ('delivery', 2, 'failed', 17, 2), ('delivery', 2, 'failed', 18, 3), ('delivery', 3, 'failed', 19, 19), ('action', 4, 'resend', 20, 20),
              ('delivery', 1, 'failed', 98, 98)
              as reports (kind, number, what, at, said)
      - input: ref('int_resequencer__carried_forward')
        format: sql
        rows: |
          select
              'course' as disposition, 'waits' as order_group, 's' as sequence_id,
              named_struct(
                  'intake', 1L, 'place', cast(number as bigint), 'number', cast(number as bigint),
                  'course', {% raw %}cast(named_struct(
                      'release_position', 1, 'attempt', 1, 'sent', null, 'is_open', true, 'is_settled', false, 'settled_at', null, 'is_failed', false, 'failed_at', null, 'is_dead', false, 'due', null, 'final_at', null,
                      'ended', case when number = 3 then {{ moment_of_timer('9L') }} end,
                      'waiting', array(named_struct('moment', null, 'what', 'failed', 'fingerprint', concat('failed ', unix_micros(timestamp'2026-01-01T00:00:02Z')), 'from_number', null, 'to_number', null, 'at_us', null, 'intake', null, 'place', null, 'input', null)),
                      'counted', array(concat('failed ', unix_micros(timestamp'2026-01-01T00:00:01Z'))), 'heard', named_struct('attempts', 2, 'is_failing', true, 'is_over', false, 'is_again', false)
                  ) as {{ row_type('course') }}){% endraw %}
              ) as attempt
          from values (2), (3) as known (number)
      - input: ref('int_resequencer__resend_targets')
        format: sql
        rows: |
          select 'waits' as order_group, 's' as sequence_id, 1L as intake, 4L as place, 4L as number, {% raw %}cast(null as {{ row_type('course') }}){% endraw %} as course
    expect:
      format: sql
      rows: |
        select xxhash64('waits', 's') as sequence_hash, 'waits' as order_group, '1 1' as subject, 1L as number, cast(null as struct<attempts: bigint, is_failing: boolean, is_over: boolean, is_again: boolean>) as heard, cast(array(struct(struct(11L, 1L, 11L, 1L, 11L), 'failed'), struct(struct(13L, 1L, 13L, 1L, 13L), 'delivered'), struct(struct(14L, 1L, 14L, 1L, 14L), 'skip')) as array<struct<moment: struct<us: bigint, ingest: bigint, arrived_us: bigint, intake: bigint, place: bigint>, what: string>>) as reports
        union all
        select xxhash64('waits', 's'), 'waits', '1 2', 2L, cast(named_struct('attempts', 2, 'is_failing', true, 'is_over', false, 'is_again', false) as struct<attempts: bigint, is_failing: boolean, is_over: boolean, is_again: boolean>), cast(array(struct(struct(18L, 1L, 18L, 1L, 18L), 'failed')) as array<struct<moment: struct<us: bigint, ingest: bigint, arrived_us: bigint, intake: bigint, place: bigint>, what: string>>)
        union all
        select xxhash64('waits', 's'), 'waits', '1 4', 4L, cast(null as struct<attempts: bigint, is_failing: boolean, is_over: boolean, is_again: boolean>), cast(array(struct(struct(20L, 1L, 20L, 1L, 20L), 'resend')) as array<struct<moment: struct<us: bigint, ingest: bigint, arrived_us: bigint, intake: bigint, place: bigint>, what: string>>)
