models:
  - name: int_resequencer__message_ids_deduplicated
    description: >
      One row per entry. A message is rejected as a duplicate (rejected_as) if its id arrived in its order group within unique_ids,
      whatever its key. A message with a new id gets extras.is_first_of_id, so that the ledger stores the id.
    columns:
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: kind
        description: The kind of entry, such as message, state or range.

unit_tests:
  - name: int_resequencer__message_ids_deduplicated__finds_repeats
    model: int_resequencer__message_ids_deduplicated
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      unique_ids is 10. a arrives at 1, 10 and 11, in two sequences. The second is a duplicate, and the third begins a new period. b
      arrived at 5 in batch 1, and arrives again at 9. c is a restart candidate whose id was checked earlier. others: has no
      unique_ids.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: unique, unique_ids: 10ms}]
      macros:
        ledger_relation: >
          (select 1L as batch_group, 'batch' as disposition, cast(null as string) as order_group, cast(null as string) as message_id, cast(null as timestamp) as effective_arrived_at, named_struct('clock', timestamp_micros(7)) as batch
           union all select 1L, 'seen', 'unique', 'b', timestamp_micros(5), null)
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 20L as clock_us, 1L as previous, 7L as previous_clock_us
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, case when order_group = 'unique' then 10L end as unique_us from values ('unique'), ('others') as order_groups (order_group)
      - input: ref('int_resequencer__entries_unioned')
        format: sql
        rows: |
          select
              cast(null as string) as rejected_as,
              'message' as kind, true as is_new, case id when 'o' then 'others' else 'unique' end as order_group, name as sequence_id, cast(null as string) as rejection_outlet,
              named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              named_struct('message_id', id) as message, {% raw %}{{ row_of('extras', is_first_of_id="case when id = 'c' then false end") }}{% endraw %} as extras
          from values ('s', 'a', 1), ('t', 'a', 10), ('s', 'a', 11), ('s', 'b', 9), ('s', 'c', 2), ('s', 'o', 1), ('s', 'o', 2)
              as entries (name, id, at)
    expect:
      format: dict
      rows:
        - {sequence_id: s, arrival_moment: 'struct(1, 1, 1, 1, 1)', rejected_as: null}
        - {sequence_id: t, arrival_moment: 'struct(10, 1, 10, 1, 10)', rejected_as: duplicate}
        - {sequence_id: s, arrival_moment: 'struct(11, 1, 11, 1, 11)', rejected_as: null}
        - {sequence_id: s, arrival_moment: 'struct(9, 1, 9, 1, 9)', rejected_as: duplicate}
        - {sequence_id: s, arrival_moment: 'struct(2, 1, 2, 1, 2)', rejected_as: null}
        - {sequence_id: s, arrival_moment: 'struct(1, 1, 1, 1, 1)', rejected_as: null}
        - {sequence_id: s, arrival_moment: 'struct(2, 1, 2, 1, 2)', rejected_as: null}
