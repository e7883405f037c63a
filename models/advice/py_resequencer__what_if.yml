models:
  - name: py_resequencer__what_if
    description: The data behind resequencer__what_if, which adds a contract. One row per policy and ruleset.
    config:
      meta: {key_tested_by: resequencer__what_if}
      # This repeats the logic of settings(), because a properties file cannot call macros.
      enabled: "{{ ((var('resequencer__python_models') ~ var('resequencer__advice')) | lower) == 'truetrue' }}"
    columns:
      - name: policy
        description: Name of the policy. as_set means the current settings.
      - name: ruleset
        description: "{{ doc('resequencer__ruleset__of_analysis') }}"
      - name: released_count
        description: Messages released.
      - name: late_count
        description: Messages bypassed as late.
      - name: duplicate_count
        description: Duplicates, including conflicting ones.
      - name: pending_count
        description: Messages that are held.
      - name: total_wait_ms
        description: Total wait of the released messages since their effective arrival, in milliseconds.
      - name: max_buffered
        description: 'Most messages held at once.'
      - name: message_count
        description: Messages that were meant to be ordered.
      - name: bypassed_count
        description: 'Messages bypassed for other reasons: before_start or after_last.'
      - name: failed_count
        description: Messages that announce a last number different from the first announcement.
      - name: mean_wait_ms
        description: Their mean wait. Null if no message is released.
      - name: mean_buffered
        description: >
          Mean number of held messages, from the first arrival until the last message leaves or the clock. Null if that period is empty.
      - name: mean_completed_ms
        description: 'Mean time of a sequence from its first arrival to its last release, in milliseconds.'
      - name: p95_wait_ms
        description: 'Wait that 95 % of them do not exceed, in milliseconds.'
      - name: p99_wait_ms
        description: 'Wait that 99 % of them do not exceed.'
      - name: p95_completed_ms
        description: 'Time that 95 % of the sequences do not exceed.'
