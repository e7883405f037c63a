version: 2

models:
  - name: int_resequencer__entries_unioned
    description: >
      One row is one thing that takes part in this batch: a message that arrives, or what the batch before left (kind).
      Both are brought to the same columns here, so that what follows need not ask where a row is from.
    columns:
      - name: kind
        description: "message; state (of a sequence), range (that was skipped), claim, left (what has left an open session) or fill (a number that an operator has filled)."
      - name: is_new
        description: Whether it has not been judged in an earlier run. What was later than the clock is new.
      - name: order_group
        description: The order group of its sequence. Null for messages that no ruleset takes.
      - name: sequence_id
        description: The sequence id.
      - name: epoch
        description: The epoch in which it was judged in an earlier run. Null for what has just arrived.
      - name: number
        description: Its number as it is ordered; of a state the threshold, of a range its start. Null if it has none.
      - name: arrival_moment
        description: The moment of its arrival. Null for states and ranges.
      - name: key_value
        description: Its key where keys are values; of a state that of the threshold. Null elsewhere.
      - name: rejection_outlet
        description: Where a message goes that is not ordered at all. Null for all others.
      - name: message
        description: Of a message all that the ordering does not look at, as one column. Null for other kinds.
      - name: extras
        description: What an entry brings along that a new message does not have (row extras). Null for messages that have just arrived and cannot be claimed.

unit_tests:
  - name: int_resequencer__entries_unioned__kinds
    model: int_resequencer__entries_unioned
    description: >
      A message arrives. Carried are a message that is held, one that was later than the clock, a state with threshold 8, a range from 3 on, a claim, and the state and
      the range of a closed sequence. Deliveries in flight are no such thing.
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
