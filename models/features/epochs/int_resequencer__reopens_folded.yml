version: 2

models:
  - name: int_resequencer__reopens_folded
    description: >
      One row is one sequence that may begin again (reopen, reset) and for which something new has arrived, with the moments at which it begins again.
      A message opens the next epoch if the last number of the epoch before had been ready by then, or if that epoch had been ended.
      What no epoch would take opens none: a number below the start or above the last that it announces itself, and a flag that disagrees with a total.
      A fold over the new messages, since each opening depends on the epoch before it. No rows where no sequence begins again.
    columns:
      - name: sequence_hash
        description: Hash of the order group and the sequence id.
      - name: sequence_id
        description: The sequence id.
      - name: newest_epoch
        description: The newest epoch of earlier runs, 1 before the first.
      - name: openings
        description: The moments at which an epoch opens, ascending. The first opens epoch newest_epoch + 1. Empty if none does.

unit_tests:
  - name: int_resequencer__reopens_folded__opens
    model: int_resequencer__reopens_folded
    description: >
      Times in microseconds, start 1. twice: the first message after a last number opens an epoch, and a number below the start does not.
      incomplete: 2 is missing when 1 arrives again, and opens none until it is there. bakes: the last number has baked at 12. carried: epoch 4 had been
      completed. ended: an operator has ended epoch 4 before it was complete. beyond, refused: above its own total, or with two last numbers. expires: silent from 1 to 20.
      reported: what operators ask, and outcomes, end a silence. fails: while a failure is not settled there is none. settles: an action does not settle it. ends: with a terminate nothing is unsettled any more.
      suspended: a gap suspends it as its silence ends, so that ends nothing. gapped: the gap would suspend it a moment later.
      in_part: it leaves ten after its first message. dropped: its last number is thrown away, and comes again.
      terminated: what follows a terminate opens an epoch, but in closes, which does not reopen. reset: it begins again at 5, whatever is missing; before anything has come it does not.
    overrides:
      vars:
        resequencer__policies: []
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
