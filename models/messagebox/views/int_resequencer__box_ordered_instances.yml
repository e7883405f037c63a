version: 2

models:
  - name: int_resequencer__box_ordered_instances
    description: >
      Instances of ordered subscriptions (rule R18): sessions of the ledger that have not closed. One row is an epoch of a group.
    columns:
      - name: instance_uid
        description: 'Its uid: of the subscription, the group and the epoch.'
      - name: process_id
        description: The processor that has leased it.
      - name: state
        description: '256: nothing has been released yet; 8: something has; 2: a processor has it; 4: it is suspended.'
      - name: reason
        description: 'Why it is suspended: gap, failed_delivery or dead_letter.'
      - name: created_us
        description: When its first message entered the queue, in microseconds since 1970; while none counts in it yet, changed_us.
      - name: changed_us
        description: When its state changed last, in microseconds since 1970.
      - name: reference_count
        description: How many messages stand in the queue for it.
