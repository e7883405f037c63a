models:
  - name: py_resequencer__trade_off
    description: The data behind resequencer__bake_time_trade_off, which adds a contract. One row per ruleset and bake time.
    config:
      meta: {key_tested_by: resequencer__bake_time_trade_off}
      # This repeats the logic of settings(), because a properties file cannot call macros.
      enabled: "{{ ((var('resequencer__python_models') ~ var('resequencer__advice')) | lower) == 'truetrue' }}"
    columns:
      - name: sequence_class
        description: Class of its sequences; null for all of them.
      - name: ruleset
        description: "{{ doc('resequencer__ruleset__of_analysis') }}"
      - name: bake_time_ms
        description: Bake time, in milliseconds.
      - name: message_count
        description: Messages that were meant to be ordered.
      - name: released_count
        description: Messages released.
      - name: late_count
        description: Messages bypassed as late.
      - name: duplicate_count
        description: Duplicates, including conflicting ones.
      - name: bypassed_count
        description: 'Messages bypassed for other reasons: before_start or after_last.'
      - name: failed_count
        description: Messages that announce a last number different from the first announcement.
      - name: total_wait_ms
        description: Total wait of the released messages since their effective arrival, in milliseconds.
      - name: mean_wait_ms
        description: Their mean wait. Null if no message is released.
      - name: mean_buffered
        description: >
          Mean number of held messages, from the first arrival until the last message leaves or the clock. Null if that period is empty.
      - name: max_buffered
        description: 'Most messages held at once.'
      - name: mean_completed_ms
        description: 'Mean time of a sequence from its first arrival to its last release, in milliseconds.'
      - name: pending_count
        description: Messages that are held.
      - name: p95_wait_ms
        description: 'Wait that 95 % of them do not exceed, in milliseconds.'
      - name: p99_wait_ms
        description: 'Wait that 99 % of them do not exceed.'
      - name: p95_completed_ms
        description: 'Time that 95 % of the sequences do not exceed.'
