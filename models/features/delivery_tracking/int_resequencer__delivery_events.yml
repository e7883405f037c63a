models:
  - name: int_resequencer__delivery_events
    description: >
      The rows that delivery tracking needs besides the entries. One row is one outcome, one action on a sequence, one message of an
      earlier run, or one outcome or action that is set aside because it is rejected or later than the clock.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: followed
        description: The event (row followed).

unit_tests:
  - name: int_resequencer__delivery_events__kinds
    model: int_resequencer__delivery_events
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      1 is an outcome for a known message, and 2 is an action. 3 is later than the clock and 4 is rejected, so both are set aside. A
      message in flight and a resent message keep their delivery state. A held message is not tracked.
    given:
      - input: ref('int_resequencer__outcomes_and_actions_matched')
        format: sql
        rows: |
          select
              kind, case when reason is null then 77L end as sequence_hash, 'orders' as order_group, 'a' as sequence_id, 'r' as ruleset, 1L as intake, cast(place as bigint) as place,
              case when kind = 'delivery' and reason is null then 5L end as message_intake, case when kind = 'delivery' and reason is null then 6L end as message_place,
              from_json(record, '{% raw %}{{ row_type('input') }}{% endraw %}') as record, concat('raw ', place) as raw_record, cast(place as bigint) as at_us, is_later, reason, case when reason is not null then 'no message' end as detail,
              named_struct('us', cast(place as bigint), 'ingest', 3L, 'arrived_us', 0L, 'intake', 1L, 'place', cast(place as bigint)) as moment
          from values
              (1, 'delivery', '{"message_id": "m", "outcome": "failed", "attempt": "2", "at": "1970-01-01T00:00:01Z"}', false, null),
              (2, 'action', '{"action_id": "a", "action": "skip", "from_number": "3", "at": "1970-01-01T00:00:01Z"}', false, null),
              (3, 'delivery', '{"message_id": "m", "outcome": "failed"}', true, null),
              (4, 'delivery', '{"message_id": "x", "outcome": "failed"}', false, 'unknown_message')
              as addressed (place, kind, record, is_later, reason)
      - input: ref('int_resequencer__carried_forward')
        format: sql
        rows: |
          select
              disposition, 'orders' as order_group, 'a' as sequence_id,
              named_struct('epoch', 2L, 'intake', 1L, 'place', 8L, 'number', 9L, 'message_id', 'c', 'ruleset', 'r', 'course', from_json('{"release_position": 4}', '{% raw %}{{ row_type('course') }}{% endraw %}')) as attempt
          from values ('flight'), ('pending') as carried (disposition)
      - input: ref('int_resequencer__resend_targets')
        format: sql
        rows: |
          select
              'orders' as order_group, 'a' as sequence_id, 1L as epoch, 1L as intake, 2L as place, 3L as number, 's' as message_id, 'r' as ruleset,
              from_json('{"release_position": 5}', '{% raw %}{{ row_type('course') }}{% endraw %}') as course
    expect:
      format: csv
      rows: |
        sequence_hash,sequence_id,followed
        77,a,"struct(""reported"", null, 5, 6, null, null, null, null, struct(struct(1, 3, 0, 1, 1), ""failed"", ""failed 1000000 2"", null, null, 1, 1, 1, struct(""m"", ""failed"", null, ""2"", null, null, null, null, null, null, null, null, null, null, ""1970-01-01T00:00:01Z"")), null, null)"
        77,a,"struct(""asked"", null, null, null, null, null, null, null, struct(struct(2, 3, 0, 1, 2), ""skip"", null, 3, 3, 2, 1, 2, struct(null, null, null, null, null, null, ""a"", ""skip"", null, null, ""3"", null, null, null, ""1970-01-01T00:00:01Z"")), null, null)"
        77,a,"struct(""aside"", null, null, null, null, null, null, null, null, struct(""input"", ""delivery"", null, null, null, ""m"", ""r"", null, null, null, null, 3, null, struct(""m"", ""failed"", null, null, null, null, null, null, null, null, null, null, null, null, null), 1, 3, null), ""raw 3"")"
        7386618020678938819,a,"struct(""aside"", null, null, null, null, null, null, null, null, struct(""rejected"", ""unknown_message"", null, null, null, ""x"", ""r"", null, null, null, null, 4, ""no message"", struct(""x"", ""failed"", null, null, null, null, null, null, null, null, null, null, null, null, null), 1, 4, null), ""raw 4"")"
        3899571211589343064,a,"struct(""carried"", 2, 1, 8, 9, ""c"", ""r"", struct(4, null, null, null, null, null, null, null, null, null, null, null, null, null, null), null, null, null)"
        3899571211589343064,a,"struct(""carried"", 1, 1, 2, 3, ""s"", ""r"", struct(5, null, null, null, null, null, null, null, null, null, null, null, null, null, null), null, null, null)"
