models:
  - name: int_resequencer__outcomes_and_actions
    description: >
      Delivery outcomes and operator actions. One row is one input that this run reads, or that an earlier run carried forward
      because it was later than its clock.
    columns:
      - name: kind
        description: "delivery or action; unreadable for a file that cannot be read to its end."
      - name: record
        description: The input as received, with all fields as text (row input).
      - name: raw_record
        description: The raw record of the input.
      - name: ruleset
        description: "The ruleset it names, or the only one there is. Null if neither."
      - name: order_group
        description: "{{ doc('resequencer__order_group') }} Null for an outcome that names no sequence."
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id__of_input') }} Null for an outcome that names no sequence."
      - name: intake
        description: The intake of its file or batch.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: stated_us
        description: The time stated in the input.
      - name: at_us
        description: "When it takes effect: no earlier than the clock of the run before the one that read it."
      - name: was_late
        description: Whether a run's clock had reached its time before it was read.
      - name: moment
        description: Its position in the order of all events (row moment).
      - name: is_later
        description: "Whether it is later than the clock."
      - name: late_from_ingest
        description: >
          If its time equals the clock of a run, the first ingest of messages after that run. Otherwise null.
      - name: fault
        description: What is wrong with the input itself (reason, detail). Null if it is valid.

unit_tests:
  - name: int_resequencer__outcomes_and_actions__left_by_an_earlier_run
    model: int_resequencer__outcomes_and_actions
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100 s. No input is new, so only the inputs carried from the previous run apply. 1 is due, and 2 is still later
      than the clock. 3 is an action, which comes after the outcomes of the same time. 4 has the id of 3 with other contents. 5
      repeats 3 and gives no row. 6 names its sequence, and 7 has no outcome. Held messages and rows of older runs are not read.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100000000, previous: 6, previous_clock_us: 50000000, arrivals_from: 3, arrivals_to: 4, inputs_from: null, inputs_to: null,
          begins_anew: false, is_idle: false, is_rebuild: false, has_closed: false}
        ledger_relation: >
          (
              select
                  disposition, cast(batch_group as bigint) as batch_group, kind as reason, 33554433L as intake, cast(place as bigint) as place, record as raw_record,
                  timestamp_seconds(at) as effective_arrived_at, from_json(record, 'struct<message_id: string, outcome: string, detail: string, attempt: string, consumer: string, begun_at: string, action_id: string, action: string, ruleset: string, sequence_id: string, from_number: string, to_number: string, `by`: string, why: string, `at`: string>') as input
              from values
                  (1, 'delivery', 60, '{"message_id": "m", "outcome": "delivered", "at": "1970-01-01T00:01:00Z"}', 'input', 6),
                  (2, 'delivery', 101, '{"message_id": "m", "outcome": "delivered", "at": "1970-01-01T00:01:41Z"}', 'input', 6),
                  (3, 'action', 60, '{"action_id": "a", "action": "resume", "sequence_id": "s", "at": "1970-01-01T00:01:00Z"}', 'input', 6),
                  (4, 'action', 60, '{"action_id": "a", "action": "close", "sequence_id": "s", "at": "1970-01-01T00:01:00Z"}', 'input', 6),
                  (5, 'action', 60, '{"action_id": "a", "action": "resume", "sequence_id": "s", "at": "1970-01-01T00:01:00Z"}', 'input', 6),
                  (6, 'delivery', 60, '{"message_id": "m", "outcome": "failed", "sequence_id": "s", "at": "1970-01-01T00:01:00Z"}', 'input', 6),
                  (7, 'delivery', 60, '{"message_id": "m", "at": "1970-01-01T00:01:00Z"}', 'input', 6),
                  (8, 'delivery', 60, '{"message_id": "m", "outcome": "delivered", "at": "1970-01-01T00:01:00Z"}', 'input', 5),
                  (9, 'delivery', 60, '{"message_id": "m", "outcome": "delivered", "at": "1970-01-01T00:01:00Z"}', 'pending', 6)
                  as ledger (place, kind, at, record, disposition, batch_group)
          )
      vars:
        resequencer__actions: null
        resequencer__deliveries: null
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number, 6L as previous
    expect:
      format: dict
      rows:
        - {place: 1, kind: delivery, order_group: null, sequence_id: null, at_us: 60000000, moment: 'struct(60000000, -4611686018427387902, 60000000, 33554433, 1)', is_later: false, fault: null}
        - {place: 2, kind: delivery, order_group: null, sequence_id: null, at_us: 101000000, moment: 'struct(101000000, -4611686018427387902, 101000000, 33554433, 2)', is_later: true, fault: null}
        - {place: 3, kind: action, order_group: orders, sequence_id: s, at_us: 60000000, moment: 'struct(60000000, -2305843009213693950, 60000000, 33554433, 3)', is_later: false, fault: null}
        - {place: 4, kind: action, order_group: orders, sequence_id: s, at_us: 60000000, moment: 'struct(60000000, -2305843009213693950, 60000000, 33554433, 4)', is_later: false, fault: 'struct("repeated_action_id", "another action has this id")'}
        - {place: 6, kind: delivery, order_group: orders, sequence_id: s, at_us: 60000000, moment: 'struct(60000000, -4611686018427387902, 60000000, 33554433, 6)', is_later: false, fault: null}
        - {place: 7, kind: delivery, order_group: null, sequence_id: null, at_us: 60000000, moment: 'struct(60000000, -4611686018427387902, 60000000, 33554433, 7)', is_later: false, fault: 'struct("missing_field", "outcome")'}
