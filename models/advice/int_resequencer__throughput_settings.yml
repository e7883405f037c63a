anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: int_resequencer__throughput_settings
    description: >
      resequencer__throughput as a one-row table that Python models can read. Durations are in microseconds. Built only if
      resequencer__advice and resequencer__python_models are true, and resequencer__throughput or resequencer__deliveries is set.
    data_tests:
      - unique_together:
          arguments:
            columns: [attempts]
          config: *unless_lean
    columns:
      - name: attempts
        description: Table or view of deliveries, or null.
      - name: service_us
        description: Mean duration of an attempt, used if it cannot be measured from attempts. May be null.
      - name: service_variation
        description: Its standard deviation divided by its mean.
      - name: failure_rate
        description: Share of attempts that fail.
      - name: max_attempts
        description: Attempts before a message is given up.
      - name: wait_us
        description: Target for the 95th percentile of the wait.
      - name: every_us
        description: Interval between checks of the number of consumers. Null means auto.
      - name: most_consumers
        description: The most consumers to advise.
      - name: consumers
        description: Numbers of consumers in the baseline.
      - name: pressure_levels
        description: Loads in the baseline, as multiples of the present one.
