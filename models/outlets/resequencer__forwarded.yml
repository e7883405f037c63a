anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__forwarded
    description: >
      Messages that were forwarded into another session, with the entity that each came from. One row is one message that matches a
      current rule of resequencer__forwarding, even if no run has judged it yet. To find it in resequencer__ledger, join on intake
      and place, where disposition is a final verdict or pending in the newest batch. To find it in an outlet, join on message_id.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [intake, place]
          config: *unless_lean
    columns:
      - name: message_id
        data_type: string
        description: "{{ doc('resequencer__message_id') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: entity
        data_type: string
        description: The value of the property entity on arrival. Null if the message has no such property.
      - name: forwarded_by
        data_type: string
        description: The first forwarding rule that matched.
      - name: original_sequence_id
        data_type: string
        description: The sequence_id as received.
      - name: sequence_id
        data_type: string
        description: >-
          {{ doc('resequencer__sequence_id__of_record') }}
          Forwarding has been applied. Null or empty if the rule's action left no id. The message is then in
          resequencer__failure.
      - name: arrived_at
        data_type: timestamp
        description: "{{ doc('resequencer__arrived_at') }}"
      - name: intake
        data_type: bigint
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        data_type: bigint
        description: "{{ doc('resequencer__place__in_intake') }}"
