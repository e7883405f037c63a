version: 2

models:
  - name: int_resequencer__box_ordered_arrivals
    description: >
      What has entered the queues of ordered subscriptions (rule R18): the ledger's arrivals. One row is a message and an ordered
      subscription, at most once: routing put it there, or it was suspended and has been freed.
    columns:
      - name: intake
        description: The message's intake position.
      - name: place
        description: Its place in the file.
      - name: subscription
        description: The subscription, which is a ruleset of the ledger.
      - name: enqueued_us
        description: When it entered, its effective arrival in the ledger, in microseconds since 1970.
      - name: entered_as
        description: Its place among what entered at the same time (macro entered_as).
      - name: routed_by
        description: Number of the batch of the MessageBox that put it there.
