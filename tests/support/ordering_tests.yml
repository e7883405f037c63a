# Data tests for a call of resequence without final verdicts, with its gaps and its status.
models:
  - name: ordered_events
    data_tests:
      - resequencer.in_sequence_order:
          arguments: {sequence_columns: [shop, order_id], position_column: release_position, number_column: version}
      - resequencer.unique_together:
          arguments: {columns: [shop, order_id, version]}
          config: {where: "verdict = 'released'"}
      - resequencer.one_verdict_per_arrival:
          arguments: {arrivals: ref('order_events'), arrival_columns: [shop, order_id, version]}
      - resequencer.no_gap_unreported:
          arguments: {missing_ranges: ref('order_gaps'), sequence_columns: [shop, order_id], number_column: version}
          config: {where: "verdict = 'released' or reason = 'late'"}
      - resequencer.closes_at_last_message:
          arguments: {closures: ref('order_status'), sequence_columns: [shop, order_id], number_column: version, released_at_column: settled_at}
          config: {where: "verdict = 'released'"}
