anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__subscription
    description: >
      The current subscriptions, as in BizTalk's table Subscription. One row per subscription in the settings (instance_uid is null), per
      live convoy, and per instance subscription started by a subscribe action. Built only with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            # One instance may wait for several values.
            columns: [subscription_uid, instance_uid, to_json(`values`)]
          config: *unless_lean
    columns:
      - name: subscription_uid
        data_type: string
        description: Uid of the subscription (uidSubID).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: subscription
        data_type: string
        description: Name of the subscription.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: service_uid
        data_type: string
        description: Uid of its service (uidServiceID).
      - name: class_uid
        data_type: string
        description: Uid of the type of its service (uidClassID).
      - name: host_uid
        data_type: string
        description: >
          Uid of its host (uidAppOwnerID). If an instance still waits after the subscription was removed, the host at the instance's
          creation.
      - name: instance_uid
        data_type: string
        description: >
          The waiting instance (uidInstanceID). Null for a subscription in the settings, whose matches create instances or go to waiting
          ones.
      - name: values
        data_type: map<string,string>
        description: Values that the instance waits for, by the properties of correlate.
      - name: status_code
        data_type: int
        description: '1: started. 2: stopped. Null: unenlisted, or removed while an instance still waits.'
        data_tests:
          - accepted_values:
              arguments:
                values: [1, 2]
                quote: false
              config: *unless_lean
      - name: since_at
        data_type: timestamp
        description: When this status began, or when the instance began to wait (UTC). Null means from the beginning.
