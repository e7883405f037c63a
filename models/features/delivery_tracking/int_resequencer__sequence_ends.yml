models:
  - name: int_resequencer__sequence_ends
    description: >
      One row per row of int_resequencer__entries_with_outcomes, with the end of its epoch.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: opened_at
        description: "When its epoch began."
      - name: last_activity_us
        description: The time of the latest activity in its sequence, in microseconds since 1970. Null without expire_after.
      - name: expires_us
        description: "When its sequence expires if nothing else happens, in microseconds since 1970. Null for never."
      - name: completed_at
        description: "When its last number is settled."
      - name: ended
        description: >
          When and how the epoch is ended before it completes. For a failure, release_position is that of the failed message,
          because later messages are not sent.
      - name: is_sent
        description: "Whether its message is sent by the clock, and before that end."
      - name: passed
        description: The highest position that was released when the epoch ended.

unit_tests:
  - name: int_resequencer__sequence_ends__first_end
    model: int_resequencer__sequence_ends
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, and times are in microseconds. completes: the last number, 2, is announced at 5 and sent at 20, and a later
      close changes nothing. settles: deliveries are acknowledged, so it completes when 2 is settled at 30. terminated: at 30, after
      1 is released and before 2 is. waits: 1 was ready but not sent, so no position has passed. expires: inactive for too long.
      fails: 1 fails for the last time at 25, so 2 is not sent at that moment. twice: the close at 45 ends epoch 2, which opened at
      40. known: an earlier run stored its end.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders, reopen: true}]
    given:
      - input: ref('int_resequencer__send_times')
        format: sql
        rows: |
          select
              xxhash64(name) as sequence_hash, name as sequence_id, kind, cast(epoch as bigint) as epoch, cast(release_position as bigint) as release_position, {% raw %}{{ moment_of_timer('cast(ready as bigint)') }}{% endraw %} as ready_moment, {% raw %}{{ moment_of_timer('cast(ready as bigint)') }}{% endraw %} as passes_at,
              {% raw %}{{ moment_of_timer('cast(ready as bigint)') }}{% endraw %} as floor, {% raw %}{{ moment_of_timer('cast(sent_us as bigint)') }}{% endraw %} as sent, {% raw %}{{ moment_of_timer('cast(settled as bigint)') }}{% endraw %} as settled_at, case when name = 'fails' and release_position = 1 then {% raw %}{{ moment_of_timer('25L') }}{% endraw %} end as given_up_at,
              true as delivers, false as is_holding, name in ('settles', 'waits') as is_acknowledged, case when name = 'fails' then 'terminate' else 'suspend' end as on_failure, named_struct('us', 100L, 'ingest', 9223372036854775807, 'arrived_us', 9223372036854775807, 'intake', 9223372036854775807, 'place', 9223372036854775807) as by_the_clock,
              cast(array() as array<{% raw %}{{ row_type('hold') }}{% endraw %}>) as holds, case when name = 'expires' then array(40L, 60L) end as silences,
              case when name = 'expires' then 30L end as last_activity_us, case when name = 'expires' then 50L end as expires_us,
              transform(asked, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as actions, actions as endings,
              named_struct(
                  'arrival_moment', {% raw %}{{ moment_of_timer('cast(came as bigint)') }}{% endraw %}, 'position', case when kind = 'message' then cast(release_position as bigint) end, 'threshold', cast(null as bigint),
                  'last', case when last is not null then named_struct('position', cast(last as bigint), 'known_at', {% raw %}{{ moment_of_timer('5L') }}{% endraw %}) end,
                  'holds_whole', false, 'is_ready', false, 'ends_at', case when name = 'in_part' then {% raw %}{{ moment_of_timer('40L') }}{% endraw %} end, 'left_up_to', case when name = 'in_part' then 5L end,
                  'extras', named_struct('state', named_struct('gate', case when kind = 'state' then from_json(
                      '{"ended": {"moment": {"us": 8, "ingest": 1, "arrived_us": 1, "intake": 1, "place": 1}, "ended_by": "expiration"}, "passed": 4}', '{% raw %}{{ row_type('delivery_state') }}{% endraw %}'
                  ) end))
              ) as entry
          from values
              ('completes', 'message', 1, 1, 1, 10, 10, null, 2, array('close 30')),
              ('completes', 'message', 1, 2, 2, 20, 20, null, 2, array('close 30')),
              ('settles', 'message', 1, 1, 1, 10, 10, 12, 2, array()),
              ('settles', 'message', 1, 2, 2, 11, 12, 30, 2, array()),
              ('terminated', 'message', 1, 1, 1, 10, 10, null, null, array('terminate 30')),
              ('terminated', 'message', 1, 2, 2, 50, 50, null, null, array('terminate 30')),
              ('waits', 'message', 1, 1, 1, 10, 90, null, null, array('close 30')),
              ('expires', 'message', 1, 1, 1, 10, 10, null, null, array()),
              ('fails', 'message', 1, 1, 1, 10, 10, null, null, array()),
              ('fails', 'message', 1, 2, 2, 25, 25, null, null, array()),
              ('twice', 'message', 1, 1, 1, 10, 10, null, null, array('close 45')),
              ('twice', 'message', 2, 2, 40, 41, 41, null, null, array('close 45')),
              ('known', 'state', 1, null, null, null, null, null, null, array()),
              ('known', 'message', 1, 5, 9, 10, 10, null, null, array())
              as sent (name, kind, epoch, release_position, came, ready, sent_us, settled, last, asked)
    expect:
      format: dict
      rows:
        - {sequence_id: completes, epoch: 1, release_position: 1, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', ended: null, is_sent: true, passed: null}
        - {sequence_id: completes, epoch: 1, release_position: 2, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', ended: null, is_sent: true, passed: null}
        - {sequence_id: settles, epoch: 1, release_position: 1, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: 'struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', ended: null, is_sent: true, passed: null}
        - {sequence_id: settles, epoch: 1, release_position: 2, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: 'struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', ended: null, is_sent: true, passed: null}
        - {sequence_id: terminated, epoch: 1, release_position: 1, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), null, "exception")', is_sent: true, passed: 1}
        - {sequence_id: terminated, epoch: 1, release_position: 2, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), null, "exception")', is_sent: false, passed: 1}
        - {sequence_id: waits, epoch: 1, release_position: 1, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), null, "completion")', is_sent: false, passed: 0}
        - {sequence_id: expires, epoch: 1, release_position: 1, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), null, "expiration")', is_sent: true, passed: 1}
        - {sequence_id: fails, epoch: 1, release_position: 1, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(25, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), 1, "exception")', is_sent: true, passed: 1}
        - {sequence_id: fails, epoch: 1, release_position: 2, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(25, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), 1, "exception")', is_sent: false, passed: 1}
        - {sequence_id: twice, epoch: 1, release_position: 1, opened_at: 'struct(1, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: null, is_sent: true, passed: null}
        - {sequence_id: twice, epoch: 2, release_position: 2, opened_at: 'struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(45, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), null, "completion")', is_sent: true, passed: 2}
        - {sequence_id: known, epoch: 1, release_position: null, opened_at: 'struct(-9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(8, 1, 1, 1, 1), null, "expiration")', is_sent: false, passed: 4}
        - {sequence_id: known, epoch: 1, release_position: 5, opened_at: 'struct(-9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', completed_at: null, ended: 'struct(struct(8, 1, 1, 1, 1), null, "expiration")', is_sent: false, passed: 4}
