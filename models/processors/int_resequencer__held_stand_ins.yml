models:
  - name: int_resequencer__held_stand_ins
    description: >
      Stand-ins that will be released together with a message that waits for earlier deliveries. One row per stand-in. It is empty without
      stand-ins or without acknowledgements.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: ruleset
        description: Ruleset of the sequence.
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: message_id
        description: "{{ doc('resequencer__message_id__of_stand_in') }}"
      - name: sequence_number
        description: "The number that it stands in for."
      - name: release_position
        description: "{{ doc('resequencer__release_position') }} This is the future position of the stand-in."
      - name: batch_id
        description: "The newest batch."
      - name: waiting_since
        description: When the message after it became ready.
      - name: properties
        description: The properties from its ruleset's stand_in setting.
      - name: body
        description: The body from its ruleset's stand_in setting.
