anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__failure
    description: >
      Messages that could not be processed. One row is one message, with its raw record.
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
      - name: failed_at
        data_type: timestamp
        description: The effective arrival of the message (UTC). Null if it has no arrival time.
      - name: reason
        data_type: string
        description: Why the message failed. The section Reasons of docs/troubleshooting.md explains each value.
        data_tests:
          - not_null: {config: *unless_lean}
          - known_reason:
              arguments: {outlet: failure}
              config: *unless_lean
      - name: detail
        data_type: string
        description: The exact problem, in words. For a faulty record it names the file.
      - name: raw_record
        data_type: string
        description: >
          The record as it landed. Null for a message that expired or was dropped, because held messages do not keep their raw
          record.
