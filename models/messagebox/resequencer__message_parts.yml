version: 2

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
          - not_null
          - relationships:
              arguments: {to: ref('resequencer__spool'), field: message_uid}
      - name: part_uid
        data_type: string
        description: Uid of the part (MessageParts.uidPartID).
        data_tests:
          - unique
          - not_null
          - relationships:
              arguments: {to: ref('resequencer__parts'), field: part_uid}
      - name: part_name
        data_type: string
        description: Name of the part (MessageParts.nvcPartName); parts of a message may share one. Null if its sender gave none.
      - name: is_body
        data_type: int
        description: '1: it is the body part; 0: it is not (MessageParts.nBodyPart).'
        data_tests:
          - not_null
          - accepted_values:
              arguments: {values: [0, 1], quote: false}
      - name: ordinal
        data_type: int
        description: Which part of the message it is, from 1.
