models:
  - name: int_resequencer__box_open_references
    description: >
      References that are not done, with uids. One row per message and subscription, and for an instance subscription per instance. For
      ordered subscriptions these are the messages not yet released or delivered. Unacknowledged subscriptions report no outcomes, so all
      their references within resequencer__retain are included.
    columns:
      - name: queue
        description: Q or QS (suspended).
      - name: reason
        description: 'Why it is suspended: subscription_stopped, instance_suspended, delivery_failed or completed_with_discarded_messages.'
      - name: is_acknowledged
        description: Whether it is done only when its outcome is reported. Also true for all suspended references.
      - name: enqueued_us
        description: When it entered the queue, in microseconds since 1970.
      - name: suspended_us
        description: When it was suspended.
      - name: message_uid
        description: Uid of its message.
      - name: instance_uid
        description: Uid of its instance. Null for a suspended reference of an ordered subscription.
      - name: batch_id
        description: Batch that routed it. For an unacknowledged subscription, the batch that put it into the queue.
