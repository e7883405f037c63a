version: 2

models:
  - name: int_resequencer__idle_periods
    description: >
      When sequences have been silent for too long. One row is one sequence that may expire.
    columns:
      - name: sequence_hash
        description: "Hash of order group and group, by which sequences are kept together."
      - name: last_activity_us
        description: "When something last arrived, was reported or was asked."
      - name: expires_us
        description: "When it expires if nothing else happens; null: not, because a failure is unsettled, or a gap suspends it."
      - name: silences
        description: "When each silence so far had lasted too long."

unit_tests:
  - name: int_resequencer__idle_periods__expire
    model: int_resequencer__idle_periods
    description: >
      Clock 100, a sequence expires after 10; times in microseconds. quiet: nothing after 50 but a repeated id. busy: silent from 55 to 95. failing: a failure at 52 is unsettled, and holds it off; it is
      skipped at 70 in failed_and_skipped. acted: an action at 70 counts, one before the first arrival does not. known: an earlier run heard of it last at 80.
      held_before: what an earlier run knew is no arrival. endless: its group does not expire. gapped: what waits since 50 behind a gap suspends it from 55 on, which
      keeps it at 60; come: what is missing comes at 70; too_late: that would suspend it from 62 on only.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__rulesets: [{name: orders, expire_after: 1h}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us, 6L as previous, 20L as previous_clock_us
      - input: ref('int_resequencer__entries_with_outcomes')
        format: sql
        rows: |
          select
              xxhash64(name) as sequence_hash, name as sequence_id, kind, 1L as epoch, case when name <> 'endless' then 10L end as expire_us, case name when 'gapped' then 5L when 'come' then 5L when 'too_late' then 12L end as suspends_us, 1L as number, 'suspend' as on_failure, 1L as max_attempts,
              cast(null as {% raw %}{{ row_type('heard') }}{% endraw %}) as heard, cast(null as {% raw %}{{ row_type('course') }}{% endraw %}) as course,
              cast(array() as array<{% raw %}{{ row_type('report') }}{% endraw %}>) as endings,
              transform(news, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as news,
              transform(actions, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as actions,
              named_struct(
                  'arrival_moment', {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %}, 'is_new', at > 20, 'is_orderable', true, 'is_queued', true, 'rejected_as', case when at = 58 then 'duplicate' end,
                  'position', 3L, 'last', named_struct('position', 3L), 'is_accepted', true, 'gap_seen_us', cast(at as bigint),
                  'ready_moment', case when name = 'come' then {% raw %}{{ moment_of_timer('70L') }}{% endraw %} end,
                  'extras', named_struct('removed_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}), 'ready_moment', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}), 'state', named_struct('gate', named_struct('last_activity_us', case when kind = 'state' then 80L end)))
              ) as entry
          from values
              ('quiet', 'message', 50, array(), array()),
              ('quiet', 'message', 58, array(), array()),
              ('busy', 'message', 50, array(), array()),
              ('busy', 'message', 55, array(), array()),
              ('busy', 'message', 95, array(), array()),
              ('failing', 'message', 50, array('failed 52'), array()),
              ('failed_and_skipped', 'message', 50, array('failed 52'), array('skip 70 1')),
              ('acted', 'message', 65, array(), array('resume 70', 'close 40')),
              ('known', 'state', null, array(), array()),
              ('held_before', 'state', null, array(), array()),
              ('held_before', 'message', 10, array(), array()),
              ('endless', 'message', 50, array(), array()),
              ('gapped', 'message', 50, array(), array()),
              ('come', 'message', 50, array(), array()),
              ('come', 'message', 70, array(), array()),
              ('too_late', 'message', 50, array(), array())
              as with_reports (name, kind, at, news, actions)
    expect:
      format: dict
      rows:
        - {sequence_hash: -1866692333832776004, last_activity_us: 50, expires_us: 60, silences: 'array(60)'}
        - {sequence_hash: 5537069551803752804, last_activity_us: 95, expires_us: 105, silences: 'array(65)'}
        - {sequence_hash: 8695560213730640627, last_activity_us: 52, expires_us: null, silences: 'array()'}
        - {sequence_hash: -8792097060694393900, last_activity_us: 70, expires_us: 80, silences: 'array(80)'}
        - {sequence_hash: 402251088117513860, last_activity_us: 70, expires_us: 80, silences: 'array(80)'}
        - {sequence_hash: 5323385140787736266, last_activity_us: 80, expires_us: 90, silences: 'array(90)'}
        - {sequence_hash: 1602356228957460040, last_activity_us: 80, expires_us: 90, silences: 'array(90)'}
        - {sequence_hash: 6891034405006988522, last_activity_us: 50, expires_us: null, silences: 'array()'}
        - {sequence_hash: -4554610290484041853, last_activity_us: 70, expires_us: 80, silences: 'array(80)'}
        - {sequence_hash: 9062450863974683744, last_activity_us: 50, expires_us: 60, silences: 'array(60)'}
