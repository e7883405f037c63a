models:
  - name: int_resequencer__drops_folded
    description: >
      One row per epoch of a sequence that has a drop action in this run, or that a gap larger than max_stand_ins may suspend. It
      lists the messages that are removed from the ordering, and when suspensions end. A drop affects a message only if it is held
      at that moment. That depends on all earlier events, so the model is a fold. It is empty if there is no such sequence.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: thrown
        description: >
          removed lists the dropped messages and their earlier duplicates and replaced copies, with the reason and the moment. It
          also lists the messages that were held above the last number when that was announced (after_last). resumed lists each
          suspension that ended: when it ended, its first position, and when it began. stays_suspended is true if a suspension from
          an earlier run continues.

unit_tests:
  - name: int_resequencer__drops_folded__what_waits
    model: int_resequencer__drops_folded
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The start is 1, the bake time is 10, and times are in microseconds. waits: 1 is released, and 3 is dropped with its duplicate
      while it waits. A later copy counts as new. baked: the deadline of 3 passed at 12. replaces: the newest copy is dropped.
      suspended: the gap below 9 is too large for stand-ins, so the sequence waits from 12 until 9 is dropped. filled: this one
      waits until 3 arrives at 16, and the deadline of a smaller gap above passes meanwhile. beyond: 9 turns out to be above the
      last number. last: 5 is above the last number when it is dropped.
    overrides:
      macros: {has_action: true}
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
        resequencer__actions: {format: json, path: /nowhere}
    given:
      - input: ref('int_resequencer__drop_events')
        format: sql
        rows: |
          select
              1L as sequence_hash, name as sequence_id, 1L as epoch, true as is_contiguous, name = 'replaces' as replaces, case when name in ('suspended', 'filled', 'beyond') then 2L end as max_stand_ins, 1L as start_position, cast(null as bigint) as ends_us,
              cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as restarted_at,
              -- An event is: action, when, position (of a drop, from and to), and then last (the last number it announces).
              transform(events, one -> named_struct(
                  'arrival_moment', named_struct('us', cast(split_part(one, ' ', 2) as bigint), 'ingest', 1L, 'arrived_us', cast(split_part(one, ' ', 2) as bigint), 'intake', 1L, 'place', cast(split_part(one, ' ', 2) as bigint)), 'action', split_part(one, ' ', 1),
                  'position', case when one like 'message%' then cast(split_part(one, ' ', 3) as bigint) end, 'deadline_us', case when one like 'message%' then cast(split_part(one, ' ', 2) as bigint) + 10 end,
                  'announced_last', try_cast(split_part(one, ' last ', 2) as bigint), 'dedupe_id', '', 'body_hash', 1L,
                  'from_position', case when one like 'drop%' then cast(split_part(one, ' ', 3) as bigint) end, 'to_position', case when one like 'drop%' then cast(split_part(one, ' ', 4) as bigint) end
              )) as events,
              cast(named_struct(
                  'threshold', null, 'last_position', null, 'suspension', null, 'since_us', null, 'held', array(), 'bakes_from_us', null, 'reached', null, 'removed', array(), 'resumed', array()
              ) as struct<
                  threshold: bigint, last_position: bigint, suspension: {% raw %}{{ row_type('suspension') }}{% endraw %}, since_us: bigint, held: array<{% raw %}{{ row_type('waiting') }}{% endraw %}>, bakes_from_us: bigint,
                  reached: {% raw %}{{ row_type('reached') }}{% endraw %},
                  removed: array<{% raw %}{{ row_type('removed') }}{% endraw %}>, resumed: array<{% raw %}{{ row_type('resumed') }}{% endraw %}>
              >) as before
          from values
              ('waits', array('message 1 1', 'message 2 3', 'message 4 3', 'drop 6 1 9', 'message 7 3')),
              ('baked', array('message 2 3', 'drop 12 3 3')),
              ('replaces', array('message 2 3', 'message 4 3', 'drop 6 3 3')),
              ('suspended', array('message 2 9', 'message 14 5', 'drop 20 9 9')),
              ('filled', array('message 1 4', 'message 2 6', 'message 14 1', 'message 15 2', 'message 16 3', 'message 17 5')),
              ('beyond', array('message 2 9', 'message 14 5 last 5')),
              ('last', array('message 2 5', 'message 3 1 last 3', 'drop 6 5 5'))
              as dropping (name, events)
    expect:
      format: dict
      rows:
        - {sequence_id: waits, thrown: 'struct(array(struct(struct(4, 1, 4, 1, 4), "duplicate", null), struct(struct(2, 1, 2, 1, 2), "dropped", struct(6, 1, 6, 1, 6))), array(), false)'}
        - {sequence_id: baked, thrown: 'struct(array(), array(), false)'}
        - {sequence_id: replaces, thrown: 'struct(array(struct(struct(2, 1, 2, 1, 2), "replaced", struct(4, 1, 4, 1, 4)), struct(struct(4, 1, 4, 1, 4), "dropped", struct(6, 1, 6, 1, 6))), array(), false)'}
        - {sequence_id: suspended, thrown: 'struct(array(struct(struct(2, 1, 2, 1, 2), "dropped", struct(20, 1, 20, 1, 20))), array(struct(struct(20, 1, 20, 1, 20), 1, 12)), false)'}
        - {sequence_id: filled, thrown: 'struct(array(), array(struct(struct(16, 1, 16, 1, 16), 1, 11)), false)'}
        - {sequence_id: beyond, thrown: 'struct(array(struct(struct(2, 1, 2, 1, 2), "after_last", null)), array(struct(struct(14, 1, 14, 1, 14), 1, 12)), false)'}
        - {sequence_id: last, thrown: 'struct(array(struct(struct(2, 1, 2, 1, 2), "after_last", null)), array(), false)'}
