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
        description: "{{ doc('resequencer__ruleset__of_message') }} If several match, it is the first."
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: group_key
        description: "The sequence within the order group: the result of group_by."
      - name: sequence_number
        description: The key as a number. Null for double, decimal and string keys, which are in key_value.
      - name: sort_key
        description: "{{ doc('resequencer__sort_key') }}"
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
        description: >-
          {{ doc('resequencer__intake__of_message') }}
          For outcomes and actions, it is their intake in resequencer__inputs.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: message_id
        description: "{{ doc('resequencer__message_id') }}"
      - name: key_value
        description: The key, if it cannot be stored as a bigint (row key_value).
      - name: linked_number
        description: "The last number that the message covers (span_to), or the key of the message before it (previous)."
      - name: claim
        description: The id by which claims find the message, and whether it is a claim itself (row claim).
      - name: arrived_at
        description: "{{ doc('resequencer__arrived_at') }}"
      - name: is_last
        description: "{{ doc('resequencer__is_last') }}"
      - name: sequence_total
        description: The number of messages in the sequence, according to this message.
      - name: message_type
        description: "{{ doc('resequencer__message_type__as_received') }}"
      - name: properties
        description: "{{ doc('resequencer__properties__as_received') }}"
      - name: body
        description: "{{ doc('resequencer__body__as_received') }}"
      - name: raw_record
        description: The record as it landed.
