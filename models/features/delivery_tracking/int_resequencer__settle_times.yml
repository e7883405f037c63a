models:
  - name: int_resequencer__settle_times
    description: >
      The earliest send time of each message. One row per row of int_resequencer__entries_with_outcomes. With acknowledged
      deliveries, sent(k) = max( ready(k), max{ settle(j) : j < k } ). Otherwise it is ready(k).
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: ready_moment
        description: When a message is released if no delivery blocks it. Null if that is unknown, or if the row is not a message.
      - name: settled_at
        description: When the message stops blocking others, according to its outcomes. Null if is_holding is true.
      - name: given_up_at
        description: When it fails for the last time, if on_failure gives it up.
      - name: is_holding
        description: >
          Whether it may block others for a time that its outcomes alone do not show. That is so for a failed message if it is
          retried later, if operators act on its sequence, or if deliveries are not acknowledged.
      - name: ends_before
        description: How many actions and expiries ended its sequence before it arrived.
      - name: floor
        description: The earliest send time that the earlier messages allow.
      - name: is_first_row
        description: Whether it is the first row of its sequence. Results that are needed once per sequence are computed on that row.

unit_tests:
  - name: int_resequencer__settle_times__running_maximum
    model: int_resequencer__settle_times
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. acknowledged: 1 is delivered at 30, so 2 is sent then. 2 is reported delivered at 15, but is
      settled no earlier than its ready time, 20. 4 waits for the outcome of 3. given_up: the second failure of 1 is its last, and a
      duplicate outcome counts once. Failures after the delivery of 2 are ignored. retried: a failure that is retried later is left
      to send_times, and blocks nothing here. unacknowledged: the same, and no message waits for an outcome. ended: 2 arrives after
      an operator ended the sequence, and does not wait for 1. silent: the same after an expiry.
    given:
      - input: ref('int_resequencer__idle_periods')
        format: sql
        rows: |
          select xxhash64('silent') as sequence_hash, 18L as last_activity_us, 33L as expires_us, array(15L) as silences
      - input: ref('int_resequencer__entries_with_outcomes')
        format: sql
        rows: |
          select
              xxhash64(name) as sequence_hash, name as sequence_id, 'message' as kind, 1L as epoch, cast(release_position as bigint) as release_position, {% raw %}{{ moment_of_timer('cast(passes as bigint)') }}{% endraw %} as passes_at,
              transform(reports, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as reports,
              case when name = 'ended' then transform(array('close 15'), one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) else array() end as actions, actions as endings,
              named_struct('arrival_moment', {% raw %}{{ moment_of_timer('cast(came as bigint)') }}{% endraw %}) as entry, name <> 'unacknowledged' as is_acknowledged, true as is_reported,
              case name when 'given_up' then 'dead_letter' else 'suspend' end as on_failure, case when name in ('given_up', 'retried') then 2L else 1L end as max_attempts,
              case name when 'retried' then 5L else 0L end as retry_us
          from values
              ('acknowledged', 1, 10, 1, array('delivered 30')),
              ('acknowledged', 2, 20, 2, array('delivered 15')),
              ('acknowledged', 3, 20, 3, array()),
              ('acknowledged', 4, 20, 4, array('delivered 25')),
              ('given_up', 1, 10, 1, array('failed 12', 'failed 12', 'failed 14')),
              ('given_up', 2, 11, 2, array('delivered 12', 'failed 13', 'failed 14')),
              ('given_up', 3, 11, 2, array('failed 13')),
              ('retried', 1, 10, 1, array('failed 12', 'delivered 20')),
              ('retried', 2, 10, 2, array()),
              ('unacknowledged', 1, 10, 1, array('failed 12')),
              ('unacknowledged', 2, 20, 2, array()),
              ('silent', 1, 10, 1, array()),
              ('silent', 2, 20, 18, array('delivered 25')),
              ('ended', 1, 10, 1, array()),
              ('ended', 2, 20, 18, array('delivered 25'))
              as with_reports (name, release_position, passes, came, reports)
    expect:
      format: dict
      rows:
        - {sequence_id: acknowledged, release_position: 1, ready_moment: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: acknowledged, release_position: 2, ready_moment: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: acknowledged, release_position: 3, ready_moment: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: acknowledged, release_position: 4, ready_moment: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(25, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)'}
        - {sequence_id: given_up, release_position: 1, ready_moment: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(14, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', given_up_at: 'struct(14, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', is_holding: false, ends_before: 0, floor: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: given_up, release_position: 2, ready_moment: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(12, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(14, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: given_up, release_position: 3, ready_moment: 'struct(11, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(14, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: retried, release_position: 1, ready_moment: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: null, given_up_at: null, is_holding: true, ends_before: 0, floor: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: retried, release_position: 2, ready_moment: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: unacknowledged, release_position: 1, ready_moment: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: null, given_up_at: null, is_holding: true, ends_before: 0, floor: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: unacknowledged, release_position: 2, ready_moment: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: ended, release_position: 1, ready_moment: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: silent, release_position: 1, ready_moment: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)', given_up_at: null, is_holding: false, ends_before: 0, floor: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: ended, release_position: 2, ready_moment: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(25, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', given_up_at: null, is_holding: false, ends_before: 1, floor: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
        - {sequence_id: silent, release_position: 2, ready_moment: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', settled_at: 'struct(25, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', given_up_at: null, is_holding: false, ends_before: 1, floor: 'struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)'}
