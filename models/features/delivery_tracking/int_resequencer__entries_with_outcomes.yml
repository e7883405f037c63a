models:
  - name: int_resequencer__entries_with_outcomes
    description: >
      The entries of a run, with the outcomes of their messages and the actions on their sequences. One row is one entry, or one
      delivery event that is not an entry: a message of an earlier run (carried), an action (asked), an outcome for a message that
      is not an entry (reported), or an input that is set aside (aside).
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: entry
        description: The entry, with all its columns. Null if the row is not an entry.
      - name: followed
        description: The delivery event, if the row is not an entry (row followed).
      - name: kind
        description: The kind of entry (message, fill, state …) or of delivery event (carried, asked, reported, aside).
      - name: epoch
        description: "{{ doc('resequencer__epoch') }} A row without an epoch gets a number above all epochs."
      - name: release_position
        description: "{{ doc('resequencer__release_position') }} Null if the row is not a message."
      - name: number
        description: "The number of its message."
      - name: intake
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: reports
        description: The outcomes of its message, in order.
      - name: news
        description: The outcomes that no earlier run has seen. It is set only with expire_after.
      - name: actions
        description: The actions on its sequence, in order.
      - name: endings
        description: The actions that end an epoch. A reset is one only if it opens another epoch.
      - name: course
        description: The delivery state of a message from an earlier run (row course).
      - name: heard
        description: The summary of its outcomes in earlier runs (row heard).
      - name: passes_at
        description: When a message is released if no delivery blocks it, or when a filled number is passed.
      - name: delivers
        description: Whether operators can act on its sequence, and inactivity or failures can end it.
      - name: is_reported
        description: Whether its order group reads delivery outcomes.
      - name: is_acknowledged
        description: Whether each message of its order group waits until the previous one is settled.
      - name: on_failure
        description: "What a failed delivery does to its sequence."
      - name: max_attempts
        description: How often a message is sent at most.
      - name: retry_us
        description: Microseconds from the first failure to the retry. The delay doubles with each failure.
      - name: expire_us
        description: Microseconds of inactivity after which its sequence ends. Null for never.
      - name: suspends_us
        description: Microseconds after which a gap that is not skipped suspends its sequence. Null for never.

