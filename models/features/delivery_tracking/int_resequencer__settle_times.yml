version: 2

models:
  - name: int_resequencer__settle_times
    description: >
      When messages are sent at the earliest. One row is one row of int_resequencer__entries_with_outcomes: sent(k) = max( ready(k), max{
      settle(j) : j < k } ) where deliveries are acknowledged, ready(k) elsewhere.
    columns:
      - name: sequence_hash
        description: "Hash of order group and group, by which sequences are kept together."
      - name: ready_moment
        description: "When a message leaves if no delivery holds it up; null where that is not known, and of what is no message."
      - name: settled_at
        description: "When nothing waits for the message any more, by what is reported of it; null where it is followed (is_holding)."
      - name: given_up_at
        description: "When it fails for the last time, where on_failure gives it up."
      - name: is_holding
        description: >
          Whether it may hold up others in a way that cannot be read off its reports: it failed, and is tried again later, or
          operators act on its sequence, or nothing is acknowledged.
      - name: ends_before
        description: "After how many actions and silences that end a sequence it came."
      - name: floor
        description: "When it is sent at the earliest, by the messages before it."
      - name: is_first_row
        description: "Whether it is the first row of its sequence: what is found once for a sequence is found there."

unit_tests:
  - name: int_resequencer__settle_times__running_maximum
    model: int_resequencer__settle_times
    description: >
      Times in microseconds. acknowledged: 1 is delivered at 30, so 2 is sent then; it was delivered at 25, and is settled at 20, its own release_position, at the earliest. 3 and 4 wait
      for the outcome of 3. given_up: the second failure of 1 is the last one, its repeat counts once; reported too late, one that follows the delivery of 2 counts for nothing.
      retried: a failure that is tried again later is followed, and holds up nothing here; unacknowledged: likewise, and nothing waits for an outcome.
      ended: 2 came after an operator had ended its sequence, and does not wait for 1. silent: nor does it after a silence.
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
