anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__session_history
    description: >
      The state of each session after each batch that changed it. One row is one session (a sequence, or an epoch of it) and one
      batch. For the state at batch n, take the row with the highest batch_id up to n. A full refresh leaves only one batch, and
      resequencer__retain deletes old ones.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, epoch, batch_id]
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id') }} It is the id of the session."
      - name: batch_id
        data_type: bigint
        description: The batch that produced this state.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: clock_at
        data_type: timestamp
        description: Clock of that batch.
      - name: epoch
        data_type: bigint
        description: "{{ doc('resequencer__epoch') }}"
      - name: status
        data_type: string
        description: open, suspended or closed.
        data_tests:
          - accepted_values:
              arguments:
                values: [open, suspended, closed]
              config: *unless_lean
      - name: status_reason
        data_type: string
        description: >
          Why the session has this status. If closed: completion, exception (terminated), expiration or restart (the sender
          restarted). If suspended: failed_delivery, dead_letter (a message was given up, and later ones wait) or gap (on_gap waits
          for a decision). If open or closed: all_bypassed (the last 20 arrivals were all bypassed). If open:
          awaiting_acknowledgement, waiting (for a number or a time), or null (no message is held).
        data_tests:
          - accepted_values:
              arguments:
                values: [completion, exception, expiration, restart, all_bypassed, failed_delivery, dead_letter, gap, awaiting_acknowledgement, waiting]
              config: *unless_lean
      - name: closed_by
        data_type: string
        description: What closed the session, regardless of status_reason. Null until it is closed.
        data_tests:
          - accepted_values:
              arguments:
                values: [completion, exception, expiration, restart]
              config: *unless_lean
      - name: next_expected
        data_type: bigint
        description: The number that is expected next. Null if the numbers need not be consecutive.
      - name: deferred_count
        data_type: bigint
        description: How many messages are held. A restart candidate is not counted, because it belongs to no epoch yet.
      - name: suspended_at_number
        data_type: bigint
        description: For a suspended session, the number that is missing or whose delivery failed.
      - name: updated_at
        data_type: timestamp
        description: "When the session last changed (UTC): by an arrival, a release, an outcome, an action, a suspension or its end."
