anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__message_props
    description: >
      The routing properties of messages that are not routed yet, as in BizTalk's table MessageProps. One row per message and property.
      After a complete run, only messages later than the clock remain. The context of routed messages is in resequencer__spool. Built only
      with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [message_uid, property]
          config: *unless_lean
    columns:
      - name: batch_uid
        data_type: string
        description: Uid of the next batch (MessageProps.uidBatchID).
      - name: message_uid
        data_type: string
        description: Uid of the message (MessageProps.uidMessageID).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: property_uid
        data_type: string
        description: Uid of the property (MessageProps.uidPropID), made of its name.
      - name: property
        data_type: string
        description: Name of the property.
      - name: value
        data_type: string
        description: Its value, as text (MessageProps.vtPropValue).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: number
        data_type: decimal(38,18)
        description: The value as a number. Null if it is not numeric.
      - name: source
        data_type: string
        description: system (every message has it) or promoted (by its pipeline).
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [system, promoted]
              config: *unless_lean
