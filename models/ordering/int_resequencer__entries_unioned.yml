models:
  - name: int_resequencer__entries_unioned
    description: >
      One row per entry of this batch: a new message, or a row that the previous batch carried forward. Both get the same columns,
      so later steps need not know where a row came from.
    columns:
      - name: kind
        description: >
          message, state (of a sequence), range (of skipped numbers), claim, left (a message that has left an open session) or fill
          (a number that an operator has filled).
      - name: is_new
        description: Whether no earlier run has judged the entry. A message that was later than the previous clock is still new.
      - name: order_group
        description: "{{ doc('resequencer__order_group') }} Null for messages that match no ruleset."
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: >-
          {{ doc('resequencer__epoch') }}
          This is the epoch in which an earlier run judged the entry. Null for a new arrival.
      - name: number
        description: The number to order by. For a state it is the threshold, and for a range its start. Null if the entry has none.
      - name: arrival_moment
        description: The moment of its arrival. Null for states and ranges.
      - name: key_value
        description: The key, if keys are not integers. For a state, the key of the threshold. Otherwise null.
      - name: rejection_outlet
        description: The outlet of a message that cannot be ordered. Null for all other entries.
      - name: message
        description: The message fields that the ordering does not need, in one struct. Null for other kinds.
      - name: extras
        description: The fields that only carried entries and claims have (row extras). Null for new messages that cannot be claimed.

unit_tests:
  - name: int_resequencer__entries_unioned__kinds
    model: int_resequencer__entries_unioned
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      One message arrives. The carried rows are a held message, a message that was later than the clock, a state with threshold 8, a
      range from 3, a claim, and the state and range of a closed sequence. Deliveries in flight do not become entries.
    given:
      - input: ref('int_resequencer__new_messages')
        format: sql
        rows: |
          select
              'orders' as order_group, 'new' as sequence_id, 5L as sequence_number, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as key_value,
              named_struct('us', 40L, 'ingest', 1L, 'arrived_us', 40L, 'intake', 2L, 'place', 3L) as arrival_moment, cast(null as string) as rejection_outlet,
              cast(null as {% raw %}{{ row_type('claim') }}{% endraw %}) as claim, 'orders' as ruleset, 'm' as message_id, '5' as sort_key, 40L as arrived_us, false as is_last,
              cast(null as bigint) as sequence_total, cast(null as bigint) as linked_number, cast(null as string) as message_type, cast(null as map<string, string>) as properties, 'b' as body, 'r' as raw_record,
              cast(null as string) as rejection_reason, cast(null as string) as rejection_detail
      - input: ref('int_resequencer__carried_forward')
        format: sql
        rows: |
          select
              disposition, reason, 'orders' as order_group, name as sequence_id, 1L as epoch, cast(number as bigint) as sequence_number,
              cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as key_value, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as last_key_value,
              case when number is not null then 2L end as intake, 3L as place, 1L as ingest, timestamp_micros(50) as effective_arrived_at, timestamp_micros(40) as arrived_at,
              cast(null as string) as rejection_outlet, cast(null as string) as rejection_reason, cast(null as string) as detail, 'orders' as ruleset, 'm' as message_id,
              's' as sort_key, false as is_last, cast(null as bigint) as sequence_total, cast(null as bigint) as linked_number, cast(null as string) as message_type, cast(null as map<string, string>) as properties,
              'b' as body, 'r' as raw_record, from_json(head, '{% raw %}{{ row_type('sequence_state') }}{% endraw %}') as head, from_json(gap, '{% raw %}{{ row_type('skipped_range') }}{% endraw %}') as gap,
              cast(null as {% raw %}{{ row_type('claim') }}{% endraw %}) as claim, false as is_ready, cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as ready_at, cast(null as timestamp) as baking_since,
              cast(null as bigint) as release_position, cast(null as timestamp) as waits_until
          from values
              ('pending', 'held', 'baking', 6, null, null),
              ('pending', 'after_clock', 'after_clock', 7, null, null),
              ('head', 'open', null, null, '{"threshold": 8}', null),
              ('gap', 'open', null, null, null, '{"range_start": 3, "range_end": 4}'),
              ('claim', 'claimed', null, 9, null, null),
              ('flight', 'sent', null, 1, null, null)
              as ledger (disposition, name, reason, number, head, gap)
      - input: ref('int_resequencer__closed_sequences_reloaded')
        format: sql
        rows: |
          select
              disposition, reason, 'orders' as order_group, name as sequence_id, 1L as epoch, cast(number as bigint) as sequence_number,
              cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as key_value, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as last_key_value,
              case when number is not null then 2L end as intake, 3L as place, 1L as ingest, timestamp_micros(50) as effective_arrived_at, timestamp_micros(40) as arrived_at,
              cast(null as string) as rejection_outlet, cast(null as string) as rejection_reason, cast(null as string) as detail, 'orders' as ruleset, 'm' as message_id,
              's' as sort_key, false as is_last, cast(null as bigint) as sequence_total, cast(null as bigint) as linked_number, cast(null as string) as message_type, cast(null as map<string, string>) as properties,
              'b' as body, 'r' as raw_record, from_json(head, '{% raw %}{{ row_type('sequence_state') }}{% endraw %}') as head, from_json(gap, '{% raw %}{{ row_type('skipped_range') }}{% endraw %}') as gap,
              cast(null as {% raw %}{{ row_type('claim') }}{% endraw %}) as claim, false as is_ready, cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as ready_at, cast(null as timestamp) as baking_since,
              cast(null as bigint) as release_position, cast(null as timestamp) as waits_until
          from values
              ('closed', 'closed', null, null, '{"threshold": 2}', null),
              ('closed', 'closed', null, null, null, '{"range_start": 1, "range_end": 1}')
              as ledger (disposition, name, reason, number, head, gap)
    expect:
      format: csv
      rows: |
        kind,is_new,sequence_id,epoch,number,arrival_moment
        message,true,new,,5,"struct(40, 1, 40, 2, 3)"
        message,false,held,1,6,"struct(50, 1, 40, 2, 3)"
        message,true,after_clock,1,7,"struct(50, 1, 40, 2, 3)"
        state,false,open,1,8,
        range,false,open,1,3,
        claim,false,claimed,1,9,"struct(50, 1, 40, 2, 3)"
        state,false,closed,1,2,
        range,false,closed,1,1,
