anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__find_subscriptions
    description: >
      The subscriptions that each message matched, as returned by BizTalk's bts_FindSubscriptions. One row per message and subscription, and
      for an instance subscription per waiting instance. Rows never change. Their later state is in resequencer__host_queue,
      resequencer__host_queue_suspended and resequencer__message_references. Built only with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [message_uid, subscription, instance_uid]
          config: *unless_lean
    columns:
      - name: subscription_uid
        data_type: string
        description: Uid of the subscription (uidSubID).
      - name: host
        data_type: string
        description: Host of the subscription (nvcApplicationName).
      - name: message_uid
        data_type: string
        description: Uid of the message (uidMessageID).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: service_uid
        data_type: string
        description: Uid of the service (uidServiceID).
      - name: instance_uid
        data_type: string
        description: >
          The existing instance that receives the message (uidInstanceID), for a convoy or an instance subscription. Null if the match
          creates an instance.
      - name: subscription
        data_type: string
        description: Name of the subscription.
      - name: service
        data_type: string
        description: Service that gets the message.
      - name: kind
        data_type: string
        description: 'activation or instance.'
        data_tests:
          - accepted_values:
              arguments:
                values: [activation, instance]
              config: *unless_lean
      - name: matched_group
        data_type: int
        description: The subscription's lowest matching group, from 1.
      - name: subscription_version
        data_type: bigint
        description: Version of the subscription that was in force.
      - name: status_code
        data_type: int
        description: >
          1: active, goes to the queue. 2: the subscription is stopped, goes to the suspended queue. 8: the target instance is suspended,
          goes to the suspended queue. No BizTalk source defines 8. Its meaning is inferred from why a message of a started subscription can
          be suspended.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [1, 2, 8]
                quote: false
              config: *unless_lean
      - name: routed_at
        data_type: timestamp
        description: 'When the message was routed (UTC): its effective arrival, or the time of the reroute or backfill action.'
        data_tests:
          - not_null: {config: *unless_lean}
      - name: batch_uid
        data_type: string
        description: Uid of the batch that routed it (MessageProps.uidBatchID).
      - name: batch_id
        data_type: bigint
        description: Batch that routed it.
      - name: intake
        data_type: bigint
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        data_type: bigint
        description: "{{ doc('resequencer__place__in_intake') }}"
