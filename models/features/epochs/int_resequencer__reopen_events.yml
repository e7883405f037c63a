models:
  - name: int_resequencer__reopen_events
    description: >
      One row per sequence that can reopen (reopen, reset) and has new messages or actions. It holds these events in order and the
      initial state for int_resequencer__reopens_folded.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: is_contiguous
        description: Whether the numbers are expected to be consecutive.
      - name: start_position
        description: The position at which its sequence begins. Null with start auto, and if the numbers need not be consecutive.
      - name: newest_epoch
        description: The newest epoch of earlier runs, or 1 for a new sequence.
      - name: reopens
        description: Whether a message can reopen the sequence (reopen).
      - name: rules
        description: >
          Durations in microseconds: until inactivity ends the sequence (expire_us), a gap suspends it (alarm_us), or it is released
          incomplete (partial_us). Null for never.
      - name: events
        description: >
          The events in order of arrival_moment. A new message or filled number (action message or fill) has its position,
          deadline_us and the last number that it announces. is_refused marks a message that contradicts itself. is_beyond marks an
          event that cannot open an epoch: a fill, or a message above its own last number. The other events are terminate, close,
          reset and drop. A drop covers position to to_position.
      - name: before
        description: The initial state of the fold. int_resequencer__reopens_folded explains its fields.

unit_tests:
  - name: int_resequencer__reopen_events__events
    model: int_resequencer__reopen_events
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The start and the step are 1, and times are in microseconds. new: 1 announces a total of 2, 3 is above its own total, and 2
      contradicts itself. 4 is filled, and an earlier step rejected 8. carried: epoch 4 has threshold 2 and last number 3, and holds
      5. acted: no message arrives, and an operator resets it to 7. thrown: an operator drops 2 to 4. idle: nothing is new. closes:
      it does not reopen, and has no reset. beside: not orderable.
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, 'contiguous' as algorithm, order_group = 'reopens' as reopens, 1L as step, 9L as expire_us, 5L as alarm_us, 30L as partial_us, false as follows
          from values ('reopens'), ('closes') as order_groups (order_group)
      - input: ref('int_resequencer__close_and_reset_actions')
        format: sql
        rows: |
          select 1L as sequence_hash, 'acted' as sequence_id, 'reset' as action, 7L as begins_at, 1L as step, named_struct('us', cast(6 as bigint), 'ingest', 1L, 'arrived_us', cast(6 as bigint), 'intake', 1L, 'place', cast(6 as bigint)) as arrival_moment
      - input: ref('int_resequencer__activity_events')
        format: sql
        rows: |
          select
              1L as sequence_hash,
              array(named_struct(
                  'arrival_moment', named_struct('us', 7L, 'ingest', 1L, 'arrived_us', 7L, 'intake', 1L, 'place', 7L), 'action', 'failing', 'position', 2L, 'deadline_us', cast(null as bigint),
                  'announced_last', cast(null as bigint), 'is_refused', true, 'is_beyond', true, 'to_position', cast(null as bigint), 'subject', 'm'
              )) as events,
              array('f') as failing
          where false
      - input: ref('int_resequencer__drop_actions')
        format: sql
        rows: |
          select 1L as sequence_hash, 'thrown' as sequence_id, named_struct('us', cast(6 as bigint), 'ingest', 1L, 'arrived_us', cast(6 as bigint), 'intake', 1L, 'place', cast(6 as bigint)) as arrival_moment, 2L as from_position, 4L as to_position
      - input: ref('int_resequencer__epochs_cleared')
        format: sql
        rows: |
          select
              kind, name <> 'beside' as is_orderable, 1L as sequence_hash, name as sequence_id, case name when 'reopens' then name when 'closes' then name when 'acted' then 'closes' else 'reopens' end as order_group,
              cast(epoch as bigint) as epoch, cast(position as bigint) as position, 1L as start_position,
              case when at is not null then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) end as arrival_moment, cast(at + 10 as bigint) as deadline_us,
              named_struct('is_last', is_last, 'sequence_total', cast(total as bigint)) as message, case when position = 8 then 'duplicate' end as rejected_as,
              case when kind = 'state' then named_struct('position', 3L) end as last,
              case when kind = 'state' then named_struct(
                  'baking_since_us', cast(null as bigint), 'state', named_struct('begins_at', 1L, 'closed_us', case when name = 'acted' then 5L end, 'updated_us', 4L, 'gate', named_struct('last_activity_us', cast(null as bigint)), 'first_us', 3L)
              ) end as extras
          from values
              ('new', 'message', null, 3, 2, null, 2),
              ('new', 'message', null, 1, 1, null, 2),
              ('new', 'message', null, 2, 3, true, 9),
              ('new', 'fill', null, 4, 4, null, null),
              ('new', 'message', null, 8, 5, null, null),
              ('carried', 'state', 4, 2, null, null, null),
              ('carried', 'message', 4, 5, 1, null, null),
              ('carried', 'message', null, 1, 9, null, null),
              ('acted', 'state', 1, 2, null, null, null),
              ('thrown', 'message', 1, 3, 1, null, null),
              ('thrown', 'message', null, 1, 9, null, null),
              ('idle', 'state', 1, 2, null, null, null),
              ('closes', 'message', null, 1, 1, null, null),
              ('beside', 'message', null, 1, 1, null, null)
              as entries (name, kind, epoch, position, at, is_last, total)
    expect:
      format: dict
      rows:
        - {sequence_id: new, newest_epoch: 1, reopens: true, events: 'array(struct(struct(1, 1, 1, 1, 1), "message", 1, 11, 2, false, false, null, null), struct(struct(2, 1, 2, 1, 2), "message", 3, 12, 2, false, true, null, null), struct(struct(3, 1, 3, 1, 3), "message", 2, 13, 2, true, false, null, null), struct(struct(4, 1, 4, 1, 4), "fill", 4, 14, null, false, true, null, null))', before: 'struct(null, null, array(), array(), 1, false, false, null, null, array())'}
        - {sequence_id: carried, newest_epoch: 4, reopens: true, events: 'array(struct(struct(9, 1, 9, 1, 9), "message", 1, 19, null, false, false, null, null))', before: 'struct(2, 3, array(struct(5, 11, 1)), array(), 1, false, true, 4, 3, array())'}
        - {sequence_id: acted, newest_epoch: 1, reopens: false, events: 'array(struct(struct(6, 1, 6, 1, 6), "reset", 7, null, null, true, true, null, null))', before: 'struct(2, 3, array(), array(), 1, true, true, 4, 3, array())'}
        - {sequence_id: thrown, newest_epoch: 1, reopens: true, events: 'array(struct(struct(6, 1, 6, 1, 6), "drop", 2, null, null, true, true, 4, null), struct(struct(9, 1, 9, 1, 9), "message", 1, 19, null, false, false, null, null))', before: 'struct(null, null, array(struct(3, 11, 1)), array(), 1, false, true, null, null, array())'}
