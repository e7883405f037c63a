models:
  - name: int_resequencer__box_queue_entries
    description: >
      The rows behind resequencer__host_queue and resequencer__host_queue_suspended, with uids. One row per reference that is not done.
    columns:
      - name: queue
        description: 'Q, or QS where the reference is suspended.'
      - name: queue_position
        description: 'Its place in the queue of its host, from 1.'
      - name: queue_id
        description: An id that is the same in every run, and sorts in queue order.
