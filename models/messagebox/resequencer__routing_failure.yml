anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__routing_failure
    description: >
      Messages that no subscription received, with advice and their current status. One row per message. As in BizTalk, each open failure
      has a report in resequencer__instances_suspended. A subscription with match: unrouted receives these messages instead. Built only with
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
      - name: message_id
        data_type: string
        description: "{{ doc('resequencer__message_id') }}"
      - name: reason
        data_type: string
        description: >
          The last of these that applied in the latest attempt. no_subscription: no subscription was enlisted. no_match: no enlisted
          subscription matched. missing_correlation: one matched, but a property of its correlate is missing. no_live_instance: an instance
          subscription matched, but no instance waited for its values.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [no_subscription, no_match, missing_correlation, no_live_instance]
              config: *unless_lean
      - name: failed_at
        data_type: timestamp
        description: When it was first routed (UTC).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: context
        data_type: map<string,string>
        description: All its properties (Spool.imgContext).
      - name: report_instance_uid
        data_type: string
        description: Uid of its report in resequencer__instances while it is open. Terminate that instance to end the failure.
        data_tests:
          - relationships:
              arguments: {to: ref('resequencer__instances'), field: instance_uid}
              config:
                <<: *unless_lean
                where: status = 'open'
      - name: status
        data_type: string
        description: 'open; rerouted: a reroute found a subscription; terminated: an action ended it.'
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [open, rerouted, terminated]
              config: *unless_lean
      - name: attempts
        data_type: int
        description: 'Number of routing attempts: the first, and each reroute.'
        data_tests:
          - not_null: {config: *unless_lean}
      - name: settled_at
        data_type: timestamp
        description: When it was rerouted or terminated (UTC); null while it is open.
      - name: advice
        data_type: string
        description: What to check for this reason.
