models:
  - name: int_resequencer__entries_bounds_checked
    description: >
      One row per entry, with the bounds of its sequence. A message is rejected if it is below the start (before_start), if it announces
      another last number than the first announcement (last_conflict), or if it is above a last number that was known when it arrived
      (after_last). A rejected message makes no other message late.
    columns:
      - name: threshold
        description: The highest position that was ready in an earlier run.
      - name: released_before
        description: The last release position of earlier runs, or 0.
      - name: last
        description: The last position, and the moment at which it was announced (known_at).
      - name: rejected_as
        description: The reason why the message takes no part in the ordering, or null.
      - name: is_eligible
        description: Whether the entry takes part in the ordering.
      - name: deadline_us
        description: The deadline. Null if the message can make no other message late.
      - name: reveals_gaps
        description: Whether its arrival shows that the lower numbers exist.
      - name: forced_deadline
        description: A moment that replaces the deadline. Only features set it.

unit_tests:
  - name: int_resequencer__entries_bounds_checked__who_takes_part
    model: int_resequencer__entries_bounds_checked
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, the bake time is 10 and the start is 1. announced: 3 is announced as the last number at time 1.
      Message 2 announces 5 and conflicts, 4 arrives after the announcement, and 5, which was already held, loses its deadline. A
      flag and a total that disagree announce nothing, and neither does 0, which is below the start. had_baked: the deadline of 9
      passed before 3 was announced. total: the sequence has three numbers from the start. carried: the threshold, release position
      and last number come from earlier runs. fills: filled numbers take part, but reveal no gaps. sessions: last flags and starts
      are ignored. beside: not orderable. claimed: rejected by an earlier step.
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 1L as previous
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              name <> 'sessions' as heeds_last_flag, name <> 'sessions' as heeds_total, false as is_doubtful,
              1L as sequence_hash, 'with_start' as order_group, name as sequence_id, 1L as epoch, cast(position as bigint) as sequence_number,
              name <> 'beside' as is_orderable, kind, cast(position as bigint) as position, if(name = 'sessions', null, 1L) as start_position,
              named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              case when kind = 'message' then cast(at + 10 as bigint) end as deadline_us,
              named_struct('is_last', is_last, 'sequence_total', cast(total as bigint)) as message,
              case when name = 'claimed' then 'claimed' end as rejected_as,
              case when kind = 'state' then named_struct(
                  'state', named_struct('last_position', 3L)
              ) end as extras,
              case when kind = 'state' and name = 'carried' then named_struct(
                  'position', 8L, 'known_at', named_struct('us', 2L, 'ingest', 1L, 'arrived_us', 2L, 'intake', 1L, 'place', 2L)
              ) end as last
          from values
              ('announced', 'message', 5, 0, null, null),
              ('announced', 'message', 3, 1, true, null),
              ('announced', 'message', 2, 2, null, 5),
              ('announced', 'message', 4, 3, null, null),
              ('announced', 'message', 1, 4, null, null),
              ('disagrees', 'message', 7, 0, true, 8),
              ('disagrees', 'message', 0, 1, true, null),
              ('disagrees', 'message', 8, 2, null, null),
              ('had_baked', 'message', 9, 0, null, null),
              ('had_baked', 'message', 3, 10, true, null),
              ('total', 'message', 1, 0, null, 3),
              ('total', 'message', 4, 1, null, null),
              ('carried', 'state', 5, null, null, null),
              ('carried', 'message', 9, 20, true, null),
              ('fills', 'fill', 2, 20, null, null),
              ('sessions', 'message', 0, 1, true, null),
              ('sessions', 'message', 5, 2, null, null),
              ('beside', 'message', 5, 1, true, null),
              ('claimed', 'message', 5, 1, null, null)
              as entries (name, kind, position, at, is_last, total)
    expect:
      format: csv
      rows: |
        sequence_id,kind,position,threshold,released_before,last,rejected_as,is_eligible,deadline_us,reveals_gaps
        announced,message,5,,0,"struct(3, struct(1, 1, 1, 1, 1))",,true,,false
        announced,message,3,,0,"struct(3, struct(1, 1, 1, 1, 1))",,true,11,true
        announced,message,2,,0,"struct(3, struct(1, 1, 1, 1, 1))",last_conflict,false,,false
        announced,message,4,,0,"struct(3, struct(1, 1, 1, 1, 1))",after_last,false,,false
        announced,message,1,,0,"struct(3, struct(1, 1, 1, 1, 1))",,true,14,true
        disagrees,message,7,,0,,last_conflict,false,,false
        disagrees,message,0,,0,,before_start,false,,false
        disagrees,message,8,,0,,,true,12,true
        had_baked,message,9,,0,"struct(3, struct(10, 1, 10, 1, 10))",,true,10,true
        had_baked,message,3,,0,"struct(3, struct(10, 1, 10, 1, 10))",,true,20,true
        total,message,1,,0,"struct(3, struct(0, 1, 0, 1, 0))",,true,10,true
        total,message,4,,0,"struct(3, struct(0, 1, 0, 1, 0))",after_last,false,,false
        carried,state,5,5,3,"struct(8, struct(2, 1, 2, 1, 2))",,false,,false
        carried,message,9,5,3,"struct(8, struct(2, 1, 2, 1, 2))",last_conflict,false,,false
        fills,fill,2,,0,,,true,,false
        sessions,message,0,,0,,,true,11,true
        sessions,message,5,,0,,,true,12,true
        beside,message,5,,0,,,false,11,false
        claimed,message,5,,0,,claimed,false,,false
