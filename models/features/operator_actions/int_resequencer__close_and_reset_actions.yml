models:
  - name: int_resequencer__close_and_reset_actions
    description: >
      Actions that end a sequence (terminate, close) or restart it (reset). One row is one action. Its order group must track
      deliveries or actions, and a group with a wrapping counter must also track restarts. A reset to a number that does not fit the
      step is excluded.
    columns:
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: action
        description: terminate, close or reset.
      - name: arrival_moment
        description: The moment at which it takes effect, computed like an effective arrival.
      - name: begins_at
        description: >
          The number at which a reset restarts the sequence, mirrored if it counts down. Null if the action names none, and for keys
          that are not numbers.
      - name: step
        description: The distance between consecutive numbers.

unit_tests:
  - name: int_resequencer__close_and_reset_actions__on_the_grid
    model: int_resequencer__close_and_reset_actions
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      tens: numbers go from 10 in steps of ten, so 15 is invalid. down: counts down in steps of two from 8 (mirrored to -9), so 7 is
      invalid. auto: any number is valid. words: keys that are not numbers have no step. Excluded are other actions, faulty ones,
      those later than the clock, and those of a group that wraps or tracks nothing.
    given:
      - input: ref('int_resequencer__outcomes_and_actions')
        format: sql
        rows: |
          select
              'action' as kind, order_group, 's' as sequence_id, named_struct('action', action, 'from_number', from_number) as record, coalesce(why = 'later', false) as is_later,
              case when why = 'faulty' then named_struct('reason', 'r', 'detail', 'd') end as fault, named_struct('us', 1L) as moment
          from values
              ('tens', 'terminate', null, null),
              ('tens', 'close', null, null),
              ('tens', 'reset', '20', null),
              ('tens', 'reset', '15', null),
              ('tens', 'reset', '30', 'later'),
              ('tens', 'reset', '40', 'faulty'),
              ('tens', 'skip', '50', null),
              ('down', 'reset', '6', null),
              ('down', 'reset', '7', null),
              ('auto', 'reset', '7', null),
              ('words', 'reset', '7', null),
              ('wraps', 'reset', '10', null),
              ('follows_nothing', 'reset', '10', null)
              as reported (order_group, action, from_number, why)
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select
              order_group, order_group <> 'words' as is_sequence, order_group <> 'follows_nothing' as delivers, cast(null as string) as linked_by, order_group = 'down' as is_descending,
              cast(start_number as bigint) as start_number, cast(step as bigint) as step, case when order_group = 'wraps' then 100L end as wrap_at, 0L as wrap_to, false as follows
          from values ('tens', 10, 10), ('down', -9, 2), ('auto', null, 1), ('words', null, 1), ('wraps', 10, 10), ('follows_nothing', 10, 10)
              as order_groups (order_group, start_number, step)
    expect:
      format: csv
      rows: |
        order_group,sequence_id,action,begins_at,step
        tens,s,terminate,,10
        tens,s,close,,10
        tens,s,reset,20,10
        down,s,reset,-7,2
        auto,s,reset,7,1
        words,s,reset,,1
