anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: stg_resequencer__records
    description: >
      Decodes every raw record into the canonical columns. One row is one record, valid or not.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: intake_cursor
        description: The growing column by which new records are found, in its original type.
      - name: intake
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: raw_record
        description: The record as it landed.
      - name: undecodable
        description: Why the record cannot be decoded. Null if it can.
      - name: message_id
        description: "{{ doc('resequencer__message_id') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sequence_number
        description: "The number as received: text, or numeric if the source column is numeric."
      - name: arrived_at
        description: "{{ doc('resequencer__arrived_at') }} Null if the time cannot be read."
      - name: file_path
        description: >
          The file that contained the record. Null for a table. This column, parts and has_invalid_parts exist only with
          resequencer__subscriptions.
      - name: parts
        description: The parts of the message (name, content, content_type, is_body). Null if it has only a body.
      - name: has_invalid_parts
        description: Whether it is undecodable because of its parts.
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id__of_record') }} It is the value as received."
      - name: sequence_total
        description: The number of messages in the sequence, according to this message.
      - name: is_last
        description: "{{ doc('resequencer__is_last') }}"
      - name: arrived_at_text
        description: arrived_at as received, as text.
      - name: message_type
        description: "{{ doc('resequencer__message_type__as_received') }}"
      - name: properties
        description: "{{ doc('resequencer__properties__as_received') }}"
      - name: body
        description: "{{ doc('resequencer__body__as_received') }}"
