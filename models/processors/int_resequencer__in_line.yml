models:
  - name: int_resequencer__in_line
    description: >
      The messages that processors can deliver without another run, as of the newest run. One row per message that is in flight, has failed,
      or is held only for earlier deliveries. A stand-in has a row until an outcome is reported for it or for a later message. It is empty
      without resequencer__deliveries.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: release_position
        description: Release position within the sequence, from 1. For a held message, its future position.
      - name: verdict
        description: released, or pending.
      - name: attempt
        description: The attempt to deliver. Null if the delivery has failed and no retry is requested.
      - name: waiting_since
        description: When that attempt was sent. For a held message, when it became ready.
      - name: waits_for
        description: >
          deliveries: all earlier messages of the sequence must be delivered or given up first. failures: it waits only if an earlier
          delivery has failed. Null: it neither waits nor blocks (a resend of a settled message).
      - name: failure_stops
        description: Whether a failure of this attempt blocks later messages.
      - name: is_failed
        description: Whether it has failed, and blocks later messages until it is delivered.
      - name: outcome
        description: For a held message, an outcome that has already been reported. It takes effect once the earlier messages are settled.
      - name: ruleset
        description: "Ruleset that took the message."
      - name: order_group
        description: "The order group: the ruleset's name, or the order_group that it shares with others."
      - name: sequence_id
        description: "Group the messages are ordered in; '' where a ruleset has one group for all."
      - name: epoch
        description: Starts at 1, and grows each time the sequence restarts (reopen, reset, restart). Null for unordered messages.
      - name: message_id
        description: Id of the message, as received or derived from its place.
      - name: sequence_number
        description: "Number in the sequence; null where the key is no integer."
      - name: batch_id
        description: "Batch that released the message."
      - name: intake
        description: >
          The intake: ingest x 2^24 + file number, or the cursor of a table. For outcomes and actions, the intake in resequencer__inputs.
      - name: place
        description: Position within its intake. It ascends within a file, and is a hash of the row for a table.
