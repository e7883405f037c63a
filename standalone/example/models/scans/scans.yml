models:
  - name: ordered_scans
    description: Each scan with its final verdict.
    config: {meta: {print_by: "parcel, received_at, scan", print_columns: [parcel, scan, received_at, verdict, reason, release_position, settled_run]}}
    columns:
      - {name: verdict, description: "{{ doc('resequence__verdict') }}"}
      - {name: reason, description: "{{ doc('resequence__reason') }}"}
      - {name: settled_at, description: "{{ doc('resequence__settled_at') }}"}
      - {name: release_position, description: "{{ doc('resequence__release_position') }}"}
      - {name: lateness_ms, description: "{{ doc('resequence__lateness_ms') }}"}
      - {name: _row_key, description: "{{ doc('resequence__row_key') }}"}
      - {name: settled_run, description: "{{ doc('resequence__settled_run') }}"}
      - {name: _number, description: "{{ doc('resequence__number') }}"}
      - {name: _arrived_us, description: "{{ doc('resequence__arrived_us') }}"}
      - {name: _last_number, description: "{{ doc('resequence__last_number') }}"}
      - {name: _total, description: "{{ doc('resequence__total') }}"}
      - {name: _start, description: "{{ doc('resequence__start') }}"}
      - {name: _run, description: "{{ doc('resequence__run') }}"}
      - {name: _last_load, description: "{{ doc('resequence__last_load') }}"}
      - {name: _last_run, description: "{{ doc('resequence__last_run') }}"}
    data_tests:
      - resequencer.in_sequence_order:
          name: scans_are_released_in_order
          arguments: {sequence_columns: [parcel], position_column: release_position, number_column: scan}
      - resequencer.unique_together:
          name: each_scan_is_released_once
          arguments: {columns: [parcel, scan]}
          config: {where: "verdict = 'released'"}
      - resequencer.closes_at_last_message:
          name: parcels_close_at_their_delivery
          arguments: {closures: ref('complete_parcels'), sequence_columns: [parcel], number_column: scan, released_at_column: settled_at}
          config: {where: "verdict = 'released'"}

  - name: parcel_status
    description: The counts and the state of each parcel.
    columns:
      - {name: next_expected, description: "{{ doc('resequence__next_expected') }}"}
      - {name: released_count, description: "{{ doc('resequence__released_count') }}"}
      - {name: pending_count, description: "{{ doc('resequence__pending_count') }}"}
      - {name: bypass_count, description: "{{ doc('resequence__bypass_count') }}"}
      - {name: failure_count, description: "{{ doc('resequence__failure_count') }}"}
      - {name: missing_count, description: "{{ doc('resequence__missing_count') }}"}
      - {name: last_number, description: "{{ doc('resequence__status_last_number') }}"}
      - {name: is_complete, description: "{{ doc('resequence__is_complete') }}"}
      - {name: closed_at, description: "{{ doc('resequence__closed_at') }}"}
      - {name: highest_released, description: "{{ doc('resequence__highest_released') }}"}
      - {name: last_arrived_at, description: "{{ doc('resequence__last_arrived_at') }}"}
      - {name: bypassed_in_a_row, description: "{{ doc('resequence__bypassed_in_a_row') }}"}
      - {name: bypassed_times, description: "{{ doc('resequence__bypassed_times') }}"}
      - {name: bypassed_since, description: "{{ doc('resequence__bypassed_since') }}"}
      - {name: held_since, description: "{{ doc('resequence__held_since') }}"}
      - {name: held_ms, description: "{{ doc('resequence__held_ms') }}"}
      - {name: due_at, description: "{{ doc('resequence__due_at') }}"}
      - {name: late_count, description: "{{ doc('resequence__status_late_count') }}"}
      - {name: is_all_released, description: "{{ doc('resequence__is_all_released') }}"}
    data_tests:
      - resequencer.no_stuck_sequence:
          name: no_parcel_is_stuck

  - name: next_expected_scans
    description: The scan that each parcel waits for.
    config: {meta: {print_by: parcel}}

  - name: complete_parcels
    description: Whether all scans up to the delivery have arrived.
    config: {meta: {print_by: parcel}}

  - name: missing_scans
    description: The scans that have not arrived.
    config: {meta: {print_by: "parcel, range_start"}}
    columns:
      - {name: range_start, description: "{{ doc('resequence__range_start') }}"}
      - {name: range_end, description: "{{ doc('resequence__range_end') }}"}
      - {name: status, description: "{{ doc('resequence__gap_status') }}"}

  - name: bypassed_scans
    description: The scans that came late or twice.
    config: {meta: {print_by: "parcel, scan"}}

  - name: scan_trade_off
    description: The late scans and the waits of other bake times.
    config: {meta: {print_by: bake_time_ms, print_columns: [bake_time_ms, late_count, held_count]}}
    columns:
      - {name: bake_time_ms, description: "{{ doc('resequence__bake_time_ms') }}"}
      - {name: message_count, description: "{{ doc('resequence__message_count') }}"}
      - {name: late_count, description: "{{ doc('resequence__late_count') }}"}
      - {name: late_rate, description: "{{ doc('resequence__late_rate') }}"}
      - {name: mean_wait_ms, description: "{{ doc('resequence__mean_wait_ms') }}"}
      - {name: max_wait_ms, description: "{{ doc('resequence__max_wait_ms') }}"}
      - {name: released_count, description: "{{ doc('resequence__trade_off_released_count') }}"}
      - {name: held_count, description: "{{ doc('resequence__held_count') }}"}
