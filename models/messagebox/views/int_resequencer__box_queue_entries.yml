version: 2

models:
  - name: int_resequencer__box_queue_entries
    description: >
      What stands in the queues of hosts, with uids. One row is a reference that is not done; what is of resequencer__host_queue and of resequencer__host_queue_suspended.
    columns:
      - name: queue
        description: 'Q, or QS where the reference is suspended.'
      - name: queue_position
        description: 'Its place in the queue of its host, from 1.'
      - name: queue_id
        description: 'A mark that is the same in every run, and sorts as the queue is ordered.'
