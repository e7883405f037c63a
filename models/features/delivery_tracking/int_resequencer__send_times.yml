models:
  - name: int_resequencer__send_times
    description: >
      The send times of messages, ignoring the ends of sequences. One row per row of int_resequencer__entries_with_outcomes.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: holds
        description: The messages that block its sequence, each with the period of the block (row hold).
      - name: by_the_clock
        description: The moment just after all events at the clock of this run.
      - name: sent
        description: The moment at which its message is sent. The largest moment means that it is not sent by this clock.

unit_tests:
  - name: int_resequencer__send_times__held_up
    model: int_resequencer__send_times
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, and times are in microseconds. stopped: there are no acknowledgements. 1 fails at 20 and is skipped at 40. 3
      becomes ready in between, so it is sent at 40. 2 and 4 are ready before and after that period, and are sent at once. carried:
      deliveries are acknowledged. An earlier run sent 1, which is delivered at 25, so 2 waits until then. open: there is no
      outcome, so 2 is not sent by this clock. failed_before: 1 failed in an earlier run, so the sequence waits until it is resumed
      at 30 and delivered at 35. free: no message is blocked.
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us, 6L as previous, 5L as previous_clock_us
      - input: ref('int_resequencer__settle_times')
        format: sql
        rows: |
          select
              xxhash64(name) as sequence_hash, name as sequence_id, kind, 1L as epoch, 1L as intake, cast(release_position as bigint) as place, cast(release_position as bigint) as release_position, cast(release_position as bigint) as number,
              {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %} as floor, case when kind = 'message' then {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %} end as ready_moment, 0L as ends_before, is_holding, release_position = 1 as is_first_row,
              name in ('carried', 'open') as is_acknowledged, 'suspend' as on_failure, 1L as max_attempts, 0L as retry_us,
              transform(reports, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as reports,
              transform(actions, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as actions,
              case when kind = 'carried' then from_json(
                  concat(
                      '{"release_position": 1, "attempt": 1, "sent": {"us": 3, "ingest": 1, "arrived_us": 1, "intake": 1, "place": 1}, "is_settled": false, "is_dead": false, "waiting": [], "counted": [],',
                      case name when 'failed_before'
                          then '"is_open": false, "is_failed": true, "failed_at": {"us": 4, "ingest": 1, "arrived_us": 1, "intake": 1, "place": 1}}'
                          else '"is_open": true, "is_failed": false}'
                      end
                  ), '{% raw %}{{ row_type('course') }}{% endraw %}'
              ) end as course
          from values
              ('stopped', 'message', 1, 10, true, array('failed 20'), array('skip 40 1')),
              ('stopped', 'message', 2, 15, false, array(), array('skip 40 1')),
              ('stopped', 'message', 3, 30, false, array(), array('skip 40 1')),
              ('stopped', 'message', 4, 50, false, array(), array('skip 40 1')),
              ('carried', 'carried', 1, null, false, array('delivered 25'), array()),
              ('carried', 'message', 2, 10, false, array(), array()),
              ('open', 'carried', 1, null, false, array(), array()),
              ('open', 'message', 2, 10, false, array(), array()),
              ('failed_before', 'carried', 1, null, false, array('delivered 35'), array('resume 30 1')),
              ('failed_before', 'message', 2, 10, false, array(), array('resume 30 1')),
              ('free', 'message', 1, 10, false, array('delivered 20'), array())
              as settling (name, kind, release_position, at, is_holding, reports, actions)
    expect:
      format: dict
      rows:
        - {sequence_id: stopped, release_position: 1, sent: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: stopped, release_position: 2, sent: 'struct(15, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: stopped, release_position: 3, sent: 'struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: stopped, release_position: 4, sent: 'struct(50, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: carried, release_position: 1, sent: null}
        - {sequence_id: carried, release_position: 2, sent: 'struct(25, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: open, release_position: 1, sent: null}
        - {sequence_id: open, release_position: 2, sent: 'struct(9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)'}
        - {sequence_id: failed_before, release_position: 1, sent: null}
        - {sequence_id: failed_before, release_position: 2, sent: 'struct(35, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: free, release_position: 1, sent: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
