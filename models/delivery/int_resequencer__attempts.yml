models:
  - name: int_resequencer__attempts
    description: >
      The delivery attempts of released messages. One row is one finished attempt (disposition attempt), one attempt without an
      outcome yet (flight), or one message that was given up (dead_letter). As in the ledger, order_group, intake and place identify
      the message.
    config:
      meta: {key_tested_by: resequencer__delivery_attempts}
    columns:
      - name: attempt
        description: "The number of the attempt for this message: 1, 2, 3 … For a dead letter, the attempt that failed."
      - name: at
        description: When the outcome was reported. It is never before the clock of the previous run.
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: intake
        description: >-
          {{ doc('resequencer__intake__of_message') }}
          For outcomes and actions, it is their intake in resequencer__inputs.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: disposition
        description: "The kind of row: attempt, flight or dead_letter."
      - name: sent_at
        description: When the attempt was sent.
      - name: outcome
        description: delivered or failed. Null until an outcome is reported.
      - name: detail
        description: The explanation in the outcome, if it has one.
      - name: consumer
        description: The consumer that delivered the message, if the outcome names it. For a processor, its name.
      - name: begun_at
        description: When that consumer began the delivery, if the outcome reports it.
