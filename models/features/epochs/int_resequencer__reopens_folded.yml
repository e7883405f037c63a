models:
  - name: int_resequencer__reopens_folded
    description: >
      One row per sequence that can reopen (reopen, reset) and has new events, with the moments at which new epochs open. A message
      opens the next epoch if the previous epoch has ended, or if its last number was ready by then. A message that no epoch would
      accept opens none: one below the start, one above the last number that it announces, or one whose flag and total disagree.
      Each opening depends on the previous epoch, so the model is a fold. It is empty if no sequence can reopen.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: newest_epoch
        description: The newest epoch of earlier runs, or 1 for a new sequence.
      - name: openings
        description: The moments at which an epoch opens, ascending. The first opens epoch newest_epoch + 1. Empty if none does.

unit_tests:
  - name: int_resequencer__reopens_folded__opens
    model: int_resequencer__reopens_folded
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, and the start is 1. twice: the first message after a last number opens an epoch, and a number below
      the start does not. incomplete: 1 arrives again while 2 is missing, and no epoch opens until 2 arrives. bakes: the deadline of
      the last number passed at 12. carried: epoch 4 was complete. ended: an operator ended epoch 4 before it was complete. beyond,
      refused: a message is above its own total, or announces two last numbers. expires: inactive from 1 to 20. reported: actions
      and outcomes count as activity. fails: an unsettled failure prevents expiry. settles: an action does not settle the failure.
      ends: a terminate clears all unsettled failures. suspended: a gap suspends the sequence just as it would expire, so it does
      not. gapped: the gap would suspend it a moment later. in_part: it is released 10 after its first message. dropped: its last
      number is dropped, and arrives again. terminated: a message after a terminate opens an epoch, except in closes, which does not
      reopen. reset: it restarts at 5 despite missing numbers, but not before its first message.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: reopens, reopen: true}]
    given:
      - input: ref('int_resequencer__reopen_events')
        format: sql
        rows: |
          select
              1L as sequence_hash, name as sequence_id, true as is_contiguous, 1L as start_position, cast(coalesce(epoch, 1) as bigint) as newest_epoch, name <> 'closes' as reopens,
              named_struct(
                  'expire_us', case when name in ('expires', 'reported', 'fails', 'settles', 'ends', 'suspended', 'gapped') then 10L end,
                  'alarm_us', if(name = 'suspended', 10L, 11L), 'partial_us', case when name = 'in_part' then 10L end
              ) as rules,
              -- An event is: action, when, position, and then last (the last number it announces), refused or beyond.
              transform(events, one -> named_struct(
                  'arrival_moment', named_struct('us', cast(split_part(one, ' ', 2) as bigint), 'ingest', 1L, 'arrived_us', cast(split_part(one, ' ', 2) as bigint), 'intake', 1L, 'place', cast(split_part(one, ' ', 2) as bigint)), 'action', split_part(one, ' ', 1), 'position', cast(split_part(one, ' ', 3) as bigint),
                  'deadline_us', case when name = 'bakes' then cast(split_part(one, ' ', 2) as bigint) + 10 end,
                  'announced_last', try_cast(split_part(one, ' last ', 2) as bigint), 'is_refused', one like '% refused%' or one like 'drop%', 'is_beyond', one like '% beyond%', 'to_position', case when one like 'drop%' then 9L end, 'subject', case when one like 'failing%' or one like 'settled%' then 'm' end
              )) as events,
              cast(named_struct(
                  'threshold', case when epoch is not null then 2 end, 'last_position', case when epoch is not null and name <> 'ended' then 2 end, 'held', array(),
                  'openings', array(), 'begins_at', 1, 'has_ended', name = 'ended', 'has_begun', epoch is not null, 'last_us', case when epoch is not null then 5 end, 'first_us', null, 'failing', array()
              ) as struct<threshold: bigint, last_position: bigint, held: array<struct<position: bigint, deadline_us: bigint, came_us: bigint>>, openings: array<{% raw %}{{ row_type('moment') }}{% endraw %}>, begins_at: bigint, has_ended: boolean, has_begun: boolean, last_us: bigint, first_us: bigint, failing: array<string>>) as before
          from values
              ('twice', null, array('message 1 1', 'message 2 2 last 2', 'message 3 1', 'message 4 2 last 2', 'message 5 0', 'message 6 1')),
              ('incomplete', null, array('message 1 1', 'message 2 3 last 3', 'message 3 1', 'message 4 2', 'message 5 3')),
              ('bakes', null, array('message 2 3 last 3', 'message 11 1', 'message 12 1')),
              ('carried', 4, array('message 9 1')),
              ('ended', 4, array('message 9 7')),
              ('beyond', 1, array('message 9 4 beyond last 3')),
              ('refused', 1, array('message 9 1 refused')),
              ('expires', null, array('message 1 1', 'message 20 1')),
              ('reported', null, array('message 1 1', 'asked 9 0 refused', 'settled 18 1 refused', 'message 27 2')),
              ('fails', null, array('message 1 1', 'failing 5 1 refused', 'message 50 2', 'settled 60 1 refused', 'message 75 3')),
              ('settles', null, array('message 1 1', 'failing 5 1 refused', 'asked 30 0 refused', 'message 39 2', 'settled 40 1 refused', 'message 60 3')),
              ('ends', null, array('message 1 1', 'failing 5 1 refused', 'terminate 10 1', 'message 12 1', 'message 40 1')),
              ('suspended', null, array('message 1 1', 'message 2 3', 'message 50 2', 'message 70 1')),
              ('gapped', null, array('message 1 1', 'message 2 3', 'message 50 2')),
              ('terminated', null, array('message 1 1', 'terminate 5 1', 'message 9 1')),
              ('closes', null, array('message 1 1', 'terminate 5 1', 'message 9 1')),
              ('in_part', null, array('message 1 2', 'message 9 3', 'message 11 1', 'message 12 2')),
              ('dropped', null, array('message 1 2 last 2', 'drop 2 2', 'message 3 1', 'message 4 1', 'message 5 2', 'message 6 1')),
              ('reset', null, array('reset 1 5', 'message 2 1', 'message 3 3', 'reset 4 5', 'message 6 5'))
              as reopening (name, epoch, events)
    expect:
      format: csv
      rows: |
        sequence_id,newest_epoch,openings
        twice,1,"array(struct(3, 1, 3, 1, 3), struct(6, 1, 6, 1, 6))"
        incomplete,1,"array(struct(5, 1, 5, 1, 5))"
        bakes,1,"array(struct(12, 1, 12, 1, 12))"
        carried,4,"array(struct(9, 1, 9, 1, 9))"
        ended,4,"array(struct(9, 1, 9, 1, 9))"
        beyond,1,array()
        refused,1,array()
        expires,1,"array(struct(20, 1, 20, 1, 20))"
        reported,1,array()
        fails,1,"array(struct(75, 1, 75, 1, 75))"
        settles,1,"array(struct(60, 1, 60, 1, 60))"
        ends,1,"array(struct(12, 1, 12, 1, 12), struct(40, 1, 40, 1, 40))"
        suspended,1,"array(struct(70, 1, 70, 1, 70))"
        gapped,1,"array(struct(50, 1, 50, 1, 50))"
        terminated,1,"array(struct(9, 1, 9, 1, 9))"
        closes,1,array()
        in_part,1,"array(struct(11, 1, 11, 1, 11))"
        dropped,1,"array(struct(6, 1, 6, 1, 6))"
        reset,1,"array(struct(4, 1, 4, 1, 4))"
