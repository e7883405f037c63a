anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__instances
    description: >
      Service instances that have not ended, and the reports of open routing failures, as in BizTalk's table Instances. One row per
      instance. An instance is created for each message that a subscription receives, for each convoy, or by a subscribe action. With an
      unacknowledged subscription, a single-message instance ends when it is routed. Built only with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: host_uid
        data_type: string
        description: Uid of the host (Instances.uidAppOwnerID). Null for a routing failure report.
      - name: instance_uid
        data_type: string
        description: >
          Uid of the instance (Instances.uidInstanceID), derived from the message and subscription that created it, or given by a host.
        data_tests:
          - not_null: {config: *unless_lean}
          - unique: {config: *unless_lean}
      - name: service_uid
        data_type: string
        description: Uid of its service (Instances.uidServiceID). The service of a report is RoutingFailureReport.
      - name: class_uid
        data_type: string
        description: Uid of its service's type (Instances.uidClassID). The type of a report is routing_failure.
      - name: process_uid
        data_type: string
        description: >
          Uid of the process that runs it (Instances.uidProcessID), derived from the process_id of its begin action. Null unless the state
          is 2 or 64.
      - name: state
        data_type: int
        description: >
          As in Instances.nState. 1: ready to run. 2: running. 4: suspended, resumable. 8: dehydrated. 32: suspended, and can only be
          terminated. 64: at a breakpoint. 256: scheduled, the state after routing.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [1, 2, 4, 8, 32, 64, 256]
                quote: false
              config: *unless_lean
      - name: state_name
        data_type: string
        description: The state in words.
      - name: subscription
        data_type: string
        description: Name of its subscription. Null for a report.
      - name: created_at
        data_type: timestamp
        description: When it was created (UTC). For an ordered subscription, when its first message entered the queue.
      - name: changed_at
        data_type: timestamp
        description: When its state changed last (UTC).
      - name: reference_count
        data_type: bigint
        description: Number of its queued or suspended messages. 1 for a report.
        data_tests:
          - not_null: {config: *unless_lean}
