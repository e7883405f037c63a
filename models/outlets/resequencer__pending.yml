version: 2

models:
  - name: resequencer__pending
    description: >
      Messages held, as of the newest batch, and why. One row is one message; it leaves this table when
      its verdict falls.
    access: public
    config:
      meta: {key_tested_by: resequencer__ledger}
      # A contract must list every column, and YAML cannot list those of a setting.
      contract: {enforced: "{{ (not var('resequencer__passthrough_columns', none)) | as_bool }}"}
    columns:
      - name: ruleset
        data_type: string
        description: Ruleset that took the message; null where none was looked for.
      - name: sequence_id
        data_type: string
        description: "Group the message is ordered in: its sequence_id, or what group_by gives; '' where a ruleset has one group for all."
      - name: message_id
        data_type: string
        description: Id of the message; a hash of its record and place where it has none.
        data_tests:
          - not_null
      - name: sequence_number
        data_type: bigint
        description: 'Number in the sequence. For key_type time it is microseconds since 1970. Null for other keys that are not integers.'
      - name: sort_key
        data_type: string
        description: 'The key as text: as it came, or what key_substitution makes of it.'
      - name: arrived_at
        data_type: timestamp
        description: When the message reached the resequencer (UTC).
      - name: is_last
        data_type: boolean
        description: Whether the message says it is the last of its sequence.
      - name: message_type
        data_type: string
        description: Type of the message, as it came.
      - name: properties
        data_type: map<string,string>
        description: Properties of the message, as they came.
      - name: body
        data_type: string
        description: Body, unchanged.
      - name: batch_id
        data_type: bigint
        description: The newest batch; there is no verdict yet.
      - name: reason
        data_type: string
        description: >
          Why the message is held. Most held messages wait for a lower number: blocked_by names that number, and due_at is when the
          wait ends. The reason can change from run to run, because it follows the state of the sequence.
          The section Reasons of docs/semantics.md explains each value.
        data_tests:
          - not_null
          - known_reason:
              arguments: {outlet: pending}
      - name: blocked_by
        data_type: bigint
        description: The number that must come or be given up first, or whose delivery is waited for or has failed.
      - name: blocked_count
        data_type: bigint
        description: Messages held behind the same number.
      - name: freed_by
        data_type: string
        description: What would free it, in words.
      - name: held_ms
        data_type: bigint
        description: Clock of the newest batch - effective arrival, in milliseconds.
      - name: due_at
        data_type: timestamp
        description: 'When it leaves if nothing more arrives (UTC); null: never by time alone.'
