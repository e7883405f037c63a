models:
  - name: int_resequencer__whole_sequences_held
    description: >
      One row per entry, with its release moment. Normally that is its ready moment. With hold: whole_sequence, every ready message
      k has release(k) = max( ready(last number), the moment at which the last number was announced ).
    columns:
      - name: holds_whole
        description: Whether its sequence is held until it is complete.
      - name: release_moment
        description: When it is released. Null if it is not ready, or if its sequence is not complete.
      - name: release_position
        description: >-
          {{ doc('resequencer__release_position') }}
          A held sequence counts the messages that are released together, after the last position of earlier runs.
      - name: previous_accepted
        description: >
          The position, kind and body hash of the accepted entry before this one. In a held sequence it can be an entry that was
          ready in an earlier run.
      - name: previous_ready_moment
        description: When the entry before it is released. In a held sequence, when the whole sequence is released.

unit_tests:
  - name: int_resequencer__whole_sequences_held__leaves_together
    model: int_resequencer__whole_sequences_held
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. complete: 3 is announced as the last at 2 and is ready at 5, so all are released at 5.
      announced_later: the last number is announced only at 9. unknown: without a last number no message is released. incomplete:
      the last number is not ready. carried: 1 was ready in an earlier run, and 2 is the last. had_left: the last number was
      released before it was announced. waits_for_tick: all messages were ready at 15 in an earlier run, and wait for their tick.
      each: a sequence that is not held.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: whole, hold: whole_sequence}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, order_group = 'whole' as holds_whole
          from values ('whole'), ('each') as order_groups (order_group)
      - input: ref('int_resequencer__entries_ready_times')
        format: sql
        rows: |
          select
              null as release_moment,
              kind, 1L as sequence_hash, name as sequence_id, 1L as epoch, case name when 'each' then name else 'whole' end as order_group,
              cast(position as bigint) as position, named_struct('us', 0L) as arrival_moment, is_accepted,
              case when ready is not null then named_struct('us', ready) end as ready_moment,
              case when last is not null then named_struct('position', cast(last as bigint), 'known_at', named_struct('us', known)) end as last,
              case name when 'had_left' then 3L when 'waits_for_tick' then 2L end as threshold, cast(stand_ins as bigint) as stand_ins,
              named_struct(
                  'ready_moment', case when not is_accepted and ready is not null then named_struct('us', ready) end,
                  'state', case when kind = 'state' then named_struct('last_position', 4L) end
              ) as extras,
              named_struct('body_hash', xxhash64('b')) as message, 77L as release_position, named_struct('position', -1L, 'kind', 'message', 'body_hash', 1L) as previous_accepted,
              named_struct('us', 88) as previous_ready_moment
          from values
              ('complete', 'message', 1, true, 1, 3, 2, 0),
              ('complete', 'message', 2, true, 5, 3, 2, 0),
              ('complete', 'message', 3, true, 5, 3, 2, 2),
              ('announced_later', 'message', 1, true, 1, 2, 9, 0),
              ('announced_later', 'message', 2, true, 3, 2, 9, 0),
              ('unknown', 'message', 1, true, 1, null, null, 0),
              ('incomplete', 'message', 1, true, 1, 3, 2, 0),
              ('incomplete', 'message', 3, true, null, 3, 2, 0),
              ('carried', 'state', 1, false, null, 2, 1, 0),
              ('carried', 'message', 1, false, 3, 2, 1, 0),
              ('carried', 'message', 2, true, 6, 2, 1, 0),
              ('had_left', 'message', 3, false, 1, 3, 8, 0),
              ('waits_for_tick', 'message', 1, false, 1, 2, 2, 0),
              ('waits_for_tick', 'message', 2, false, 15, 2, 2, 0),
              ('each', 'message', 1, true, 4, 1, 2, 0)
              as entries (name, kind, position, is_accepted, ready, last, known, stand_ins)
    expect:
      format: csv
      rows: |
        sequence_id,kind,position,holds_whole,release_moment,previous_ready_moment,release_position
        complete,message,1,true,struct(5),struct(5),1
        complete,message,2,true,struct(5),struct(5),2
        complete,message,3,true,struct(5),struct(5),5
        announced_later,message,1,true,struct(9),struct(9),1
        announced_later,message,2,true,struct(9),struct(9),2
        unknown,message,1,true,,,1
        incomplete,message,1,true,,,1
        incomplete,message,3,true,,,1
        carried,state,1,true,,struct(6),4
        carried,message,1,true,struct(6),struct(6),5
        carried,message,2,true,struct(6),struct(6),6
        had_left,message,3,true,struct(8),struct(8),1
        waits_for_tick,message,1,true,struct(15),struct(15),1
        waits_for_tick,message,2,true,struct(15),struct(15),2
        each,message,1,false,struct(4),struct(88),77
