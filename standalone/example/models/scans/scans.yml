models:
  - name: ordered_scans
    description: Each scan with its final verdict.
    config: {meta: {print_by: "parcel, load_id, scan", print_columns: [load_id, parcel, scan, verdict, reason, release_position, settled_run]}}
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

  - name: bypassed_scans
    description: The scans that came late or twice.
    config: {meta: {print_by: "parcel, scan"}}
