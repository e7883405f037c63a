models:
  - name: int_resequencer__box_parts
    description: One row per part of a published message, with its content.
    columns:
      - name: message_uid
        description: The message it belongs to.
      - name: part_uid
        description: Its uid, derived from the message's uid and ordinal.
      - name: ordinal
        description: Which part of the message it is, from 1.
      - name: part_name
        description: Its name; two parts of a message may share one. Null where the sender gave none.
      - name: is_body
        description: Whether it is the body part.
      - name: content
        description: Its content, as text.
      - name: content_type
        description: The content type given by its sender.
      - name: intake
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"

unit_tests:
  - name: int_resequencer__box_parts__one_row_a_part
    model: int_resequencer__box_parts
    description: Each part of a published message appears in order, with its uid. Unpublished messages have no rows.
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    given:
      - input: ref('int_resequencer__box_publish_times')
        format: sql
        rows: |
          select 1L as intake, 0L as place, timestamp_seconds(1) as published_at
      - input: ref('int_resequencer__publications')
        format: sql
        rows: |
          select
              1L as intake, place, 'b95e4874-e64b-58db-b3fb-dc616fd267c7' as message_uid,
              array(
                  named_struct('name', 'body', 'content', 'text', 'content_type', cast(null as string), 'is_body', true),
                  named_struct('name', 'body', 'content', cast(null as string), 'content_type', 'application/pdf', 'is_body', false)
              ) as parts
          from values (0L), (1L) as messages (place)
    expect:
      format: dict
      rows:
        - {ordinal: 1, part_uid: 46701b1f-8799-5ec5-bc89-8d587f23cccb, part_name: body, is_body: true, content: text, content_type: null}
        - {ordinal: 2, part_uid: 3d4389f0-30c2-5e5d-9feb-aa35905ed499, part_name: body, is_body: false, content: null, content_type: application/pdf}
