anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__pending
    description: >
      Messages that are held as of the newest batch, with the reason. One row is one message. The row disappears when the message
      gets a final verdict.
    access: public
    config:
      meta: {key_tested_by: resequencer__ledger}
      # A contract must list every column, and YAML cannot list those of a setting.
      contract: {enforced: "{{ (not var('resequencer__passthrough_columns', none)) | as_bool }}"}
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
        description: The message type, as received.
      - name: properties
        data_type: map<string,string>
        description: The message properties, as received.
      - name: body
        data_type: string
        description: The message body, unchanged.
      - name: batch_id
        data_type: bigint
        description: The newest batch. The message has no final verdict yet.
      - name: reason
        data_type: string
        description: >
          Why the message is held. Most held messages wait for a lower number: blocked_by names that number, and due_at is when the
          wait ends. The reason can change from run to run, because it follows the state of the sequence. The section Reasons of
          docs/troubleshooting.md explains each value.
        data_tests:
          - not_null: {config: *unless_lean}
          - known_reason:
              arguments: {outlet: pending}
              config: *unless_lean
      - name: blocked_by
        data_type: bigint
        description: The number that blocks the message. It is missing and not yet given up, or its delivery is unconfirmed or has failed.
      - name: blocked_count
        data_type: bigint
        description: How many messages the same number blocks.
      - name: freed_by
        data_type: string
        description: What would free the message, in words.
      - name: held_ms
        data_type: bigint
        description: Milliseconds from the effective arrival to the clock of the newest batch.
      - name: due_at
        data_type: timestamp
        description: When the wait ends if nothing more arrives (UTC). Null if time alone never frees the message.
