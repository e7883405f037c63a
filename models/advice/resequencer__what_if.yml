anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__what_if
    description: >
      The results that one run with each policy of resequencer__policies would give at the newest run's clock. It covers all messages, or
      those between resequencer__what_if_from and resequencer__what_if_to. One row per policy and ruleset, with zeros if no messages have
      arrived. Rulesets with sessions, claims, hold, on_gap: stand_in or reopen are left out, as are those with both heartbeat and
      session_size. Built only if resequencer__advice and resequencer__python_models are true.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments: {columns: [policy, ruleset]}
          config: *unless_lean
    columns:
      - name: policy
        data_type: string
        description: Name of the policy. as_set means the current settings.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__ruleset__of_analysis') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: released_count
        data_type: bigint
        description: Messages released.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: late_count
        data_type: bigint
        description: Messages bypassed as late.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: duplicate_count
        data_type: bigint
        description: Duplicates, including conflicting ones.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: pending_count
        data_type: bigint
        description: Messages that are held.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: total_wait_ms
        data_type: bigint
        description: Total wait of the released messages since their effective arrival, in milliseconds.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: max_buffered
        data_type: bigint
        description: Most messages held at once.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: message_count
        data_type: bigint
        description: Messages that were meant to be ordered.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: bypassed_count
        data_type: bigint
        description: 'Messages bypassed for other reasons: before_start or after_last.'
        data_tests:
          - not_null: {config: *unless_lean}
      - name: failed_count
        data_type: bigint
        description: Messages that announce a last number different from the first announcement.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: mean_wait_ms
        data_type: double
        description: Their mean wait. Null if no message is released.
      - name: p95_wait_ms
        data_type: bigint
        description: Wait that 95 % of them do not exceed, in milliseconds.
      - name: p99_wait_ms
        data_type: bigint
        description: Wait that 99 % of them do not exceed.
      - name: mean_buffered
        data_type: double
        description: >
          Mean number of held messages, from the first arrival until the last message leaves or the clock. Null if that period is empty.
      - name: mean_completed_ms
        data_type: double
        description: Mean time of a sequence from its first arrival to its last release, in milliseconds.
      - name: p95_completed_ms
        data_type: bigint
        description: Time that 95 % of the sequences do not exceed.
      - name: actual_released_count
        data_type: bigint
        description: Messages of the same ruleset and period that were actually released, by now or by the end of the period.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: actual_late_count
        data_type: bigint
        description: Messages actually bypassed as late.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: actual_total_wait_ms
        data_type: bigint
        description: Total wait of the released messages since their effective arrival, in milliseconds.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: actual_duplicate_count
        data_type: bigint
        description: Actual duplicates, including conflicting ones.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: actual_bypassed_count
        data_type: bigint
        description: Messages bypassed for other reasons.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: actual_failed_count
        data_type: bigint
        description: 'Messages that actually failed: they announced a conflicting last number, or were held when their sequence was ended.'
        data_tests:
          - not_null: {config: *unless_lean}
      - name: actual_pending_count
        data_type: bigint
        description: Messages that are held, or later than the clock.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: actual_max_buffered
        data_type: bigint
        description: The most messages held at once.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: landed_late_count
        data_type: bigint
        description: >
          Messages meant to be ordered that landed after a run's clock had passed their arrived_at. That clock is their effective arrival.
        data_tests:
          - not_null: {config: *unless_lean}
