anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__message_references
    description: >
      Reference counts, which show whether a message is still needed. One row per routed message. Built only with
      resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: message_uid
        data_type: string
        description: Uid of the message (Spool.uidMessageID).
        data_tests:
          - not_null: {config: *unless_lean}
          - unique: {config: *unless_lean}
      - name: queued
        data_type: bigint
        description: Number of queued references of acknowledged subscriptions.
      - name: suspended
        data_type: bigint
        description: Number of references in the suspended queue.
      - name: done
        data_type: bigint
        description: >
          Number of references that are done. For an unacknowledged subscription, a reference is done once it is routed. For an ordered one,
          it is done once it is released or, if outcomes are reported, delivered.
      - name: reference_count
        data_type: bigint
        description: queued plus suspended, plus 1 for an open routing failure.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: unreferenced_since
        data_type: timestamp
        description: When reference_count reached 0 (UTC). Null while it is above 0.
