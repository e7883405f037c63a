anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__host_queue_suspended
    description: >
      Suspended messages, combining BizTalk's tables <host>Q_Suspended. One row per reference: a message and a subscription that receives
      it, and for an instance subscription an instance. Built only with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: queue_id
        data_type: string
        description: Id of the row (Q_Suspended.nID). It is the same in every run, and sorts in queue order.
        data_tests:
          - unique: {config: *unless_lean}
      - name: message_uid
        data_type: string
        description: Uid of the message (Q_Suspended.uidMessageID).
        data_tests:
          - relationships:
              arguments: {to: ref('resequencer__spool'), field: message_uid}
              config: *unless_lean
      - name: subscription_uid
        data_type: string
        description: Uid of the subscription (Q_Suspended.uidSubscriptionID).
      - name: class_uid
        data_type: string
        description: Uid of the type of the service (Q_Suspended.uidClassID).
      - name: service_uid
        data_type: string
        description: Uid of the service (Q_Suspended.uidServiceID).
      - name: instance_uid
        data_type: string
        description: >
          The target instance (Q_Suspended.uidInstanceID). Null for an ordered subscription, whose instance is known only once the message
          is in the ledger.
        data_tests:
          - relationships:
              arguments: {to: ref('resequencer__instances'), field: instance_uid}
              config: *unless_lean
      - name: host_uid
        data_type: string
        description: Uid of the host (Q_Suspended.uidAppInstanceID); a host has one instance here.
      - name: host
        data_type: string
        description: Host that must process it. BizTalk has a table <host>Q_Suspended for each host.
      - name: subscription
        data_type: string
        description: Name of the subscription.
      - name: priority
        data_type: int
        description: Priority of the matching subscription version, from 1 (first) to 10.
      - name: enqueued_at
        data_type: timestamp
        description: When it entered the queue (UTC). Null if it never did.
      - name: queue_position
        data_type: bigint
        description: >
          Its position in its host's suspended queue, from 1. The order is priority, suspended_at, intake, arrival, place and subscription.
      - name: intake
        data_type: bigint
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        data_type: bigint
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: batch_id
        data_type: bigint
        description: Batch that routed it.
      - name: reason
        data_type: string
        description: >
          subscription_stopped: starting the subscription frees it. instance_suspended: its instance was suspended before or after it
          arrived. delivery_failed: its delivery was reported as failed. completed_with_discarded_messages: its instance ended before it was
          processed.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [subscription_stopped, instance_suspended, delivery_failed, completed_with_discarded_messages]
              config: *unless_lean
      - name: additional_info
        data_type: string
        description: The reason in words (Q_Suspended.nvcAdditionalInfo), or the detail of the failed delivery if there is one.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: is_resumable
        data_type: boolean
        description: Whether it can enter the queue again (Q_Suspended.nIsResumable).
      - name: status_code
        data_type: int
        description: >
          The code from routing: 1, 2 or 8 (resequencer__find_subscriptions). 1 means that it was queued first and suspended later.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [1, 2, 8]
                quote: false
              config: *unless_lean
      - name: suspended_at
        data_type: timestamp
        description: When it was suspended (UTC).
        data_tests:
          - not_null: {config: *unless_lean}
