anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__instances_suspended
    description: >
      Suspended instances (states 4 and 32) and their reasons, as in BizTalk's table InstancesSuspended. One row per instance. Each is also
      in resequencer__instances. Built only with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: host_uid
        data_type: string
        description: Uid of the host (uidAppOwnerID). Null for a routing failure report.
      - name: instance_uid
        data_type: string
        description: Uid of the instance (uidInstanceID).
        data_tests:
          - unique: {config: *unless_lean}
          - relationships:
              arguments: {to: ref('resequencer__instances'), field: instance_uid}
              config: *unless_lean
      - name: service_uid
        data_type: string
        description: Uid of its service (uidServiceID).
      - name: class_uid
        data_type: string
        description: Uid of the type of its service (uidClassID).
      - name: process_uid
        data_type: string
        description: Always null (uidProcessID), because no process runs a suspended instance.
      - name: state
        data_type: int
        description: '4: resumable; 32: not resumable (nState).'
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [4, 32]
                quote: false
              config: *unless_lean
      - name: error_code
        data_type: string
        description: Error code from the suspend action or the failed delivery.
      - name: error_description
        data_type: string
        description: >
          Error description from the suspend action or the failed delivery, or the delivery's detail. For a report, what to check.
      - name: reason
        data_type: string
        description: >
          subscription_stopped: its subscription was stopped when routing created it. suspended: an action suspended it. delivery_failed: a
          delivery was reported as failed. completed_with_discarded_messages: it was completed with open messages. For a routing failure
          report: no_subscription, no_match, missing_correlation or no_live_instance (resequencer__routing_failure). For an ordered
          subscription: gap, failed_delivery or dead_letter (status_reason of resequencer__session).
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values:
                  - subscription_stopped
                  - suspended
                  - delivery_failed
                  - completed_with_discarded_messages
                  - no_subscription
                  - no_match
                  - missing_correlation
                  - no_live_instance
                  - gap
                  - failed_delivery
                  - dead_letter
              config: *unless_lean
      - name: is_resumable
        data_type: boolean
        description: Whether a resume is possible.
      - name: suspended_at
        data_type: timestamp
        description: When it was suspended (UTC).
        data_tests:
          - not_null: {config: *unless_lean}
