models:
  - name: int_resequencer__drop_actions
    description: >
      Actions that discard held messages (drop). One row is one action, with the positions that it covers. The keys of its sequence
      must be integers, and its order group must track actions.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: arrival_moment
        description: The moment at which it takes effect, computed like an effective arrival.
      - name: from_position
        description: The lowest position that it covers.
      - name: to_position
        description: The highest position that it covers. It is below from_position if no number in the range fits the step.

unit_tests:
  - name: int_resequencer__drop_actions__positions
    model: int_resequencer__drop_actions
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      tens: the numbers 3, 13, 23 are the positions 0, 1, 2. down: counts down, so its numbers are mirrored. one: a single number.
      texts: keys that are not integers have no positions. Excluded are other actions, faulty ones, and those later than the clock.
    given:
      - input: ref('int_resequencer__outcomes_and_actions')
        format: sql
        rows: |
          select
              'action' as kind, order_group, 's' as sequence_id, named_struct('action', action, 'from_number', from_number, 'to_number', to_number) as record, coalesce(why = 'later', false) as is_later,
              case when why = 'faulty' then named_struct('reason', 'r', 'detail', 'd') end as fault, named_struct('us', 1L) as moment
          from values
              ('tens', 'drop', '3', '14', null), ('tens', 'drop', '4', '22', null), ('tens', 'drop', '1', '2', null), ('down', 'drop', '4', '6', null), ('one', 'drop', '7', null, null),
              ('texts', 'drop', '7', null, null), ('one', 'drop', '7', null, 'later'), ('one', 'drop', '7', null, 'faulty'), ('one', 'skip', '7', null, null)
              as reported (order_group, action, from_number, to_number, why)
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, cast(null as string) as linked_by, cast(null as bigint) as max_gap, cast(null as bigint) as max_stand_ins,
              true as delivers, order_group = 'texts' as is_ranked, order_group = 'down' as is_descending, cast(start_number as bigint) as start_number, cast(step as bigint) as step
          from values ('tens', 3, 10), ('down', -9, 1), ('one', 1, 1), ('texts', null, 1) as order_groups (order_group, start_number, step)
    expect:
      format: csv
      rows: |
        sequence_id,from_position,to_position
        s,0,1
        s,1,1
        s,0,-1
        s,-7,-5
        s,7,7
