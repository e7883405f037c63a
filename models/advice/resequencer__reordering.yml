anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__reordering
    description: >
      The reordering metrics of RFC 4737, with one row per sequence and epoch. They cover messages that are released, late or held, or were
      held when the sequence was ended. Duplicates are ignored. Built only if resequencer__advice and resequencer__python_models are true.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments: {columns: [ruleset, sequence_id, epoch]}
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__order_group') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: epoch
        data_type: bigint
        description: "{{ doc('resequencer__epoch') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: message_count
        data_type: bigint
        description: Distinct numbers.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: reordered_count
        data_type: bigint
        description: Messages that arrived after a higher number (3.3).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: reordered_ratio
        data_type: double
        description: Their share, 0 to 1 (4.1).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: max_extent
        data_type: bigint
        description: >
          Largest distance from a reordered message back to the earliest higher one (4.2). This and the following metrics are null if no
          message is reordered.
      - name: mean_extent
        data_type: double
        description: Mean of the extents.
      - name: max_late_time_ms
        data_type: double
        description: Longest time since that higher message arrived (4.3), in milliseconds. This is the lateness.
      - name: mean_late_time_ms
        data_type: double
        description: Mean of those times.
      - name: max_n_reordering
        data_type: bigint
        description: 'The largest n for which a message is n-reordered (5.3): the n messages just before it are all higher.'
      - name: gap_count
        data_type: bigint
        description: Reordering discontinuities that follow another one (4.5).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: mean_gap
        data_type: double
        description: Mean places from one to the next.
      - name: mean_gap_time_ms
        data_type: double
        description: Mean time from one to the next, in milliseconds.
      - name: mean_free_run
        data_type: double
        description: Messages in order per reordered one (4.6).
      - name: free_run_variation
        data_type: double
        description: 1 if all in-order runs are equally long. It grows as their lengths differ (4.6).
      - name: order_group
        data_type: string
        description: "{{ doc('resequencer__order_group') }} Use it for joins."
        data_tests:
          - not_null: {config: *unless_lean}
