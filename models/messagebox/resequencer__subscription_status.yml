anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__subscription_status
    description: >
      The status history of subscriptions. One row per subscription and period of unchanged status. A change of settings that keeps the
      status starts no new period. Built only with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [subscription, from_at, status, changed_by]
          config: *unless_lean
    columns:
      - name: subscription
        data_type: string
        description: Name of the subscription.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: subscription_uid
        data_type: string
        description: Uid of the subscription (uidSubID).
      - name: status
        data_type: string
        description: >
          started: messages go to the queue. stopped (enlisted): they go to the suspended queue. unenlisted: it matches nothing. removed: it
          is not in the settings.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [started, stopped, unenlisted, removed]
              config: *unless_lean
      - name: status_code
        data_type: int
        description: '1: started; 2: stopped; null: unenlisted or removed.'
        data_tests:
          - accepted_values:
              arguments:
                values: [1, 2]
                quote: false
              config: *unless_lean
      - name: from_at
        data_type: timestamp
        description: Start of the period (UTC). Null means from the beginning.
      - name: until_at
        data_type: timestamp
        description: End of the period (UTC). Null for the current status.
      - name: changed_by
        data_type: string
        description: settings, or the id of the action.
        data_tests:
          - not_null: {config: *unless_lean}

unit_tests:
  - name: resequencer__subscription_status__intervals
    model: resequencer__subscription_status
    description: >
      Times are in microseconds. An action stops the subscription at 5. A new version at 10 changes another field, and starts no period. The
      subscription is started again at 20.
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    given:
      - input: ref('resequencer__messagebox')
        format: sql
        rows: |
          select
              'status' as disposition, 'billing' as subscription,
              named_struct('status', status, 'from_place', named_struct('us', cast(at as bigint)), 'changed_by', changed_by) as status
          from values
              ('started', -9223372036854775808, 'settings'), ('stopped', 5, '8'), ('stopped', 10, 'settings'), ('started', 20, '9')
              as statuses (status, at, changed_by)
    expect:
      format: dict
      rows:
        - {status: started, from_at: null, until_at: '1970-01-01 00:00:00.000005', changed_by: settings}
        - {status: stopped, from_at: '1970-01-01 00:00:00.000005', until_at: '1970-01-01 00:00:00.00002', changed_by: '8'}
        - {status: started, from_at: '1970-01-01 00:00:00.00002', until_at: null, changed_by: '9'}
