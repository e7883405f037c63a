models:
  - name: ordered_events
    description: Each event with its verdict.
    config: {meta: {print_by: received_at}}
    columns:
      - {name: verdict, description: "{{ doc('resequence__verdict') }}"}
      - {name: reason, description: "{{ doc('resequence__reason') }}"}
      - {name: settled_at, description: "{{ doc('resequence__settled_at') }}"}
      - {name: release_position, description: "{{ doc('resequence__release_position') }}"}
      - {name: lateness_ms, description: "{{ doc('resequence__lateness_ms') }}"}
    data_tests:
      - resequencer.in_sequence_order:
          name: versions_are_released_in_order
          arguments: {sequence_columns: [shop, order_id], position_column: release_position, number_column: version}
      - resequencer.unique_together:
          name: each_version_is_released_once
          arguments: {columns: [shop, order_id, version]}
          config: {where: "verdict = 'released'"}

  - name: order_gaps
    description: The versions that have never arrived.
    config: {meta: {print_by: "shop, order_id, range_start"}}

  - name: customers
    description: The newest version of each customer.
    config: {meta: {print_by: id}}

  - name: customer_history
    description: Each version of each customer, with its period.
    config: {meta: {print_by: "id, version_number"}}
    data_tests:
      - resequencer.contiguous_periods:
          name: periods_are_contiguous
          arguments: {sequence_columns: [id]}
