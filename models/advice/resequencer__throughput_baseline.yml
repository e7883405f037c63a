anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__throughput_baseline
    description: >
      Processing and exception rates of the consumers of released messages. They are measured from attempts if possible, and otherwise
      simulated. One row per number of consumers and pressure level. Built only if resequencer__advice and resequencer__python_models are
      true, and resequencer__throughput or resequencer__deliveries is set.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments: {columns: [consumer_replicas, pressure_level]}
          config: *unless_lean
    columns:
      - name: consumer_replicas
        data_type: bigint
        description: Consumers.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: pressure_level
        data_type: double
        description: Load, as a multiple of the present one.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: arrival_rate
        data_type: double
        description: Messages arriving per second.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: processing_rate
        data_type: double
        description: Messages that are delivered, per second.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: exception_rate
        data_type: double
        description: Share of the messages that were given up after failing every attempt, 0 to 1.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: utilisation
        data_type: double
        description: Share of the time for which consumers are busy.
      - name: mean_wait_ms
        data_type: double
        description: >
          Mean time from release to the first attempt, in milliseconds. Null in measured rows, as are p95_wait_ms and max_backlog.
      - name: p95_wait_ms
        data_type: double
        description: 95th percentile of the wait, in milliseconds.
      - name: max_backlog
        data_type: bigint
        description: Most messages waiting at the same time.
      - name: basis
        data_type: string
        description: measured or simulated.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments: {values: [measured, simulated]}
              config: *unless_lean
      - name: advised_replicas
        data_type: bigint
        description: >
          Consumers advised for the present load, never more than there are sequences; the same in every row.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: is_wait_met
        data_type: boolean
        description: >
          Whether the advised consumers meet the wait target. If not, more would hardly help or would exceed most_consumers. The same in
          every row.
        data_tests:
          - not_null: {config: *unless_lean}
