version: 2

models:
  - name: resequencer__subscription_versions
    description: >
      What the settings have said of subscriptions, as versions. One row is a subscription that a version added, changed or removed. A
      version counts from the clock of the run before, and one that no batch has used is written again. Not rebuilt by --full-refresh, so
      that history is routed by what was in force then. BizTalk's table Subscription has the newest of it. Built with
      resequencer__subscriptions only.
    data_tests:
      - unique_together:
          arguments:
            columns: [subscription, version]
    columns:
      - name: subscription
        data_type: string
        description: Name of the subscription.
      - name: valid_from
        data_type: timestamp
        description: From when on it counts (UTC); null from the beginning.
      - name: is_removed
        data_type: boolean
        description: Whether it is no longer in the settings; the other columns are then those of the version before.
      - name: service
        data_type: string
        description: Service that gets the messages, by default the subscription's name.
        data_tests:
          - not_null
      - name: class
        data_type: string
        description: 'Type of the service: send_port, orchestration, response, or a word of one''s own.'
      - name: host
        data_type: string
        description: Host that runs the service (nvcApplicationName).
      - name: kind
        data_type: string
        description: 'activation: a match makes an instance; instance: messages go to instances that wait for their values.'
        data_tests:
          - not_null
          - accepted_values:
              arguments:
                values: [activation, instance]
      - name: status
        data_type: string
        description: 'started, stopped or unenlisted, as the settings say; how it stands now: resequencer__subscription_status.'
        data_tests:
          - not_null
          - accepted_values:
              arguments:
                values: [started, stopped, unenlisted]
      - name: priority
        data_type: int
        description: 1 (first) to 10; orders the queue of its host.
      - name: delivery
        data_type: string
        description: 'acknowledged: a reference is done when its outcome is reported; unacknowledged: with being routed. Of an ordered subscription that of its ruleset.'
      - name: definition
        data_type: string
        description: All of the definition, as JSON.
        data_tests:
          - not_null
      - name: content_hash
        data_type: string
        description: Hash of the definition, by which a change is found.
      - name: valid_from_run
        data_type: bigint
        description: Number of the first run that can use it.
      - name: version
        data_type: bigint
        description: 1, 2, 3 … one each time the settings change.
