models:
  - name: int_resequencer__deadlines_forced
    description: >
      One row per entry, with the event that ends its wait.
    columns:
      - name: forced_deadline
        description: The moment of a restart or of the end of a suspension, or null.

unit_tests:
  - name: int_resequencer__deadlines_forced__by_events
    model: int_resequencer__deadlines_forced
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: The last number is 5, and the deadline is 20.
    given:
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select
              name, position, true as is_eligible, 20 as deadline_us, null as forced_deadline, named_struct('position', 5) as last,
              named_struct('closes_at', if(restarts, named_struct('us', 9), null), 'resumes_at', named_struct('us', resumes)) as extras
          from values ('restart', 3, true, null), ('above_last', 6, true, null), ('resumed', 3, false, 20), ('resumed_before', 3, false, 15)
              as entries (name, position, restarts, resumes)
    expect:
      format: csv
      rows: |
        name,forced_deadline
        restart,struct(9)
        above_last,
        resumed,struct(20)
        resumed_before,
