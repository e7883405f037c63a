models:
  - name: int_resequencer__outcomes_and_actions_matched
    description: >
      Outcomes and actions, matched to their sequence and message. One row is one outcome or action.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: message_intake
        description: For an outcome, the intake of its message. With message_place it identifies the message.
      - name: message_place
        description: The place of its message within the intake.
      - name: reason
        description: Why it is rejected. Null if it is accepted.
      - name: detail
        description: The reason in words.

unit_tests:
  - name: int_resequencer__outcomes_and_actions_matched__which_message
    model: int_resequencer__outcomes_and_actions_matched
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      If several messages share an id, an outcome matches the one in the ruleset and sequence that it names, or else in the sequence
      where the id arrived last. Within one sequence it matches the first undelivered message. A message that has not arrived by
      then is unknown. One that arrives at exactly that time is known (2), unless a later run read it (13).
    given:
      - input: ref('int_resequencer__outcomes_and_actions')
        format: sql
        rows: |
          select
              'delivery' as kind, named_struct('message_id', message_id, 'outcome', 'delivered') as record, named_group, order_group, sequence_id, cast(at as bigint) as at_us,
              cast(1 as bigint) as intake, cast(place as bigint) as place, false as is_later, cast(null as struct<reason: string, detail: string>) as fault,
              case when place = 13 then 1L end as late_from_ingest,
              named_struct('us', cast(at as bigint), 'ingest', cast(-9 as bigint), 'arrived_us', cast(at as bigint), 'intake', cast(1 as bigint), 'place', cast(place as bigint)) as moment
          from values
              (1, 'alone', cast(null as string), cast(null as string), cast(null as string), 9), (2, 'alone', null, null, null, 4), (3, 'twin', null, null, null, 9),
              (4, 'twin', 'orders', 'orders', 'a', 9), (5, 'again', null, null, null, 9), (6, 'again', null, null, null, 10), (7, 'nobody', null, null, null, 9),
              (8, 'unreported', null, null, null, 9), (9, 'both', 'orders', null, null, 9), (10, 'both', 'parcels', null, null, 9), (11, 'alone', 'parcels', null, null, 9),
              (12, 'alone', null, null, null, 3), (13, 'alone', null, null, null, 4)
          as reported (place, message_id, named_group, order_group, sequence_id, at)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              xxhash64(order_group, sequence_id) as sequence_hash, order_group, 'message' as kind, true as is_orderable, cast(position as bigint) as sequence_number,
              named_struct('message_id', message_id) as message,
              named_struct('us', cast(at as bigint), 'ingest', cast(1 as bigint), 'arrived_us', cast(at as bigint), 'intake', cast(5 as bigint), 'place', cast(place as bigint)) as arrival_moment
          from values
              (1, 'alone', 'orders', 'a', 1, 4), (2, 'twin', 'orders', 'a', 2, 4), (3, 'twin', 'orders', 'b', 1, 5), (4, 'again', 'orders', 'c', 1, 6), (5, 'again', 'orders', 'c', 2, 5),
              (6, 'unreported', 'whole', 'd', 1, 4), (7, 'both', 'orders', 'e', 1, 4), (8, 'both', 'parcels', 'e', 1, 4)
          as entries (place, message_id, order_group, sequence_id, position, at)
      - input: ref('int_resequencer__carried_forward')
        format: sql
        rows: |
          select
              'flight' as disposition, 'orders' as order_group, 'a' as sequence_id,
              cast(null as struct<message_id: string, intake: bigint, place: bigint, number: bigint, course: struct<sent: struct<us: bigint, ingest: bigint, arrived_us: bigint, intake: bigint, place: bigint>>>) as attempt
          where false
      - input: ref('int_resequencer__resend_targets')
        format: sql
        rows: |
          select 'm' as message_id, 'orders' as order_group, 'a' as sequence_id, cast(1 as bigint) as intake, cast(1 as bigint) as place, 1L as number where false
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select * from values ('orders', true), ('parcels', true), ('whole', false) as order_groups (order_group, is_reported)
    expect:
      rows:
        - {place: 1, message_place: 1, reason: null}
        - {place: 2, message_place: 1, reason: null}
        - {place: 3, message_place: 3, reason: null}
        - {place: 4, message_place: 2, reason: null}
        - {place: 5, message_place: 4, reason: null}
        - {place: 6, message_place: 5, reason: null}
        - {place: 7, message_place: null, reason: unknown_message}
        - {place: 8, message_place: null, reason: unknown_message}
        - {place: 9, message_place: 7, reason: null}
        - {place: 10, message_place: 8, reason: null}
        - {place: 11, message_place: null, reason: unknown_message}
        - {place: 12, message_place: null, reason: unknown_message}
        - {place: 13, message_place: null, reason: unknown_message}
