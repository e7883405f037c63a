anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__bake_time_trade_off
    description: >
      The exact results of each bake time over the whole history, after all deadlines have passed: late rate, waits, held messages and time
      to completion. One row per ruleset and bake time, plus one per class with resequencer__sequence_class. Rulesets with sessions, claims,
      hold, session_size, on_gap: stand_in, reopen, duplicates: release or duplicates: replace are left out. Built only if
      resequencer__advice and resequencer__python_models are true.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments: {columns: [ruleset, sequence_class, bake_time_ms]}
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__ruleset__of_analysis') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sequence_class
        data_type: string
        description: Class of the sequences (resequencer__sequence_class). Empty for sequences without a class, null for all sequences.
      - name: bake_time_ms
        data_type: bigint
        description: Bake time, in milliseconds.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: late_rate
        data_type: double
        description: Share of late messages among those late or released, 0 to 1; null without any.
      - name: message_count
        data_type: bigint
        description: Messages that were meant to be ordered.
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
      - name: total_wait_ms
        data_type: bigint
        description: Total wait of the released messages since their effective arrival, in milliseconds.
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
      - name: max_buffered
        data_type: bigint
        description: Most messages held at once.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: mean_completed_ms
        data_type: double
        description: Mean time of a sequence from its first arrival to its last release, in milliseconds.
      - name: p95_completed_ms
        data_type: bigint
        description: Time that 95 % of the sequences do not exceed.
