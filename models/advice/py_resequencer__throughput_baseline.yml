models:
  - name: py_resequencer__throughput_baseline
    description: >
      The data behind resequencer__throughput_baseline, which adds a contract. One row per number of consumers and pressure level.
    config:
      meta: {key_tested_by: resequencer__throughput_baseline}
      # This repeats the logic of settings(), because a properties file cannot call macros.
      enabled: "{{ ((var('resequencer__python_models') ~ var('resequencer__advice')) | lower) == 'truetrue' and (var('resequencer__throughput') is not none or var('resequencer__deliveries') is not none) }}"
    columns:
      - name: consumer_replicas
        description: Consumers.
      - name: pressure_level
        description: Load, as a multiple of the present one.
      - name: arrival_rate
        description: Messages arriving per second.
      - name: processing_rate
        description: 'Messages that are delivered, per second.'
      - name: exception_rate
        description: Share of the messages that were given up after failing every attempt, 0 to 1.
      - name: utilisation
        description: Share of the time for which consumers are busy.
      - name: mean_wait_ms
        description: >
          Mean time from release to the first attempt, in milliseconds. Null in measured rows, as are p95_wait_ms and max_backlog.
      - name: max_backlog
        description: 'Most messages waiting at the same time.'
      - name: basis
        description: 'measured or simulated.'
      - name: advised_replicas
        description: 'Consumers advised for the present load, never more than there are sequences; the same in every row.'
      - name: is_wait_met
        description: >
          Whether the advised consumers meet the wait target. If not, more would hardly help or would exceed most_consumers. The same in
          every row.
      - name: p95_wait_ms
        description: 95th percentile of the wait, in milliseconds.
