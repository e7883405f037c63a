version: 2

models:
  - name: int_resequencer__routed
    description: >
      Every record with the first ruleset it matches, its group and its key, or the reason why it cannot
      be ordered. One row is one message; with resequencer__subscriptions a message and an ordered subscription whose queue it has
      entered, which is its ruleset, or a record that no message can be made of.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: ruleset
        description: First ruleset matched.
      - name: order_group
        description: What it is ordered together with.
      - name: group_key
        description: 'Group within that: what group_by gives.'
      - name: sequence_number
        description: 'The key as a number; null where its type has none (double, decimal, string: then it is in key_value).'
      - name: sort_key
        description: The key as text.
      - name: rejection_outlet
        description: 'failure, nohit or, with an outlink, bypass; null: it can be ordered.'
      - name: rejection_reason
        description: Reason of a failure or bypass.
      - name: rejection_detail
        description: What exactly is wrong.
      - name: enqueued_us
        description: 'When it entered the queue, in microseconds since 1970. With resequencer__subscriptions only, as the columns below.'
      - name: entered_as
        description: Its place among what entered at the same time.
      - name: routed_by
        description: 'Number of the batch of the MessageBox that put it there; null: no message can be made of it.'
      - name: intake_cursor
        description: "Ever-growing column by which new records are found, in its own type."
      - name: intake
        description: "What it was taken in with: ingest x 2^24 + number of the file; of a table, the cursor. Of deliveries and actions that of resequencer__inputs."
      - name: place
        description: "Place within its intake: in the file, ascending; of a table, a hash of the row."
      - name: message_id
        description: "Id of the message, as it came or made from its place."
      - name: key_value
        description: "The key, where it has no bigint of its own (row key_value)."
      - name: linked_number
        description: "The last number that the message covers (span_to), or the key of the message before it (previous)."
      - name: claim
        description: "What identifies a message to claims, and whether it is one (row claim)."
      - name: arrived_at
        description: "When the message reached the resequencer, as it says (UTC)."
      - name: is_last
        description: "Whether the message says that it is the last of its sequence."
      - name: sequence_total
        description: "How many messages its sequence has, as the message says."
      - name: message_type
        description: "Type of the message, as it came."
      - name: properties
        description: "Properties of the message, as they came."
      - name: body
        description: "Contents of the message, as they came."
      - name: raw_record
        description: "The record as it landed."
