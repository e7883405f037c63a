models:
  - name: int_resequencer__box_subscriptions_folded
    description: >
      Replays this batch's setting changes and actions to get the statuses of subscriptions. One row per current or former subscription.
    columns:
      - name: before
        description: Its status at the end of the previous batch (row type status). Null for a new subscription.
      - name: life
        description: >
          begun: the statuses that begin in this batch (row type status). answers: the results of the actions (row type answer). The other
          fields are the final state.

unit_tests:
  - name: int_resequencer__box_subscriptions_folded__settings_and_actions
    model: int_resequencer__box_subscriptions_folded
    description: >
      Batch 2 runs from 10 until 20. Settings (rank 0) precede an action at the same time. New settings change the status only if their own
      status field changes (edited keeps an action's stop, restarted does not). A start frees the messages that a stop suspended, even after
      the subscription was unenlisted or removed. With on_unenlist: terminate, its instances end with it. Impossible actions, and actions on
      unknown subscriptions, are rejected. Inputs outside the batch or with a fault are ignored. The newest earlier status is the starting
      point.
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    overrides:
      macros:
        messagebox_relation: >
          (select
              name as subscription, 'status' as disposition, cast(batch_group as bigint) as batch_group,
              named_struct(
                  'status', status, 'wanted', wanted, 'version', 1L, 'from_place', named_struct(
                      'us', cast(from_us as bigint), 'is_late', cast(null as int), 'run', cast(null as bigint), 'rank', 0, 'own_us', cast(null as bigint), 'intake', cast(null as bigint),
                      'place', cast(null as bigint), 'turn', cast(null as bigint)
                  ), 'changed_by', 'settings', 'starts', false, 'ends', false
              ) as status
          from values
              ('stopped_by_action', 'started', 'started', 1, 0),
              ('edited', 'started', 'started', 1, 0), ('edited', 'stopped', 'started', 1, 5), ('restarted', 'stopped', 'stopped', 1, 0),
              ('removed', 'started', 'started', 1, 0), ('removed_with_all', 'started', 'started', 1, 0), ('again', 'removed', 'started', 1, 0),
              ('unenlisted', 'stopped', 'stopped', 1, 0), ('enlisted', 'unenlisted', 'started', 1, 0), ('started_from_unenlisted', 'unenlisted', 'unenlisted', 1, 0),
              ('impossible', 'started', 'started', 1, 0), ('gone', 'removed', 'started', 1, 0), ('quiet', 'started', 'started', 1, 0), ('quiet', 'stopped', 'stopped', 2, 5)
              as box (name, status, wanted, batch_group, from_us))
    given:
      - input: ref('int_resequencer__box_batch')
        format: sql
        rows: |
          select 1L as previous, {% raw %}{{ row_of('box_place', {'us': 10}) }} as from_place, {{ row_of('box_place', {'us': 20}) }} as until_place{% endraw %}
      - input: ref('int_resequencer__box_subscription_definitions')
        format: sql
        rows: |
          select
              name as subscription, cast(version as bigint) as version, is_removed, named_struct('status', wanted, 'on_unenlist', on_unenlist) as definition,
              {% raw %}{{ row_of('box_place', {'us': 'us', 'rank': 0}) }}{% endraw %} as at
          from values
              ('stopped_by_action', 1, false, 'started', 'keep', 0),
              ('new', 2, false, 'started', 'keep', 10), ('new_and_stopped', 2, false, 'stopped', 'keep', 10), ('new_later', 2, false, 'started', 'keep', 20),
              ('edited', 2, false, 'started', 'keep', 10), ('restarted', 2, false, 'started', 'keep', 10),
              ('removed', 1, false, 'started', 'keep', 0), ('removed', 2, true, 'started', 'keep', 10),
              ('removed_with_all', 1, false, 'started', 'terminate', 0), ('removed_with_all', 2, true, 'started', 'terminate', 10), ('again', 2, false, 'started', 'keep', 10),
              ('unenlisted', 1, false, 'stopped', 'terminate', 0)
              as definitions (name, version, is_removed, wanted, on_unenlist, us)
      - input: ref('int_resequencer__box_outcomes_and_actions')
        format: sql
        rows: |
          select
              named_struct('subscription', name, 'action_id', concat(action, ' ', us)) as record, action, cast(us as bigint) as intake, 0L as place,
              {% raw %}{{ row_of('box_place', {'us': 'us', 'rank': 2}) }}{% endraw %} as at, case when action = 'start' and us = 19 then named_struct('reason', 'no_time', 'detail', 'x') end as fault
          from values
              ('stopped_by_action', 'stop', 12), ('new_and_stopped', 'start', 10), ('unenlisted', 'unenlist', 12), ('enlisted', 'enlist', 12), ('started_from_unenlisted', 'start', 12),
              ('impossible', 'enlist', 11), ('impossible', 'start', 12), ('gone', 'start', 12), ('never_was', 'stop', 12),
              ('quiet', 'start', 9), ('quiet', 'start', 20), ('quiet', 'start', 19), ('quiet', 'suspend', 15)
              as actions (name, action, us)
    expect:
      format: csv
      rows: |
        subscription,life
        {%- for name, status, wanted, version, terminates, begun, answers in [
            ('stopped_by_action', 'stopped', 'started', 1, false, [('stopped', 'started', 1, 12, 2, 'stop 12', false, false)], [(12, none)]),
            ('new', 'started', 'started', 2, false, [('started', 'started', 2, 10, 0, 'settings', true, false)], []),
            ('new_and_stopped', 'started', 'stopped', 2, false, [('stopped', 'stopped', 2, 10, 0, 'settings', false, false), ('started', 'stopped', 2, 10, 2, 'start 10', true, false)], [(10, none)]),
            ('edited', 'stopped', 'started', 2, false, [('stopped', 'started', 2, 10, 0, 'settings', false, false)], []),
            ('restarted', 'started', 'started', 2, false, [('started', 'started', 2, 10, 0, 'settings', true, false)], []),
            ('removed', 'removed', 'started', 2, false, [('removed', 'started', 2, 10, 0, 'settings', false, false)], []),
            ('removed_with_all', 'removed', 'started', 2, true, [('removed', 'started', 2, 10, 0, 'settings', false, true)], []),
            ('again', 'started', 'started', 2, false, [('started', 'started', 2, 10, 0, 'settings', true, false)], []),
            ('unenlisted', 'unenlisted', 'stopped', 1, true, [('unenlisted', 'stopped', 1, 12, 2, 'unenlist 12', false, true)], [(12, none)]),
            ('enlisted', 'stopped', 'started', 1, false, [('stopped', 'started', 1, 12, 2, 'enlist 12', false, false)], [(12, none)]),
            ('started_from_unenlisted', 'started', 'unenlisted', 1, false, [('started', 'unenlisted', 1, 12, 2, 'start 12', true, false)], [(12, none)]),
            ('impossible', 'started', 'started', 1, false, [], [(11, 'not_applicable'), (12, 'not_applicable')]),
            ('gone', 'removed', 'started', 1, false, [], [(12, 'unknown_subscription')]),
            ('never_was', 'removed', none, 'null', false, [], [(12, 'unknown_subscription')]),
            ('quiet', 'started', 'started', 1, false, [], []),
        ] %}
        {{ name }},"struct(""{{ status }}"", {{ 'null' if wanted is none else '""' ~ wanted ~ '""' }}, {{ version }}, {{ terminates }}, array(
            {%- for one in begun -%}
            struct(""{{ one[0] }}"", ""{{ one[1] }}"", {{ one[2] }}, struct({{ one[3] }}, null, null, {{ one[4] }}, null, null, null, null), ""{{ one[5] }}"", {{ one[6] }}, {{ one[7] }}){{ ', ' if not loop.last }}
            {%- endfor -%}
        ), array(
            {%- for intake, problem in answers -%}
            struct({{ intake }}, 0, {{ 'null' if problem is none else '""' ~ problem ~ '""' }}){{ ', ' if not loop.last }}
            {%- endfor -%}
        ))"
        {%- endfor %}
