anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__released
    description: >
      Messages that were released, in order. One row is one message released. A row is written once and never changes.
      resequencer__delivery shows what happened to the message afterwards.
    access: public
    config:
      # A contract must list every column, and YAML cannot list those of a setting.
      contract: {enforced: "{{ (not var('resequencer__passthrough_columns', none)) | as_bool }}"}
    data_tests:
      - unique_together:
          config: {tags: [resequencer_guarantee]}
          arguments:
            columns: [ruleset, sequence_id, release_position]
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__ruleset__of_message') }} Null if the message was rejected before matching."
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: message_id
        data_type: string
        description: "{{ doc('resequencer__message_id') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sequence_number
        data_type: bigint
        description: "{{ doc('resequencer__sequence_number__of_message') }}"
      - name: sort_key
        data_type: string
        description: "{{ doc('resequencer__sort_key') }}"
      - name: arrived_at
        data_type: timestamp
        description: "{{ doc('resequencer__arrived_at') }}"
      - name: is_last
        data_type: boolean
        description: "{{ doc('resequencer__is_last') }}"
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
        description: "{{ doc('resequencer__batch_id__of_verdict') }}"
      - name: released_at
        data_type: timestamp
        description: When the message was released (event time, UTC). It follows from the arrival times, not from when a run took place.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: release_position
        data_type: bigint
        description: "{{ doc('resequencer__release_position') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: waited_ms
        data_type: bigint
        description: Milliseconds from arrived_at to released_at.
      - name: is_stand_in
        data_type: boolean
        description: "Whether the row is a stand-in: a placeholder for a missing message."
      - name: epoch
        data_type: bigint
        description: "{{ doc('resequencer__epoch') }}"
