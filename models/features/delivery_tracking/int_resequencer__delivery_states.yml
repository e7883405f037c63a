models:
  - name: int_resequencer__delivery_states
    description: >
      The delivery state of each sequence. One row is one epoch of a sequence.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: delivery_state
        description: The delivery state that the next run reads (row delivery_state).
      - name: changed_us
        description: When one of its deliveries last changed.

unit_tests:
  - name: int_resequencer__delivery_states__by_epoch
    model: int_resequencer__delivery_states
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, and times are in microseconds. waits: deliveries are acknowledged. One message is sent, one is ready and
      waits, and the third is not ready. unacknowledged: no outcome is awaited. ended: no message waits any more, and the sequence
      cannot expire. completed: completed at 90. later: not completed yet. A tracked row that is not an entry gives no epoch.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders, expire_after: 1h}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us, 6L as previous, 50L as previous_clock_us
      - input: ref('int_resequencer__verdicts')
        format: sql
        rows: |
          select 'message' as kind
      - input: ref('int_resequencer__delivery_attempts_folded')
        format: sql
        rows: |
          select
              1L as sequence_hash, 'orders' as order_group, name as sequence_id, cast(epoch as bigint) as epoch, {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %} as ready_moment, is_sent, name <> 'unacknowledged' as is_acknowledged,
              case when name <> 'asked' then 'entry' end as entry, 'message' as kind,
              case when is_sent then named_struct(
                  'sent', {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %}, 'settled_at', {% raw %}{{ moment_of_timer('20L') }}{% endraw %}, 'acted', array({% raw %}{{ moment_of_timer('30L') }}{% endraw %}),
                  'ended_attempts', array(named_struct('at', {% raw %}{{ moment_of_timer('15L') }}{% endraw %}), named_struct('at', {% raw %}{{ moment_of_timer('cast(done as bigint)') }}{% endraw %}))
              ) end as course,
              case when name = 'ended' then named_struct('moment', {% raw %}{{ moment_of_timer('5L') }}{% endraw %}, 'release_position', 2L, 'ended_by', 'exception') end as ended, case when name = 'ended' then 4L end as passed,
              array(named_struct('release_position', 1L, 'number', 1L, 'reason', 'suspended')) as stops, case when name <> 'completed' then named_struct('release_position', 1L, 'number', 8L) end as awaited,
              {% raw %}{{ moment_of_timer('cast(completed as bigint)') }}{% endraw %} as completed_at, 60L as last_activity_us, 70L as expires_us
          from values
              ('waits', 1, 10, true, null, 40), ('waits', 1, 100, false, null, null), ('waits', 1, 101, false, null, null), ('waits', 2, 50, false, null, null),
              ('unacknowledged', 1, 10, false, null, null), ('ended', 1, 10, false, 90, null), ('completed', 1, 10, true, 90, null), ('later', 1, 60, true, 101, 16), ('asked', 1, null, false, null, null)
              as courses (name, epoch, at, is_sent, completed, done)
    expect:
      format: dict
      rows:
        - {sequence_id: waits, epoch: 1, changed_us: 40, delivery_state: 'struct(1, 8, true, array(struct(1, 1, "suspended")), null, null, null, 60, 70)'}
        - {sequence_id: waits, epoch: 2, changed_us: null, delivery_state: 'struct(1, 8, true, array(struct(1, 1, "suspended")), null, null, null, 60, 70)'}
        - {sequence_id: unacknowledged, epoch: 1, changed_us: null, delivery_state: 'struct(1, null, false, array(struct(1, 1, "suspended")), null, null, null, 60, 70)'}
        - {sequence_id: ended, epoch: 1, changed_us: null, delivery_state: 'struct(0, 8, true, array(struct(1, 1, "suspended")), struct(struct(5, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), 2, "exception"), 4, null, 60, null)'}
        - {sequence_id: completed, epoch: 1, changed_us: 30, delivery_state: 'struct(0, null, false, array(struct(1, 1, "suspended")), null, null, struct(90, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), 60, 70)'}
        - {sequence_id: later, epoch: 1, changed_us: 60, delivery_state: 'struct(0, 8, true, array(struct(1, 1, "suspended")), null, null, null, 60, 70)'}
