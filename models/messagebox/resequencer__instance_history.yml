anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__instance_history
    description: >
      The state changes of instances, one per row, including ended instances and routing failure reports. Sessions of ordered subscriptions
      are in resequencer__session_history. Built only with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [instance_uid, at, state, changed_by]
          config: *unless_lean
    columns:
      - name: instance_uid
        data_type: string
        description: Uid of the instance (Instances.uidInstanceID).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: state
        data_type: int
        description: The new state, as in resequencer__instances, or 128 (terminated) or 512 (completed).
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [1, 2, 4, 8, 32, 64, 128, 256, 512]
                quote: false
              config: *unless_lean
      - name: at
        data_type: timestamp
        description: When (UTC).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: changed_by
        data_type: string
        description: Id of the action; or settings, routing, or delivery (an outcome).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: batch_id
        data_type: bigint
        description: Batch in which it changed.
