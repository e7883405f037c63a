anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__missing_ranges
    description: >
      The missing numbers of each sequence. One row is one gap: consecutive missing numbers with the same status. A number that
      arrives is removed from its gap, which can split the gap in two.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, epoch, range_start]
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: range_start
        data_type: bigint
        description: First number missing.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: range_end
        data_type: bigint
        description: Last number missing.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: missing_count
        data_type: decimal(20,0)
        description: How many numbers the range has. Null with previous, because those keys are not consecutive.
      - name: detected_at
        data_type: timestamp
        description: Effective arrival of the message that revealed the range, by a higher number or by announcing the last one (UTC).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: blocking_since
        data_type: timestamp
        description: >
          When the range began to block messages: all lower numbers were released, and a higher one had arrived. Null until then.
          For a range that `partial_after` has skipped, it equals detected_at.
      - name: status
        data_type: string
        description: >
          open: the numbers are still awaited. skipped: they were given up, as after the bake time, and are late if they arrive. filled:
          the sender declared that they will never arrive. stood_in: placeholders were released for them.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [open, filled, skipped, stood_in]
              config: *unless_lean
      - name: epoch
        data_type: bigint
        description: "{{ doc('resequencer__epoch') }}"
