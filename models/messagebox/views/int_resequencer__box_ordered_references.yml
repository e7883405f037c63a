models:
  - name: int_resequencer__box_ordered_references
    description: >
      Queued references of ordered subscriptions that are not done, according to the ledger. One row per message and subscription. A
      reference is done once it is released or, if outcomes are reported, delivered or given up.
    columns:
      - name: instance_uid
        description: Uid of its instance, derived from the subscription, sequence and epoch.
      - name: enqueued_us
        description: When it entered the queue, in microseconds since 1970.
      - name: batch_id
        description: Batch of the MessageBox that brought it into the queue.
