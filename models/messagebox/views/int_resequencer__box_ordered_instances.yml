models:
  - name: int_resequencer__box_ordered_instances
    description: "Instances of ordered subscriptions: the ledger's sessions that have not closed. One row per sequence and epoch."
    columns:
      - name: instance_uid
        description: Its uid, derived from the subscription, sequence and epoch.
      - name: process_id
        description: The processor that has leased it.
      - name: state
        description: '256: no message has been released yet. 8: one has been released. 2: a processor has leased it. 4: it is suspended.'
      - name: reason
        description: 'Why it is suspended: gap, failed_delivery or dead_letter.'
      - name: created_us
        description: When its first message entered the queue, in microseconds since 1970. It equals changed_us while it has no message.
      - name: changed_us
        description: When its state changed last, in microseconds since 1970.
      - name: reference_count
        description: Number of its queued messages.
