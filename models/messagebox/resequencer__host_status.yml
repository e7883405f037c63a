anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__host_status
    description: >
      Queue lengths, instances and retained bytes per host. One row per host that a subscription names or has named. Built only with
      resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: host
        data_type: string
        description: The host (nvcApplicationName).
        data_tests:
          - not_null: {config: *unless_lean}
          - unique: {config: *unless_lean}
      - name: queue_length
        data_type: bigint
        description: Rows of resequencer__host_queue.
      - name: suspended_length
        data_type: bigint
        description: Rows of resequencer__host_queue_suspended.
      - name: instance_count
        data_type: bigint
        description: Its rows of resequencer__instances.
      - name: oldest_enqueued_at
        data_type: timestamp
        description: When the oldest reference in the queue entered it (UTC). Null if the queue is empty.
      - name: pinned_bytes
        data_type: bigint
        description: Size of the raw records of the messages in the host's acknowledged or suspended references. Each message counts once.
