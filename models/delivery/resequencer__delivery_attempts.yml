anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__delivery_attempts
    description: >
      Every delivery attempt: on release, or by a retry, a resume or a resend. One row is one attempt for one message or stand-in
      (docs/deliveries.md). The view is empty without resequencer__deliveries.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, release_position, attempt]
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: The ruleset that matched the message. Null if the message was rejected before matching.
      - name: sequence_id
        data_type: string
        description: >
          The sequence of the message: its sequence_id, or the result of group_by. It is '' if the ruleset puts all messages in one
          sequence.
      - name: message_id
        data_type: string
        description: The message id. For a message without an id, a hash of its record and place.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sequence_number
        data_type: bigint
        description: 'Number in the sequence. For key_type time it is microseconds since 1970. Null for other keys that are not integers.'
      - name: sort_key
        data_type: string
        description: The key as text, after key_substitution if that is set.
      - name: arrived_at
        data_type: timestamp
        description: When the message reached the resequencer (UTC).
      - name: is_last
        data_type: boolean
        description: Whether the message is flagged as the last of its sequence.
      - name: message_type
        data_type: string
        description: The message type, after the ruleset's format if that is set.
      - name: properties
        data_type: map<string,string>
        description: The message properties, after the ruleset's set_properties and format if those are set.
      - name: body
        data_type: string
        description: The message body, after the ruleset's format if that is set.
      - name: batch_id
        data_type: bigint
        description: The batch that decided the verdict.
      - name: attempt
        data_type: bigint
        description: "The number of the attempt for this message: 1, 2, 3 …"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sent_at
        data_type: timestamp
        description: When the attempt was sent.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: outcome
        data_type: string
        description: delivered or failed. Null until an outcome is reported.
        data_tests:
          - accepted_values:
              arguments:
                values: [delivered, failed]
              config: *unless_lean
      - name: at
        data_type: timestamp
        description: The time of the outcome. Like an effective arrival, it is never before the clock of the previous run.
      - name: detail
        data_type: string
        description: The explanation in the outcome.
      - name: consumer
        data_type: string
        description: The consumer that delivered the message, if the outcome names it. For a processor, its name.
      - name: begun_at
        data_type: timestamp
        description: When that consumer began the delivery, if the outcome reports it.
      - name: release_position
        data_type: bigint
        description: Its position among the released messages of its sequence.
      - name: epoch
        data_type: bigint
        description: Starts at 1, and grows by one each time the sequence restarts (reopen, reset, restart).
