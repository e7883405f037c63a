anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__dead_letter
    description: >
      Messages given up after a failed delivery (on_failure: dead_letter or park). One row is one message, and shows the first time
      it was given up.
    access: public
    config:
      # A contract must list every column, and YAML cannot list those of a setting.
      contract: {enforced: "{{ (not var('resequencer__passthrough_columns', none)) | as_bool }}"}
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
      - name: dead_lettered_at
        data_type: timestamp
        description: When its failed delivery was reported.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: detail
        data_type: string
        description: The explanation in the outcome.
      - name: redriven_at
        data_type: timestamp
        description: When a resend or resume first sent it again. Null if it was not sent again.
      - name: release_position
        data_type: bigint
        description: Its position among the released messages of its sequence.
      - name: epoch
        data_type: bigint
        description: Starts at 1, and grows by one each time the sequence restarts (reopen, reset, restart).
