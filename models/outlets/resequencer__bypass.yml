anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__bypass
    description: >
      Messages that can no longer be released in order. One row is one message.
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
        description: The batch that decided the verdict.
      - name: bypassed_at
        data_type: timestamp
        description: >
          The effective arrival of the message (UTC): the later of arrived_at and the clock of the run before the one that read it.
      - name: reason
        data_type: string
        description: Why the message was bypassed. The section Reasons of docs/troubleshooting.md explains each value.
        data_tests:
          - not_null: {config: *unless_lean}
          - known_reason:
              arguments: {outlet: bypass}
              config: *unless_lean
      - name: late_by_ms
        data_type: bigint
        description: >
          For a late message, the milliseconds from the release of the highest number released by then to its own effective arrival.
