version: 2

models:
  - name: int_resequencer__forwarded
    description: >
      Every record of stg_resequencer__records, changed as the first forwarding rule that takes it says
      (resequencer__forwarding): sequence_id, message_type and properties as its action sets them, everything else
      as it came. One row is one record, good or bad.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: entity
        description: Where it came from, its property entity; null where nothing is forwarded.
      - name: original_sequence_id
        description: Its sequence_id as it came.
      - name: forwarded_by
        description: 'First forwarding rule that takes it; null: none.'
      - name: forwarding_problem
        description: 'Why the action leaves no session id; null: it does not, or sets none.'
      - name: intake_cursor
        description: "Ever-growing column by which new records are found, in its own type."
      - name: intake
        description: "What it was taken in with: ingest x 2^24 + number of the file; of a table, the cursor. Of deliveries and actions that of resequencer__inputs."
      - name: place
        description: "Place within its intake: in the file, ascending; of a table, a hash of the row."
      - name: raw_record
        description: "The record as it landed."
      - name: undecodable
        description: "What cannot be read of it; null: all can."
      - name: message_id
        description: "Id of the message; a hash of its record and place where it has none."
      - name: sequence_id
        description: "Which sequence it belongs to: as it came, or as a rule sets it."
      - name: sequence_number
        description: "Its number, as it came."
      - name: sequence_total
        description: "How many messages its sequence has, as the message says."
      - name: is_last
        description: "Whether the message says that it is the last of its sequence."
      - name: arrived_at
        description: "When the message reached the resequencer, as it says (UTC)."
      - name: arrived_at_text
        description: "arrived_at as it came, as text."
      - name: message_type
        description: "Type of the message, as it came."
      - name: properties
        description: "Properties of the message, as they came."
      - name: body
        description: "Contents of the message, as they came."
      - name: file_path
        description: 'The file it stood in; null of a table. With resequencer__subscriptions only, as the columns below.'
      - name: parts
        description: 'Its parts (name, content, content_type, is_body); null: it has none but its body.'
      - name: has_invalid_parts
        description: 'Whether it is undecodable because of its parts.'
