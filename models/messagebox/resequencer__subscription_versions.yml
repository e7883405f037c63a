anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__subscription_versions
    description: >
      The version history of the subscription settings. One row per subscription that a version added, changed or removed. A version applies
      from the previous run's clock, and is overwritten if no batch has used it. --full-refresh keeps this table, so that history is routed
      by the versions of its time. BizTalk's table Subscription corresponds to the newest versions. Built only with
      resequencer__subscriptions.
    data_tests:
      - unique_together:
          arguments:
            columns: [subscription, version]
          config: *unless_lean
    columns:
      - name: subscription
        data_type: string
        description: Name of the subscription.
      - name: valid_from
        data_type: timestamp
        description: When the version takes effect (UTC). Null means from the beginning.
      - name: is_removed
        data_type: boolean
        description: Whether it was removed from the settings. The other columns then repeat the previous version.
      - name: service
        data_type: string
        description: Service that gets the messages, by default the subscription's name.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: class
        data_type: string
        description: 'Type of the service: send_port, orchestration, response, or a custom name.'
      - name: host
        data_type: string
        description: Host that runs the service (nvcApplicationName).
      - name: kind
        data_type: string
        description: 'activation: a match creates an instance. instance: messages go to instances that wait for their values.'
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [activation, instance]
              config: *unless_lean
      - name: status
        data_type: string
        description: started, stopped or unenlisted, as in the settings. The current status is in resequencer__subscription_status.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [started, stopped, unenlisted]
              config: *unless_lean
      - name: priority
        data_type: int
        description: 1 (first) to 10; orders the queue of its host.
      - name: delivery
        data_type: string
        description: >
          acknowledged: a reference is done when its outcome is reported. unacknowledged: it is done when it is routed. An ordered
          subscription uses its ruleset's value.
      - name: definition
        data_type: string
        description: The whole definition, as JSON.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: content_hash
        data_type: string
        description: Hash of the definition, used to detect changes.
      - name: valid_from_run
        data_type: bigint
        description: Number of the first run that can use it.
      - name: version
        data_type: bigint
        description: 1, 2, 3 … one each time the settings change.
