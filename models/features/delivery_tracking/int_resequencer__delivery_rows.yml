models:
  - name: int_resequencer__delivery_rows
    description: >
      Facts about deliveries and actions as rows of the ledger. One row is one row of the ledger.
    columns:
      - name: disposition
        description: "attempt, flight, course, dead_letter, applied, rejected or input."
      - name: due_at
        description: When an input that is later than the clock takes effect, or when the next automatic attempt is sent.

unit_tests:
  - name: int_resequencer__delivery_rows__of_facts
    model: int_resequencer__delivery_rows
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The batch is 7, and times are in microseconds. A tracked message is due at its next attempt. An input that is later than the
      clock is due at its own time, and is not an attempt. A fact about a message has the message's ingest position. Any other fact
      has that of its outcome or action.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders, expire_after: 1h}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number
      - input: ref('int_resequencer__delivery_facts')
        format: sql
        rows: |
          select
              1L as sequence_hash, 'orders' as order_group, 'a' as sequence_id, 'raw' as raw_record,
              from_json(delivery_fact, '{% raw %}{{ row_type('attempt') }}{% endraw %}') as delivery_fact
          from values
              ('{"fact": "attempt", "number": 1, "intake": 5, "place": 6, "message_id": "m", "ruleset": "r", "epoch": 1, "attempt": 1, "sent_us": 10, "outcome": "delivered", "at_us": 30, "input_intake": 8, "input_place": 9}'),
              ('{"fact": "course", "number": 2, "intake": 5, "place": 7, "message_id": "n", "ruleset": "r", "epoch": 1, "attempt": 1, "sent_us": 10, "course": {"due": {"us": 90}}}'),
              ('{"fact": "input", "reason": "delivery", "message_id": "o", "at_us": 120, "input": {"message_id": "o"}, "input_intake": 8, "input_place": 3}'),
              ('{"fact": "rejected", "reason": "unknown_message", "detail": "no message", "message_id": "x", "at_us": 40, "input": {"message_id": "x"}, "input_intake": 8, "input_place": 4}')
              as facts (delivery_fact)
    expect:
      format: csv
      rows: |
        disposition,batch_id,batch_group,message_id,sequence_number,epoch,intake,place,effective_arrived_at,settled_at,due_at,reason,detail,raw_record,is_stand_in
        attempt,7,7,m,1,1,5,6,1970-01-01 00:00:00.00001,1970-01-01 00:00:00.00003,,,,raw,false
        course,7,7,n,2,1,5,7,1970-01-01 00:00:00.00001,,1970-01-01 00:00:00.00009,,,raw,false
        input,7,7,o,,,8,3,1970-01-01 00:00:00.00012,1970-01-01 00:00:00.00012,1970-01-01 00:00:00.00012,delivery,,raw,false
        rejected,7,7,x,,,8,4,1970-01-01 00:00:00.00004,1970-01-01 00:00:00.00004,,unknown_message,no message,raw,false
