models:
  - name: int_resequencer__held_stand_ins
    description: >
      Stand-ins that will be released together with a message that waits for earlier deliveries. One row per stand-in. It is empty without
      stand-ins or without acknowledgements.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: ruleset
        description: Ruleset of the sequence.
      - name: order_group
        description: "The order group: the ruleset's name, or the order_group that it shares with others."
      - name: sequence_id
        description: "Group the messages are ordered in; '' where a ruleset has one group for all."
      - name: epoch
        description: Starts at 1, and grows each time the sequence restarts (reopen, reset, restart).
      - name: message_id
        description: An id such as "stand-in 2 of orders/order-7", unique over all sequences.
      - name: sequence_number
        description: "The number that it stands in for."
      - name: release_position
        description: Its future release position within the sequence, from 1.
      - name: batch_id
        description: "The newest batch."
      - name: waiting_since
        description: When the message after it became ready.
      - name: properties
        description: The properties from its ruleset's stand_in setting.
      - name: body
        description: The body from its ruleset's stand_in setting.
