models:
  - name: order_events
    description: Messages of orders in the order that their senders gave them.
    data_tests:
      - resequencer.in_sequence_order:
          arguments: {sequence_columns: [order_id], position_column: release_position, number_column: version}
      - resequencer.unique_together:
          arguments: {columns: [order_id, version]}
  - name: orders
    description: The current status of each order.
    columns:
      - name: has_gaps
        data_tests:
          - accepted_values: {arguments: {values: [false], quote: false}}
  - name: order_history
    description: Every status of each order, including those that came late.
    data_tests: [resequencer.contiguous_periods]
  - name: finished_orders
    description: All statuses of each delivered order.
  - name: currencies
    description: Currencies that orders are paid in.
    data_tests:
      - resequencer.unique_together:
          arguments: {columns: [currency]}
    columns:
      - name: currency
        data_tests: [unique, not_null]
