anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__message_parts
    description: >
      The parts of each message, as in BizTalk's table MessageParts, which links Spool and Parts. One row per part. Built only with
      resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: message_uid
        data_type: string
        description: Uid of the message (MessageParts.uidMessageID).
        data_tests:
          - not_null: {config: *unless_lean}
          - relationships:
              arguments: {to: ref('resequencer__spool'), field: message_uid}
              config: *unless_lean
      - name: part_uid
        data_type: string
        description: Uid of the part (MessageParts.uidPartID).
        data_tests:
          - unique: {config: *unless_lean}
          - not_null: {config: *unless_lean}
          - relationships:
              arguments: {to: ref('resequencer__parts'), field: part_uid}
              config: *unless_lean
      - name: part_name
        data_type: string
        description: Name of the part (MessageParts.nvcPartName); parts of a message may share one. Null if its sender gave none.
      - name: is_body
        data_type: int
        description: '1: it is the body part; 0: it is not (MessageParts.nBodyPart).'
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments: {values: [0, 1], quote: false}
              config: *unless_lean
      - name: ordinal
        data_type: int
        description: Which part of the message it is, from 1.
