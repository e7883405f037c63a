version: 2

models:
  - name: int_resequencer__box_ordered_references
    description: >
      References of ordered subscriptions that have entered the queue and are not done (rule R18), as the ledger says. One row is a message
      and a subscription, until it is released, and where outcomes are reported, until it is delivered or given up.
    columns:
      - name: instance_uid
        description: 'Uid of its instance: the subscription, the group and the epoch.'
      - name: enqueued_us
        description: When it entered the queue, in microseconds since 1970.
      - name: batch_id
        description: Batch of the MessageBox that brought it into the queue.
