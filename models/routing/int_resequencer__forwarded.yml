models:
  - name: int_resequencer__forwarded
    description: >
      Every record of stg_resequencer__records, after the first matching rule of resequencer__forwarding. The rule's action can set
      sequence_id, message_type and properties. All other columns are unchanged. One row is one record, valid or not.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: entity
        description: "The entity that the message came from: its property entity. Null without forwarding rules or subscriptions."
      - name: original_sequence_id
        description: The sequence_id as received.
      - name: forwarded_by
        description: The first forwarding rule that matches. Null if none does.
      - name: forwarding_problem
        description: Why the action leaves no session id. Null if it leaves one, or does not set it.
      - name: intake_cursor
        description: The growing column by which new records are found, in its original type.
      - name: intake
        description: >-
          {{ doc('resequencer__intake__of_message') }}
          For outcomes and actions, it is their intake in resequencer__inputs.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: raw_record
        description: The record as it landed.
      - name: undecodable
        description: Why the record cannot be decoded. Null if it can.
      - name: message_id
        description: "{{ doc('resequencer__message_id') }}"
      - name: sequence_id
        description: >-
          {{ doc('resequencer__sequence_id__of_record') }}
          It is the value as received, unless a forwarding rule sets it.
      - name: sequence_number
        description: The sequence number, as received.
      - name: sequence_total
        description: The number of messages in the sequence, according to this message.
      - name: is_last
        description: "{{ doc('resequencer__is_last') }}"
      - name: arrived_at
        description: "{{ doc('resequencer__arrived_at') }}"
      - name: arrived_at_text
        description: arrived_at as received, as text.
      - name: message_type
        description: "{{ doc('resequencer__message_type__as_received') }}"
      - name: properties
        description: "{{ doc('resequencer__properties__as_received') }}"
      - name: body
        description: "{{ doc('resequencer__body__as_received') }}"
      - name: file_path
        description: >
          The file that contained the record. Null for a table. This column, parts and has_invalid_parts exist only with
          resequencer__subscriptions.
      - name: parts
        description: The parts of the message (name, content, content_type, is_body). Null if it has only a body.
      - name: has_invalid_parts
        description: 'Whether it is undecodable because of its parts.'
