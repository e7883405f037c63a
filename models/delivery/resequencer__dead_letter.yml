version: 2

models:
  - name: resequencer__dead_letter
    description: >
      Messages given up after a failed delivery (on_failure: dead_letter or park). One row is one message, from when it was
      first given up.
    access: public
    config:
      # A contract must list every column, and YAML cannot list those of a setting.
      contract: {enforced: "{{ (not var('resequencer__passthrough_columns', none)) | as_bool }}"}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, release_position]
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
        description: Type of the message, as it came, or as format of its ruleset wants it.
      - name: properties
        data_type: map<string,string>
        description: Properties of the message, as they came, or as set_properties and format of its ruleset want them.
      - name: body
        data_type: string
        description: Body, unchanged, or as format of its ruleset wants it.
      - name: batch_id
        data_type: bigint
        description: Batch in which the verdict fell.
      - name: dead_lettered_at
        data_type: timestamp
        description: When its failed delivery was reported.
        data_tests:
          - not_null
      - name: detail
        data_type: string
        description: What the outcome says besides.
      - name: redriven_at
        data_type: timestamp
        description: When it was first handed on again, by a resend or a resume; null where it was not.
      - name: release_position
        data_type: bigint
        description: Its place among the released messages of its group.
      - name: epoch
        data_type: bigint
        description: 1; one more each time the sequence started again (reopen, reset).
