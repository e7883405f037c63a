models:
  - name: int_resequencer__idle_periods
    description: >
      The times at which sequences have been inactive for expire_after. One row is one sequence that can expire.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: last_activity_us
        description: The time of the latest arrival, outcome or action.
      - name: expires_us
        description: When it expires if nothing else happens. Null if an unsettled failure or a suspending gap prevents expiry.
      - name: silences
        description: When each period of inactivity so far reached expire_after.

unit_tests:
  - name: int_resequencer__idle_periods__expire
    model: int_resequencer__idle_periods
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, expire_after is 10, and times are in microseconds. quiet: only a duplicate id arrives after 50. busy:
      inactive from 55 to 95. failing: an unsettled failure at 52 prevents expiry. failed_and_skipped: that failure is skipped at
      70. acted: an action at 70 counts, and one before the first arrival does not. known: an earlier run saw the latest activity at
      80. held_before: a message held by an earlier run is not a new arrival. endless: its group does not expire. gapped: a message
      waits behind a gap from 50 and suspends the sequence from 55, which prevents expiry at 60. come: the missing number arrives at
      70. too_late: the suspension would begin only at 62.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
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
