anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: int_resequencer__what_happened
    description: >
      The actual verdicts of the messages that what-if evaluates, as of now or the end of the what-if period. One row per ruleset. Built
      only if resequencer__advice and resequencer__python_models are true.
    columns:
      - name: ruleset
        description: "{{ doc('resequencer__ruleset__of_analysis') }}"
        data_tests:
          - not_null: {config: *unless_lean}
          - unique: {config: *unless_lean}
      - name: released_count
        description: Messages released.
      - name: late_count
        description: Messages bypassed as late.
      - name: duplicate_count
        description: Duplicates, including conflicting ones.
      - name: bypassed_count
        description: Messages bypassed for other reasons.
      - name: failed_count
        description: Messages that announced a conflicting last number, or were held when their sequence was ended.
      - name: pending_count
        description: Messages that are held, or later than the clock.
      - name: total_wait_ms
        description: Total wait of the released messages since their effective arrival, in milliseconds.
      - name: landed_late_count
        description: Messages that landed after a run's clock had passed their arrived_at.
      - name: max_buffered
        description: The most messages held at once.
