models:
  - name: int_resequencer__oversized_gap_candidates
    description: >
      One row per sequence that may have a gap larger than max_stand_ins. Either a number jumped further than that, or a gap from an
      earlier run suspends the sequence. The gap can shrink before its deadline, so int_resequencer__drops_folded decides. The model
      is empty without on_gap: stand_in.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"

unit_tests:
  - name: int_resequencer__oversized_gap_candidates__jumps
    model: int_resequencer__oversized_gap_candidates
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      max_stand_ins is 2, and the start is 1. near: never more than two numbers are missing. jump: 4 arrives first. out_of_order: 6
      arrives before the numbers below it. refused: 4 is ignored because another last number is known, and 5 because it was claimed.
      goes_on: 4 was released earlier, so 7 is not too far. far: a jump in a group without stand-ins. suspended: since an earlier
      run. auto: without a start, the lowest number is the first. highest: numbers at the 64-bit limit.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: stands_in, bake_time: 10s, on_gap: stand_in, max_stand_ins: 2}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, case order_group when 'stands_in' then 2L end as max_stand_ins
          from values ('stands_in'), ('skips') as order_groups (order_group)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              kind, name <> 'no_order' as is_orderable, 'contiguous' as algorithm, 1L as sequence_hash, name as sequence_id, case name when 'far' then 'skips' else 'stands_in' end as order_group, 1L as epoch,
              cast(position as bigint) as position, case when name <> 'auto' then 1L end as start_position, named_struct('us', cast(at as bigint)) as arrival_moment, cast(rejected as string) as rejected_as,
              named_struct('is_last', coalesce(announces, false), 'sequence_total', cast(null as bigint)) as message,
              named_struct('state', case when kind = 'state' then named_struct('suspended_at', case when name = 'suspended' then 2L end) end) as extras
          from values
              ('near', 'message', 3, 1, null, null), ('near', 'message', 1, 2, null, null), ('near', 'message', 6, 3, null, null),
              ('jump', 'message', 4, 1, null, null), ('jump', 'message', 2, 2, null, null),
              ('out_of_order', 'message', 1, 1, null, null), ('out_of_order', 'message', 6, 2, null, null), ('out_of_order', 'message', 3, 3, null, null),
              ('refused', 'message', 2, 1, null, null), ('refused', 'message', 4, 2, null, true), ('refused', 'message', 5, 2, 'claimed', null), ('refused', 'message', 6, 3, null, null),
              ('goes_on', 'state', 4, null, null, null), ('goes_on', 'message', 6, 1, null, null),
              ('far', 'message', 9, 1, null, null), ('suspended', 'state', 1, null, null, null), ('suspended', 'message', 2, 1, null, null),
              ('auto', 'message', 9, 1, null, null), ('auto', 'message', 5, 2, null, null), ('highest', 'message', 9223372036854775807, 1, null, null)
              as entries (name, kind, position, at, rejected, announces)
    expect:
      format: dict
      rows:
        - {sequence_id: jump}
        - {sequence_id: out_of_order}
        - {sequence_id: refused}
        - {sequence_id: suspended}
        - {sequence_id: auto}
        - {sequence_id: highest}
