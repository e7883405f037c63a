models:
  - name: int_resequencer__outcome_activity_folded
    description: >
      One row per outcome or action that counts as activity of a sequence with expire_after. The model is empty if there are none.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: moment
        description: When it takes effect (row moment).
      - name: action
        description: failing if it leaves its message unsettled. settled if this outcome or skip settles the message.
      - name: subject
        description: Intake and place of its message, as text.

unit_tests:
  - name: int_resequencer__outcome_activity_folded__failures
    model: int_resequencer__outcome_activity_folded
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Group waits waits for deliveries, and group gives_up allows two attempts. delivered: later outcomes are ignored. skipped: a
      skip settles the failure, and later outcomes are ignored. again: a finished message is resent, so one more outcome counts.
      failing: it failed earlier, and fails again. gives_up: the second failure settles it. A group that does not expire is
      excluded.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__deliveries: {format: json, path: deliveries}
        resequencer__actions: {format: json, path: actions}
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: waits, reopen: true, expire_after: 1s}
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select
              order_group, case when order_group <> 'stays' then 9L end as expire_us, case when order_group = 'gives_up' then 'dead_letter' else 'suspend' end as on_failure,
              2L as max_attempts
          from values ('waits'), ('gives_up'), ('stays') as order_groups (order_group)
      - input: ref('int_resequencer__outcomes_per_message')
        format: sql
        rows: |
          select
              1L as sequence_hash, case when name in ('gives_up', 'stays') then name else 'waits' end as order_group, name as subject,
              {% raw %}cast(case name when 'again' then named_struct('attempts', 1, 'is_failing', false, 'is_over', true, 'is_again', false) when 'failing' then named_struct('attempts', 2, 'is_failing', true, 'is_over', false, 'is_again', false) end as {{ row_type('heard') }}){% endraw %} as heard,
              transform(reports, (what, i) -> named_struct('moment', named_struct('us', cast(i as bigint), 'ingest', 1L, 'arrived_us', cast(i as bigint), 'intake', 1L, 'place', cast(i as bigint)), 'what', what)) as reports
          from values
              ('delivered', array('failed', 'delivered', 'failed')), ('skipped', array('failed', 'skip', 'failed')), ('again', array('failed', 'resend', 'failed', 'failed')), ('failing', array('failed')),
              ('gives_up', array('failed', 'failed', 'delivered')), ('stays', array('failed'))
              as messages (name, reports)
    expect:
      format: sql
      rows: |
        select
            1L as sequence_hash, named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as moment, action, subject
        from values
            (0, 'failing', 'delivered'), (1, 'settled', 'delivered'), (0, 'failing', 'skipped'), (1, 'settled', 'skipped'), (2, 'settled', 'again'), (0, 'failing', 'failing'),
            (0, 'failing', 'gives_up'), (1, 'settled', 'gives_up')
            as expected (at, action, subject)
