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
        description: 'The same as a number: batch and file of the ingest, or the cursor of an existing table.'
      - name: place
        description: Place within the intake, ascending.
      - name: raw_record
        description: The record as it landed.
      - name: undecodable
        description: Why the record cannot be decoded. Null if it can.
      - name: message_id
        description: Id, or a hash of the record and its place.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sequence_number
        description: "The number as received: text, or numeric if the source column is numeric."
      - name: arrived_at
        description: The arrival time (UTC). Null if it cannot be read.
      - name: file_path
        description: >
          The file that contained the record. Null for a table. This column, parts and has_invalid_parts exist only with
          resequencer__subscriptions.
      - name: parts
        description: The parts of the message (name, content, content_type, is_body). Null if it has only a body.
      - name: has_invalid_parts
        description: Whether it is undecodable because of its parts.
      - name: sequence_id
        description: The sequence id, as received.
      - name: sequence_total
        description: The number of messages in the sequence, according to this message.
      - name: is_last
        description: Whether the message is flagged as the last of its sequence.
      - name: arrived_at_text
        description: arrived_at as received, as text.
      - name: message_type
        description: The message type, as received.
      - name: properties
        description: The message properties, as received.
      - name: body
        description: The message body, as received.
