anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__advice_backtest
    description: >
      The advice that would have been given before each history slice, and its result. One row per slice that has at least 8 predecessors,
      for rulesets whose advice has a target. Results are null if there was no advice. Built only if resequencer__advice and
      resequencer__python_models are true.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments: {columns: [ruleset, slice_start]}
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__ruleset__of_analysis') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: slice_start
        data_type: timestamp
        description: When the slice begins.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: target_late_rate
        data_type: double
        description: Share of messages that may be late.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: advised_ms
        data_type: bigint
        description: Bake time that would have been advised, in milliseconds; null with too little data.
      - name: lower_ms
        data_type: bigint
        description: The bake time that meets the target exactly lay between this and upper_ms (95 %).
      - name: upper_ms
        data_type: bigint
        description: Upper bound of that bake time. Null if the history gives none.
      - name: predicted_late_rate
        data_type: double
        description: Late rate to expect at advised_ms, 0 to 1.
      - name: lower_late_rate
        data_type: double
        description: The slice's late rate was predicted to lie between this and upper_late_rate (95 %).
      - name: upper_late_rate
        data_type: double
        description: See lower_late_rate.
      - name: basis
        data_type: string
        description: empirical, fitted_tail or too_little_data.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments: {values: [empirical, fitted_tail, too_little_data]}
              config: *unless_lean
      - name: forget_factor
        data_type: double
        description: Weight of a slice relative to the next newer one.
      - name: sample_size
        data_type: bigint
        description: Number of messages that the advice was based on.
      - name: message_count
        data_type: bigint
        description: Messages of the slice.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: late_count
        data_type: bigint
        description: Messages of the slice that would have been late at advised_ms.
      - name: late_rate
        data_type: double
        description: Their share, 0 to 1.
      - name: is_covered
        data_type: boolean
        description: Whether late_rate is between lower_late_rate and upper_late_rate.
