anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__delivery
    description: >
      The delivery status of released messages. One row is one released message or stand-in (on_gap: stand_in). It needs
      resequencer__deliveries.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, release_position]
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
      - name: status
        data_type: string
        description: >
          sent: there is no outcome yet. delivered: an attempt succeeded. failed: the delivery failed, and the sequence waits.
          dead_lettered: the message was given up.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [sent, delivered, failed, dead_lettered]
              config: *unless_lean
      - name: attempts
        data_type: bigint
        description: How often the message has been sent.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: last_detail
        data_type: string
        description: The explanation in its latest outcome.
      - name: first_sent_at
        data_type: timestamp
        description: When the message was first sent.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: settled_at
        data_type: timestamp
        description: >
          When the message was first delivered or given up. Null until then. A parked message is settled only when it is delivered.
      - name: release_position
        data_type: bigint
        description: Its position among the released messages of its sequence.
      - name: epoch
        data_type: bigint
        description: Starts at 1, and grows by one each time the sequence restarts (reopen, reset, restart).
