models:
  - name: int_resequencer__skip_actions
    description: >
      Numbers that are declared not to arrive (skip, gap_fill). One row is one number of one action.
    columns:
      - name: number
        description: The number, as published.
      - name: arrival_moment
        description: The moment of the action. The number is ordered as if it arrived then.
      - name: filled_by
        description: "skip or gap_fill."

unit_tests:
  - name: int_resequencer__skip_actions__on_the_grid
    model: int_resequencer__skip_actions
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      A range gives all of its numbers that fit the step, counted from the start, also when the sequence counts down. Without
      to_number it gives one number.
    given:
      - input: ref('int_resequencer__outcomes_and_actions')
        format: sql
        rows: |
          select
              'action' as kind, order_group, 's' as sequence_id, named_struct('action', action, 'from_number', from_number, 'to_number', to_number) as record,
              false as is_later, cast(null as struct<reason: string, detail: string>) as fault, named_struct('us', cast(1 as bigint)) as moment
          from values ('ones', 'skip', '3', '5'), ('tens', 'gap_fill', '11', '35'), ('down', 'skip', '4', '5'), ('ones', 'skip', '9', null), ('ones', 'resume', '1', '2')
          as reported (order_group, action, from_number, to_number)
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, cast(null as string) as linked_by, true as is_sequence, true as delivers, is_descending, cast(start_number as bigint) as start_number, cast(step as bigint) as step, cast(null as bigint) as wrap_at
          from values ('ones', false, 1, 1), ('tens', false, 10, 10), ('down', true, -7, 2) as order_groups (order_group, is_descending, start_number, step)
    expect:
      rows:
        - {order_group: ones, number: 3, filled_by: skip}
        - {order_group: ones, number: 4, filled_by: skip}
        - {order_group: ones, number: 5, filled_by: skip}
        - {order_group: ones, number: 9, filled_by: skip}
        - {order_group: tens, number: 20, filled_by: gap_fill}
        - {order_group: tens, number: 30, filled_by: gap_fill}
        - {order_group: down, number: 4, filled_by: skip}
