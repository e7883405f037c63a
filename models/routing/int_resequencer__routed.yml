models:
  - name: int_resequencer__routed
    description: >
      Every record with the first ruleset that it matches, its sequence and its key, or the reason why it cannot be ordered. One row
      is one message. With resequencer__subscriptions, one row is either a record that is not a valid message, or a message in the
      queue of one ordered subscription. That subscription is then its ruleset.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: ruleset
        description: First ruleset matched.
      - name: order_group
        description: The order group of that ruleset.
      - name: group_key
        description: "The sequence within the order group: the result of group_by."
      - name: sequence_number
        description: The key as a number. Null for double, decimal and string keys, which are in key_value.
      - name: sort_key
        description: The key as text.
      - name: rejection_outlet
        description: failure, nohit, or bypass with an outlink. Null if the message can be ordered.
      - name: rejection_reason
        description: Reason of a failure or bypass.
      - name: rejection_detail
        description: The exact problem, in words.
      - name: enqueued_us
        description: >
          When it entered the queue, in microseconds since 1970. This column, entered_as and routed_by exist only with
          resequencer__subscriptions.
      - name: entered_as
        description: Its order among the messages that entered the queue at the same time.
      - name: routed_by
        description: The MessageBox batch that put it in the queue. Null if the record is not a valid message.
      - name: intake_cursor
        description: The growing column by which new records are found, in its original type.
      - name: intake
        description: >
          The source of the record: ingest x 2^24 + the number of the file. For a table, the cursor. For outcomes and actions, their
          intake in resequencer__inputs.
      - name: place
        description: The position within the intake, ascending within a file. For a table, a hash of the row.
      - name: message_id
        description: The message id as received, or one derived from the message's place.
      - name: key_value
        description: The key, if it cannot be stored as a bigint (row key_value).
      - name: linked_number
        description: "The last number that the message covers (span_to), or the key of the message before it (previous)."
      - name: claim
        description: The id by which claims find the message, and whether it is a claim itself (row claim).
      - name: arrived_at
        description: When the message reached the resequencer, according to its record (UTC).
      - name: is_last
        description: Whether the message is flagged as the last of its sequence.
      - name: sequence_total
        description: The number of messages in the sequence, according to this message.
      - name: message_type
        description: The message type, as received.
      - name: properties
        description: The message properties, as received.
      - name: body
        description: The message body, as received.
      - name: raw_record
        description: The record as it landed.
