models:
  - name: int_resequencer__box_ordered_arrivals
    description: >
      The queue entries of ordered subscriptions, which are the ledger's arrivals. At most one row per message and ordered subscription. An
      entry comes from routing, or from freeing a suspended reference.
    columns:
      - name: intake
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: subscription
        description: The subscription, which is a ruleset of the ledger.
      - name: enqueued_us
        description: When it entered, its effective arrival in the ledger, in microseconds since 1970.
      - name: entered_as
        description: The tie-breaker among references that entered the queue at the same time (macro queue_entry_order).
      - name: routed_by
        description: Number of the batch of the MessageBox that put it there.
