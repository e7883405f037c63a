version: 2

models:
  - name: resequencer__bypass
    description: >
      Messages out of order: they can no longer be released in order, and are passed on beside it. One row
      is one message.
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
        description: Batch in which the verdict fell.
      - name: bypassed_at
        data_type: timestamp
        description: 'Effective arrival of the message (UTC): arrived_at, or the clock of the run before the one that took it in, where that is later.'
      - name: reason
        data_type: string
        description: Why the message was bypassed. The section Reasons of docs/semantics.md explains each value.
        data_tests:
          - not_null
          - known_reason:
              arguments: {outlet: bypass}
      - name: late_by_ms
        data_type: bigint
        description: 'Of a late message: effective arrival - release of the threshold then in force, in milliseconds.'
