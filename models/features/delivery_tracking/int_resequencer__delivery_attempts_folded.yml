models:
  - name: int_resequencer__delivery_attempts_folded
    description: >
      The delivery attempts and state of each sent message. One row per row of int_resequencer__entries_with_outcomes.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: reports
        description: The outcomes of a message that has not been sent. Null if it has.
      - name: ended_at
        description: "When its epoch was ended, in this run or before. Null if it was not."
      - name: said
        description: A summary of its outcomes, used to measure inactivity. It is set only with expire_after.
      - name: passes_or_waits
        description: Whether it is a queued message.
      - name: course
        description: The attempts and the new delivery state of the message (macro delivery_fold). Null if it has not been sent.
      - name: is_finished
        description: Whether later outcomes no longer affect the message.
      - name: is_followed
        description: Whether the next run needs the delivery state of the message.
      - name: unmatched_outcomes
        description: Outcomes that have no open attempt.
      - name: stops
        description: "The failed messages that stop its sequence, the lowest first."
      - name: awaited
        description: "The first message whose outcome its sequence waits for."

unit_tests:
  - name: int_resequencer__delivery_attempts_folded__how_messages_stand
    model: int_resequencer__delivery_attempts_folded
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, and times are in microseconds. If 1 is sent, it is sent at 10. delivered: the delivery is finished. awaited:
      there is no outcome. suspended: 1 failed, and so did 2 above it. parked: the same, and 1 is a dead letter. given_up: a dead
      letter that blocks nothing, whose later outcomes are unmatched. waiting: not sent yet, so its outcome waits. unknown: an
      outcome for a message that is not an entry. late: a message that is not queued. carried: sent by an earlier run, and delivered
      now. ended: the sequence ended before it was sent.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
    given:
      - input: ref('int_resequencer__sequence_ends')
        format: sql
        rows: |
          select
              xxhash64(name) as sequence_hash, name as sequence_id, kind, 1L as epoch, cast(release_position as bigint) as release_position, cast(release_position as bigint) as number, is_sent, true as is_reported,
              case when is_sent then {% raw %}{{ moment_of_timer('10L') }}{% endraw %} end as sent, case when name = 'ended' then named_struct('moment', {% raw %}{{ moment_of_timer('5L') }}{% endraw %}, 'release_position', 1L, 'ended_by', 'exception') end as ended,
              case when kind = 'carried' then from_json(
                  concat(
                      '{"release_position": 1, "attempt": 1, "sent": {"us": 3, "ingest": 1, "arrived_us": 1, "intake": 1, "place": 1}, "is_open": true, "is_settled": false,',
                      '"is_failed": false, "is_dead": false, "waiting": [], "counted": []}'
                  ), '{% raw %}{{ row_type('course') }}{% endraw %}'
              ) end as course,
              case name when 'parked' then 'park' when 'given_up' then 'dead_letter' else 'suspend' end as on_failure, 1L as max_attempts, 0L as retry_us, cast(null as bigint) as expire_us,
              cast(array() as array<{% raw %}{{ row_type('hold') }}{% endraw %}>) as holds, named_struct('us', 100L, 'ingest', 9223372036854775807, 'arrived_us', 9223372036854775807, 'intake', 9223372036854775807, 'place', 9223372036854775807) as by_the_clock,
              transform(reports, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as reports,
              transform(cast(array() as array<string>), one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as actions,
              named_struct('is_queued', name <> 'late', 'message', named_struct('message_id', name, 'ruleset', 'r')) as entry,
              named_struct('message_id', cast(null as string), 'ruleset', cast(null as string)) as followed
          from values
              ('delivered', 'message', 1, true, array('delivered 30')),
              ('awaited', 'message', 1, true, array()),
              ('suspended', 'message', 2, true, array('failed 25')),
              ('suspended', 'message', 1, true, array('failed 30')),
              ('parked', 'message', 1, true, array('failed 30')),
              ('given_up', 'message', 1, true, array('failed 30', 'failed 40')),
              ('waiting', 'message', 1, false, array('delivered 5')),
              ('unknown', 'reported', null, false, array('delivered 30')),
              ('late', 'message', 1, false, array('delivered 30')),
              ('carried', 'carried', 1, true, array('delivered 30')),
              ('ended', 'message', 1, false, array('delivered 30'))
              as ends (name, kind, release_position, is_sent, reports)
    expect:
      format: dict
      rows:
        - {sequence_id: delivered, release_position: 1, is_finished: true, is_followed: false, unmatched_outcomes: 'array()', stops: 'array()', awaited: null}
        - {sequence_id: awaited, release_position: 1, is_finished: false, is_followed: true, unmatched_outcomes: 'array()', stops: 'array()', awaited: 'struct(1, 1)'}
        - {sequence_id: suspended, release_position: 1, is_finished: false, is_followed: true, unmatched_outcomes: 'array()', stops: 'array(struct(1, 1, "suspended"), struct(2, 2, "suspended"))', awaited: 'struct(1, 1)'}
        - {sequence_id: suspended, release_position: 2, is_finished: false, is_followed: true, unmatched_outcomes: 'array()', stops: 'array(struct(1, 1, "suspended"), struct(2, 2, "suspended"))', awaited: 'struct(1, 1)'}
        - {sequence_id: parked, release_position: 1, is_finished: false, is_followed: true, unmatched_outcomes: 'array()', stops: 'array(struct(1, 1, "parked"))', awaited: 'struct(1, 1)'}
        - {sequence_id: given_up, release_position: 1, is_finished: true, is_followed: false, unmatched_outcomes: 'array(struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 40", null, null, 40, 3, 3, null))', stops: 'array()', awaited: null}
        - {sequence_id: waiting, release_position: 1, is_finished: false, is_followed: true, unmatched_outcomes: 'array()', stops: 'array()', awaited: null}
        - {sequence_id: unknown, release_position: null, is_finished: false, is_followed: false, unmatched_outcomes: 'array(struct(struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 30", null, null, 30, 3, 3, null))', stops: 'array()', awaited: null}
        - {sequence_id: late, release_position: 1, is_finished: false, is_followed: false, unmatched_outcomes: 'array(struct(struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 30", null, null, 30, 3, 3, null))', stops: 'array()', awaited: null}
        - {sequence_id: carried, release_position: 1, is_finished: true, is_followed: false, unmatched_outcomes: 'array()', stops: 'array()', awaited: null}
        - {sequence_id: ended, release_position: 1, is_finished: false, is_followed: false, unmatched_outcomes: 'array(struct(struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 30", null, null, 30, 3, 3, null))', stops: 'array()', awaited: null}
