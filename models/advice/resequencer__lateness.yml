anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__lateness
    description: >
      The exact distribution of lateness over the whole history. Lateness is a message's effective arrival minus the first arrival of a
      higher number in its sequence, or 0 if it arrived in order. A bake_time above p99_ms would have left at most 1 % of the messages late.
      One row per ruleset that has ordered messages, plus one per class with resequencer__sequence_class. Built only if resequencer__advice
      and resequencer__python_models are true.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments: {columns: [ruleset, sequence_class]}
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
      - name: sample_size
        data_type: bigint
        description: 'Messages in the distribution: those that landed in time and are released, late, or held and not later than the clock.'
        data_tests:
          - not_null: {config: *unless_lean}
      - name: out_of_order_share
        data_type: double
        description: Share of them that arrived after a higher number of their sequence, 0 to 1.
      - name: late_share
        data_type: double
        description: Share of them that were bypassed as late, 0 to 1.
      - name: p50_ms
        data_type: double
        description: Lateness that half of them do not exceed, in milliseconds, to the microsecond.
      - name: p90_ms
        data_type: double
        description: Lateness that 90 % of them do not exceed, in milliseconds.
      - name: p95_ms
        data_type: double
        description: Lateness that 95 % of them do not exceed, in milliseconds.
      - name: p99_ms
        data_type: double
        description: Lateness that 99 % of them do not exceed, in milliseconds.
      - name: max_ms
        data_type: double
        description: Greatest lateness, in milliseconds.
      - name: landed_late_count
        data_type: bigint
        description: >
          Messages left out because they landed after a run's clock had passed their arrived_at. Their lateness reflects file loading.
        data_tests:
          - not_null: {config: *unless_lean}
