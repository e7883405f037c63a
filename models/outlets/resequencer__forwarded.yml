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
        description: The message id. For a message without an id, a hash of its record and place.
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
        description: >
          The sequence_id after forwarding. Null or empty if the rule's action left none. The message is then in
          resequencer__failure.
      - name: arrived_at
        data_type: timestamp
        description: When it reached the resequencer (UTC).
      - name: intake
        data_type: bigint
        description: "The source of the record: the ingest batch and file, or the cursor of an existing table."
      - name: place
        data_type: bigint
        description: The position of the record within its intake.
