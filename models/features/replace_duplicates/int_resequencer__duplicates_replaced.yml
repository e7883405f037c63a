models:
  - name: int_resequencer__duplicates_replaced
    description: >-
      One row per entry, with duplicates: replace applied. The newest copy that arrives before its number is ready is accepted. It takes
      over the release position and ready moment of the first copy. Each older copy is replaced when the next one arrives.
    columns:
      - name: is_accepted
        description: Whether it is accepted. A replaced copy is not.
      - name: replaced_at
        description: The moment at which the next copy replaced it. Null if none did.
      - name: baking_since_us
        description: When the first copy of its number arrived, in microseconds since 1970. Null if it cannot be replaced.

unit_tests:
  - name: int_resequencer__duplicates_replaced__newest_stands
    model: int_resequencer__duplicates_replaced
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. ready: 3 is ready at 10, so the copy at 4 replaces the copy at 2, and the copy at 11 is a
      duplicate. waits: never ready. carried: an earlier run held a copy that replaced one from time 1. conflict: a rejected message
      replaces nothing. keeps: its group does not replace.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: replaces, duplicates: replace}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, order_group = 'replaces' as replaces, cast(null as bigint) as partial_us
          from values ('replaces'), ('keeps') as order_groups (order_group)
      - input: ref('int_resequencer__entries_ready_times')
        format: sql
        rows: |
          select
              null as release_moment,
              'message' as kind, 'contiguous' as algorithm, 1L as sequence_hash, case when name = 'keeps' then name else 'replaces' end as order_group, name as sequence_id, 1L as epoch,
              3L as position, named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment, rejected_as, true as is_orderable, rejected_as is null as is_eligible, in_line as is_accepted,
              case when in_line and ready is not null then named_struct('us', cast(ready as bigint), 'ingest', 1L, 'arrived_us', cast(ready as bigint), 'intake', 1L, 'place', cast(ready as bigint)) end as ready_moment, 7L as release_position, case when in_line then 2L else 0L end as stand_ins, cast(at as bigint) as gap_seen_us,
              named_struct('body_hash', xxhash64(name || at)) as message, named_struct('state', named_struct('first_us', 1L), 'baking_since_us', cast(since as bigint), 'removed_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %})) as extras,
              case when not in_line then named_struct('position', 3L, 'kind', 'message', 'body_hash', xxhash64('ready2')) end as previous_accepted
          from values
              ('ready', 2, true, 10, null, null), ('ready', 4, false, null, null, null), ('ready', 11, false, null, null, null),
              ('waits', 2, true, null, null, null), ('waits', 4, false, null, null, null), ('waits', 5, false, null, null, null),
              ('carried', 3, true, null, 1, null),
              ('conflict', 2, true, null, null, null), ('conflict', 4, false, null, null, 'last_conflict'),
              ('keeps', 2, true, null, null, null), ('keeps', 4, false, null, null, null)
              as entries (name, at, in_line, ready, since, rejected_as)
    expect:
      format: dict
      rows:
        - {sequence_id: ready, arrival_moment: 'struct(2, 1, 2, 1, 2)', is_accepted: false, ready_moment: null, replaced_at: 'struct(4, 1, 4, 1, 4)', baking_since_us: 2, stand_ins: 0}
        - {sequence_id: ready, arrival_moment: 'struct(4, 1, 4, 1, 4)', is_accepted: true, ready_moment: 'struct(10, 1, 10, 1, 10)', replaced_at: null, baking_since_us: 2, stand_ins: 2}
        - {sequence_id: ready, arrival_moment: 'struct(11, 1, 11, 1, 11)', is_accepted: false, ready_moment: null, replaced_at: null, baking_since_us: null, stand_ins: 0}
        - {sequence_id: waits, arrival_moment: 'struct(2, 1, 2, 1, 2)', is_accepted: false, ready_moment: null, replaced_at: 'struct(4, 1, 4, 1, 4)', baking_since_us: 2, stand_ins: 0}
        - {sequence_id: waits, arrival_moment: 'struct(4, 1, 4, 1, 4)', is_accepted: false, ready_moment: null, replaced_at: 'struct(5, 1, 5, 1, 5)', baking_since_us: 2, stand_ins: 0}
        - {sequence_id: waits, arrival_moment: 'struct(5, 1, 5, 1, 5)', is_accepted: true, ready_moment: null, replaced_at: null, baking_since_us: 2, stand_ins: 2}
        - {sequence_id: carried, arrival_moment: 'struct(3, 1, 3, 1, 3)', is_accepted: true, ready_moment: null, replaced_at: null, baking_since_us: 1, stand_ins: 2}
        - {sequence_id: conflict, arrival_moment: 'struct(2, 1, 2, 1, 2)', is_accepted: true, ready_moment: null, replaced_at: null, baking_since_us: 2, stand_ins: 2}
        - {sequence_id: conflict, arrival_moment: 'struct(4, 1, 4, 1, 4)', is_accepted: false, ready_moment: null, replaced_at: null, baking_since_us: null, stand_ins: 0}
        - {sequence_id: keeps, arrival_moment: 'struct(2, 1, 2, 1, 2)', is_accepted: true, ready_moment: null, replaced_at: null, baking_since_us: null, stand_ins: 2}
        - {sequence_id: keeps, arrival_moment: 'struct(4, 1, 4, 1, 4)', is_accepted: false, ready_moment: null, replaced_at: null, baking_since_us: null, stand_ins: 0}
