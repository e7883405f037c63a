anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: int_resequencer__open_ranges
    description: >
      The gaps that are still awaited in the newest batch, one per row. Numbers are mirrored (~number) if the sequence counts down.
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, epoch, range_start]
          config: *unless_lean
    columns:
      - name: ruleset
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: start_number
        description: The first number of the sequence. Null for auto.
      - name: step
        description: Distance of consecutive numbers.
      - name: range_start
        description: First number missing.
      - name: range_end
        description: Last number missing.
