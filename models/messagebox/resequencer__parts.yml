anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__parts
    description: >
      Message contents, as in BizTalk's table Parts. One row per message part. It is a view of resequencer__arrivals, which stores the
      contents once. Built only with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: part_uid
        data_type: string
        description: Uid of the part (Parts.uidPartID).
        data_tests:
          - unique: {config: *unless_lean}
          - not_null: {config: *unless_lean}
          - relationships:
              arguments: {to: ref('resequencer__message_parts'), field: part_uid}
              config: *unless_lean
      - name: part_size
        data_type: bigint
        description: Size of the content in bytes of UTF-8 (Parts.nPartSize); 0 without content.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: part
        data_type: string
        description: The content (Parts.imgPart), as text, unchanged; null without content.
      - name: content_type
        data_type: string
        description: The content type given by its sender.
      - name: intake
        data_type: bigint
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        data_type: bigint
        description: "{{ doc('resequencer__place__in_intake') }}"
