version: 2

models:
  - name: int_resequencer__box_open_references
    description: >
      References that are not done, as they stand, with uids. One row is a message and a subscription (of an instance subscription: and an
      instance). Of ordered subscriptions what the ledger has not released, or what is not delivered yet. Of unacknowledged subscriptions, of which nobody says that they have been processed, those within resequencer__retain.
    columns:
      - name: queue
        description: Q or QS (suspended).
      - name: reason
        description: 'Why it is suspended: subscription_stopped, instance_suspended, delivery_failed or completed_with_discarded_messages.'
      - name: is_acknowledged
        description: Whether it is done when its outcome is reported; true also of all that is suspended.
      - name: enqueued_us
        description: When it entered the queue, in microseconds since 1970.
      - name: suspended_us
        description: Since when it is suspended.
      - name: message_uid
        description: Uid of its message.
      - name: instance_uid
        description: Uid of its instance; null of an ordered subscription while it is suspended.
      - name: batch_id
        description: Batch that routed it, or, unacknowledged, that brought it into the queue.
