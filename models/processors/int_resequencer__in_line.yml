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
        description: "{{ doc('resequencer__release_position') }} For a held message, it is the future position."
      - name: verdict
        description: released, or pending.
      - name: attempt
        description: The attempt to deliver. Null if the delivery has failed and no retry is requested.
      - name: waiting_since
        description: When that attempt was sent. For a held message, when it became ready.
      - name: waits_for
        description: >
          deliveries: all earlier messages of the sequence must be delivered or given up first. failures: it waits only if an earlier
          delivery has failed. Null: it neither waits nor blocks (a resend of a finished message).
      - name: failure_stops
        description: Whether a failure of this attempt blocks later messages.
      - name: is_failed
        description: Whether it has failed, and blocks later messages until it is delivered.
      - name: outcome
        description: For a held message, an outcome that has already been reported. It takes effect once the earlier messages are finished.
      - name: ruleset
        description: "{{ doc('resequencer__ruleset__of_message') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }} Null for unordered messages."
      - name: message_id
        description: "{{ doc('resequencer__message_id') }}"
      - name: sequence_number
        description: "{{ doc('resequencer__sequence_number__of_message') }}"
      - name: batch_id
        description: "Batch that released the message."
      - name: intake
        description: >-
          {{ doc('resequencer__intake__of_message') }}
          For outcomes and actions, it is their intake in resequencer__inputs.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
