models:
  - name: int_resequencer__restart_events
    description: >
      One row per sequence that tracks restarts and has new messages, outcomes or actions. It holds these events in order and the
      initial state for int_resequencer__restarts_folded.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: newest_epoch
        description: The newest epoch of earlier runs, or 1 for a new sequence.
      - name: rules
        description: The settings of its order group (int_resequencer__order_groups).
      - name: events
        description: >
          The events in order (row event): new messages, filled numbers, actions, outcomes that count as activity, and finally the
          clock.
      - name: before
        description: The initial state (row comparison).

unit_tests:
  - name: int_resequencer__restart_events__gathers
    model: int_resequencer__restart_events
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The start is 1. carried: epoch 2 has threshold 2 and reference number 4, and holds 4. 5 is new. idle: nothing is new. acted:
      it is reset to 7.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: restarts, restart: {forward: 5}}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 9L as clock_us
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select 'restarts' as order_group, true as follows, true as restarts, cast(null as bigint) as max_gap, cast(null as bigint) as reopen_after_us, 1L as step, 1L as start_position,
              cast(null as string) as linked_by, false as is_descending, cast(null as bigint) as wrap_at, 0L as wrap_to
      - input: ref('int_resequencer__restart_action_events')
        format: sql
        rows: |
          select xxhash64('acted') as sequence_hash, cast(null as array<string>) as failing, array({% raw %}{{ restart_event("named_struct('us', 6L, 'ingest', 1L, 'arrived_us', 6L, 'intake', 1L, 'place', 6L)", "'reset'", '7L') }}{% endraw %}) as events
      - input: ref('int_resequencer__epochs_cleared')
        format: sql
        rows: |
          select
              kind, true as is_orderable, xxhash64(name) as sequence_hash, name as sequence_id, 'restarts' as order_group, cast(epoch as bigint) as epoch, cast(position as bigint) as position, cast(null as string) as rejected_as,
              case when at is not null then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) end as arrival_moment,
              cast(at + 10 as bigint) as deadline_us, named_struct('is_last', false, 'sequence_total', cast(null as bigint), 'body_hash', xxhash64(cast(null as string)), 'linked_number', cast(null as bigint)) as message,
              named_struct('range_start', 1L, 'range_end', 1L) as skipped,
              named_struct('position', cast(null as bigint)) as last,
              named_struct('is_candidate', false, 'state', named_struct(
                  'begins_at', cast(null as bigint), 'reference', 4L, 'highest_received', 4L, 'newest_number', cast(null as bigint), 'closed_us', cast(null as bigint), 'threshold_released_us', 3L,
                  'gate', named_struct('last_activity_us', cast(null as bigint)), 'updated_us', 4L, 'arrived_us', 4L, 'declarations', array('a')
              )) as extras
          from values
              ('carried', 'state', 2, 2, null), ('carried', 'message', 2, 4, 4), ('carried', 'message', null, 5, 5), ('idle', 'state', 1, 2, null),
              ('acted', 'state', 1, 2, null), ('acted', 'state', null, null, 6)
              as entries (name, kind, epoch, position, at)
    expect:
      format: dict
      rows:
        - {sequence_id: carried, newest_epoch: 2, events: 'array(struct(struct(5, 1, 5, 1, 5), "message", 5, 15, false, null, 42, null, 0, null, null, struct(5, 1, 5, 1, 5), null, null, null, null, null, null), struct(struct(9, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807), "clock", null, null, null, null, null, null, 0, null, null, struct(9, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807), null, null, null, null, null, null))'}
        - {sequence_id: acted, newest_epoch: 1, events: 'array(struct(struct(6, 1, 6, 1, 6), "reset", 7, null, null, null, null, null, 0, null, null, struct(6, 1, 6, 1, 6), null, null, null, null, null, null), struct(struct(9, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807), "clock", null, null, null, null, null, null, 0, null, null, struct(9, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807), null, null, null, null, null, null))'}
