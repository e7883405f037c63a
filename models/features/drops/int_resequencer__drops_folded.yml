version: 2

models:
  - name: int_resequencer__drops_folded
    description: >
      One row is one epoch of a sequence of which operators drop messages in this run, or that a gap too large to be stood in for may suspend, with what is taken out of the
      ordering, and when suspensions end. A message is dropped if it waits for its turn at that moment. A fold over what comes, since that depends on all before it. No rows
      where there is neither.
    columns:
      - name: sequence_hash
        description: Hash of the order group and the sequence id.
      - name: sequence_id
        description: The sequence id.
      - name: epoch
        description: The epoch.
      - name: thrown
        description: >
          removed: each message that is dropped, and each that repeated it or was replaced by it before, with the reason and the moment; and each that waited above
          the last number when that was announced (after_last). resumed: when a suspension ended, and
          from which position on the sequence had waited, and since when. stays_suspended: whether it has waited
          since an earlier run, and still does.

unit_tests:
  - name: int_resequencer__drops_folded__what_waits
    model: int_resequencer__drops_folded
    description: >
      Start 1, bake time 10, times in microseconds. waits: 1 has left, 3 waits, and is dropped with its repeat; what comes again later is a new one. baked: 3 had baked at 12. replaces: the newest is dropped.
      suspended: 9 is too far above to be stood in for, so the sequence waits from 12 on, until 9 is dropped. filled: so does this one, and a smaller gap has baked above, until 3 has come, at 16. beyond: 9 turns out to lie above the last number. last: 5 lies above the last number when it is dropped.
    overrides:
      macros: {has_action: true}
      vars:
        resequencer__policies: []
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
