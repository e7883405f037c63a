anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__host_queue
    description: >
      Messages that hosts have to process, combining BizTalk's tables <host>Q. One row per reference: a message and a subscription that
      receives it, and for an instance subscription an instance. Acknowledged subscriptions list messages that have no outcome yet.
      Unacknowledged ones list all messages routed within resequencer__retain, so consumers must track batch_id. Ordered subscriptions list
      messages that the ledger has not released or, if outcomes are reported, that are not yet delivered or given up. Built only with
      resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: queue_id
        data_type: string
        description: Id of the row (Q.nID). It is the same in every run, and sorts in queue order.
        data_tests:
          - unique: {config: *unless_lean}
      - name: message_uid
        data_type: string
        description: Uid of the message (Q.uidMessageID).
        data_tests:
          - relationships:
              arguments: {to: ref('resequencer__spool'), field: message_uid}
              config: *unless_lean
      - name: subscription_uid
        data_type: string
        description: Uid of the subscription (Q.uidSubscriptionID).
      - name: class_uid
        data_type: string
        description: Uid of the type of the service (Q.uidClassID).
      - name: service_uid
        data_type: string
        description: Uid of the service (Q.uidServiceID).
      - name: instance_uid
        data_type: string
        description: >
          Instance that must process it (Q.uidInstanceID). It is in resequencer__instances if the subscription is acknowledged or a convoy.
          Other instances end when their message is routed.
        data_tests:
          - not_null: {config: *unless_lean}
          - relationships:
              name: relationships_resequencer__host_queue_instance_uid__of_acknowledged
              arguments:
                # Instances of unacknowledged subscriptions may have ended.
                to: >
                  (
                    select instance_uid from {{ ref('resequencer__instances') }}
                    union all
                    select queued.instance_uid
                    from {{ ref('resequencer__host_queue') }} as queued
                    inner join {{ ref('resequencer__messagebox') }} as routed
                      on queued.intake = routed.intake and queued.place = routed.place and queued.subscription = routed.subscription
                    where routed.disposition = 'reference' and not routed.is_acknowledged
                  )
                field: instance_uid
              config: *unless_lean
      - name: host_uid
        data_type: string
        description: Uid of the host (Q.uidAppInstanceID); a host has one instance here.
      - name: host
        data_type: string
        description: Host that must process it. BizTalk has a table <host>Q for each host.
      - name: subscription
        data_type: string
        description: Name of the subscription.
      - name: priority
        data_type: int
        description: Priority of the matching subscription version, from 1 (first) to 10.
      - name: enqueued_at
        data_type: timestamp
        description: 'When it entered the queue (UTC): when it was routed, or freed from the suspended queue.'
        data_tests:
          - not_null: {config: *unless_lean}
      - name: queue_position
        data_type: bigint
        description: >
          Its current position in its host's queue, from 1. The order is priority, enqueued_at, intake, arrival, place and subscription.
      - name: intake
        data_type: bigint
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        data_type: bigint
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: batch_id
        data_type: bigint
        description: Batch that routed it. For an unacknowledged subscription, the batch that put it into the queue.