unit_tests:
  - name: int_resequencer__entries_with_outcomes__side_by_side
    model: int_resequencer__entries_with_outcomes
    config: &only_here {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. Message 1 has three outcomes, one of them reported twice. 2 is released at a tick, and its outcome
      from an earlier run waits until it is sent. 3 is not queued. 4 is passed after all outcomes of the same time. An earlier run
      sent 7 and counted its first failure. The message of outcome 9 is unknown. An action has its own row, and also appears on
      every row of its sequence. news has only the outcomes that no earlier run has seen.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders, expire_after: 1h}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select
              'orders' as order_group, true as delivers, true as is_reported, false as is_acknowledged, 'suspend' as on_failure, 1L as max_attempts, 0L as retry_us, 9L as expire_us,
              cast(null as bigint) as alarm_us, 1000L as max_stand_ins, 5L as bake_us, cast(null as string) as linked_by
      - input: ref('int_resequencer__entries_release_times')
        format: sql
        rows: |
          select
              1L as sequence_hash, 'orders' as order_group, 'a' as sequence_id, kind, 1L as epoch, cast(number as bigint) as sequence_number, cast(number as bigint) as release_position, is_queued,
              case when kind <> 'state' then named_struct('us', 1L, 'ingest', 1L, 'arrived_us', 1L, 'intake', 5L, 'place', cast(number as bigint)) end as arrival_moment,
              case
                  when kind = 'fill' then named_struct('us', 40L, 'ingest', -4611686018427387901L, 'arrived_us', 1L, 'intake', 1L, 'place', 1L)
                  else {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %}
              end as release_moment,
              cast(tick as bigint) as release_us
          from values
              ('message', 1, true, 10, 10), ('message', 2, true, 50, 60), ('message', 3, false, null, null), ('fill', 4, true, 40, 40), ('state', null, false, null, null)
              as entries (kind, number, is_queued, at, tick)
      - input: ref('int_resequencer__delivery_events')
        format: sql
        rows: |
          select
              1L as sequence_hash, 'orders' as order_group, 'a' as sequence_id,
              cast(named_struct(
                  'kind', kind, 'epoch', case when kind = 'carried' then 1 end, 'intake', intake, 'place', place, 'number', case when kind = 'carried' then place end,
                  'message_id', null, 'ruleset', null, 'course', course, 'report', report, 'aside', null, 'raw_record', null
              ) as {% raw %}{{ row_type('followed') }}{% endraw %}) as followed
          from (
              select
                  kind, intake, place, transform(new_reports, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %}))[0] as report,
                  case when kind = 'carried' then from_json(
                      case place
                          when 7 then '{"release_position": 6, "sent": {"us": 2, "ingest": 1, "arrived_us": 1, "intake": 1, "place": 1}, "waiting": [], "counted": ["failed 5"]}'
                          else '{"release_position": 2, "waiting": [{"moment": {"us": 15, "ingest": -9223372036854775808, "arrived_us": -9223372036854775808, "intake": -9223372036854775808, "place": -9223372036854775808}, "what": "failed", "fingerprint": "failed 15", "at_us": 15, "intake": 3, "place": 3}], "counted": []}'
                      end, '{% raw %}{{ row_type('course') }}{% endraw %}'
                  ) end as course
              from values
                  ('reported', 5, 1, array('failed 30')), ('reported', 5, 1, array('failed 20')), ('reported', 5, 1, array('failed 20')),
                  ('carried', 5, 2, array()), ('reported', 5, 2, array('delivered 25')), ('reported', 5, 2, array('failed 15')),
                  ('carried', 5, 7, array()), ('reported', 5, 7, array('delivered 35')), ('reported', 5, 7, array('failed 5')),
                  ('reported', 9, 9, array('delivered 45')), ('asked', null, null, array('skip 40 4')), ('asked', null, null, array('close 38')), ('aside', null, null, array())
                  as followed (kind, intake, place, new_reports)
          )
    expect:
      format: dict
      rows:
        - {kind: message, release_position: 1, number: 1, place: 1, passes_at: 'struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', reports: 'array(struct(struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 20", null, null, 20, 3, 3, null), struct(struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 20", null, null, 20, 3, 3, null), struct(struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 30", null, null, 30, 3, 3, null))', news: 'array(struct(struct(20, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 20", null, null, 20, 3, 3, null), struct(struct(30, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 30", null, null, 30, 3, 3, null))', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: message, release_position: 2, number: 2, place: 2, passes_at: 'struct(60, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808)', reports: 'array(struct(struct(15, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 15", null, null, 15, 3, 3, null), struct(struct(15, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 15", null, null, 15, 3, 3, null), struct(struct(25, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 25", null, null, 25, 3, 3, null))', news: 'array(struct(struct(25, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 25", null, null, 25, 3, 3, null))', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: message, release_position: 3, number: 3, place: 3, passes_at: null, reports: 'array()', news: 'array()', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: fill, release_position: 4, number: 4, place: null, passes_at: 'struct(40, -1152921504606846976, 0, 0, 0)', reports: 'array()', news: 'array()', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: state, release_position: null, number: null, place: null, passes_at: null, reports: 'array()', news: 'array()', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: carried, release_position: 6, number: 7, place: 7, passes_at: null, reports: 'array(struct(struct(5, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "failed", "failed 5", null, null, 5, 3, 3, null), struct(struct(35, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 35", null, null, 35, 3, 3, null))', news: 'array(struct(struct(35, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 35", null, null, 35, 3, 3, null))', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: reported, release_position: null, number: null, place: 9, passes_at: null, reports: 'array(struct(struct(45, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 45", null, null, 45, 3, 3, null))', news: 'array(struct(struct(45, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "delivered", "delivered 45", null, null, 45, 3, 3, null))', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: asked, release_position: null, number: null, place: null, passes_at: null, reports: 'array()', news: 'array()', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: asked, release_position: null, number: null, place: null, passes_at: null, reports: 'array()', news: 'array()', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}
        - {kind: aside, release_position: null, number: null, place: null, passes_at: null, reports: 'array()', news: 'array()', actions: 'array(struct(struct(38, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", "close 38", null, null, 38, 3, 3, null), struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "skip", "skip 40 4", 4, 4, 40, 3, 3, null))'}

  - name: int_resequencer__entries_with_outcomes__what_ends_an_epoch
    model: int_resequencer__entries_with_outcomes
    config: *only_here
    description: >
      terminate and close end an epoch. The reset at 40 does too, because it opened another epoch. The reset at 30 opened none,
      because no sequence of its ruleset can begin at its number.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: null
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select
              'orders' as order_group, true as delivers, true as is_reported, false as is_acknowledged, 'suspend' as on_failure, 1L as max_attempts, 0L as retry_us, cast(null as bigint) as expire_us,
              cast(null as bigint) as alarm_us, cast(null as bigint) as max_stand_ins, 5L as bake_us, cast(null as string) as linked_by
      - input: ref('int_resequencer__entries_release_times')
        format: sql
        rows: |
          select
              1L as sequence_hash, 'orders' as order_group, 'a' as sequence_id, kind, cast(epoch as bigint) as epoch, cast(number as bigint) as sequence_number, cast(number as bigint) as release_position,
              number is not null as is_queued, {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %} as arrival_moment, {% raw %}{{ moment_of_timer('10L') }}{% endraw %} as release_moment, 10L as release_us
          from values ('message', 1, 1, 10), ('state', 2, null, 40) as entries (kind, epoch, number, at)
      - input: ref('int_resequencer__delivery_events')
        format: sql
        rows: |
          select
              1L as sequence_hash, 'orders' as order_group, 'a' as sequence_id,
              cast(named_struct(
                  'kind', 'asked', 'epoch', null, 'intake', null, 'place', null, 'number', null, 'message_id', null, 'ruleset', null, 'course', null,
                  'report', named_struct(
                      'moment', {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %}, 'what', what, 'fingerprint', null, 'from_number', null, 'to_number', null, 'at_us', at,
                      'intake', 3, 'place', 3, 'input', null
                  ),
                  'aside', null, 'raw_record', null
              ) as {% raw %}{{ row_type('followed') }}{% endraw %}) as followed
          from values ('skip', 20), ('reset', 30), ('reset', 40), ('terminate', 50), ('close', 60) as asked (what, at)
    expect:
      format: dict
      rows:
        - {kind: message, epoch: 1, endings: 'array(struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "reset", null, null, null, 40, 3, 3, null), struct(struct(50, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "terminate", null, null, null, 50, 3, 3, null), struct(struct(60, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", null, null, null, 60, 3, 3, null))'}
        - {kind: state, epoch: 2, endings: 'array(struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "reset", null, null, null, 40, 3, 3, null), struct(struct(50, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "terminate", null, null, null, 50, 3, 3, null), struct(struct(60, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", null, null, null, 60, 3, 3, null))'}
        - {kind: asked, epoch: 4611686018427387904, endings: 'array(struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "reset", null, null, null, 40, 3, 3, null), struct(struct(50, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "terminate", null, null, null, 50, 3, 3, null), struct(struct(60, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", null, null, null, 60, 3, 3, null))'}
        - {kind: asked, epoch: 4611686018427387904, endings: 'array(struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "reset", null, null, null, 40, 3, 3, null), struct(struct(50, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "terminate", null, null, null, 50, 3, 3, null), struct(struct(60, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", null, null, null, 60, 3, 3, null))'}
        - {kind: asked, epoch: 4611686018427387904, endings: 'array(struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "reset", null, null, null, 40, 3, 3, null), struct(struct(50, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "terminate", null, null, null, 50, 3, 3, null), struct(struct(60, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", null, null, null, 60, 3, 3, null))'}
        - {kind: asked, epoch: 4611686018427387904, endings: 'array(struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "reset", null, null, null, 40, 3, 3, null), struct(struct(50, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "terminate", null, null, null, 50, 3, 3, null), struct(struct(60, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", null, null, null, 60, 3, 3, null))'}
        - {kind: asked, epoch: 4611686018427387904, endings: 'array(struct(struct(40, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "reset", null, null, null, 40, 3, 3, null), struct(struct(50, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "terminate", null, null, null, 50, 3, 3, null), struct(struct(60, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), "close", null, null, null, 60, 3, 3, null))'}
