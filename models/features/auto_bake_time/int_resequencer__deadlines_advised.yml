models:
  - name: int_resequencer__deadlines_advised
    description: >
      One row per entry, with its deadline under the bake times that were in force.
    columns:
      - name: deadline_us
        description: The deadline, in microseconds since 1970.

unit_tests:
  - name: int_resequencer__deadlines_advised__shortened
    model: int_resequencer__deadlines_advised
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: The bake time is 50 until 100, and then 10.
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select 'auto' as order_group, array(
              named_struct('from_us', 0, 'to_us', 100, 'bake_us', 50), named_struct('from_us', 101, 'to_us', 999, 'bake_us', 10)
          ) as bake_periods
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              order_group, us, 'message' as kind, us + 7 as deadline_us, named_struct('us', us) as arrival_moment,
              named_struct('baking_since_us', int(null)) as extras
          from values ('auto', 20), ('auto', 60), ('auto', 95), ('fixed', 1) as entries (order_group, us)
    expect:
      format: csv
      rows: |
        us,deadline_us
        20,70
        60,101
        95,105
        1,8
