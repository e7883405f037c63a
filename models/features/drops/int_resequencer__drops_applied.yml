models:
  - name: int_resequencer__drops_applied
    description: >
      One row per entry. Dropped messages and their earlier duplicates are rejected (rejected_as). A suspension ends by a drop, or
      when its gap is filled. The deadlines of the messages that waited are then no earlier than that moment.
    columns:
      - name: rejected_as
        description: >
          Why it is rejected: claimed, dropped, duplicate, conflicting_duplicate or replaced. Null if it takes part in the ordering.
      - name: deadline_us
        description: The deadline, in microseconds since 1970. Null for never.
      - name: extras
        description: >
          Gains removed_at for a dropped or replaced message, and resumes_at for a message whose deadline is the end of a
          suspension.

unit_tests:
  - name: int_resequencer__drops_applied__takes_no_part
    model: int_resequencer__drops_applied
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. dropped: the sequence is suspended after 1, which was released. 3 is dropped at 6, which ends the
      suspension and moves the deadline of 5 from 4. The second copy of 3 arrives after the drop. The state is no longer suspended.
      filled: 10 suspends the sequence from 11 to 20. 3, below the gap, is ready at 11, and messages within the gap get the usual
      deadline. suspended: still suspended from an earlier run.
    overrides:
      macros: {has_action: true}
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
        resequencer__actions: {format: json, path: /nowhere}
    given:
      - input: ref('int_resequencer__drops_folded')
        format: sql
        rows: |
          select
              1L as sequence_hash, name as sequence_id, 1L as epoch,
              cast(named_struct(
                  'removed', case when name = 'dropped' then array(named_struct('arrival_moment', named_struct('us', 2L, 'ingest', 1L, 'arrived_us', 2L, 'intake', 1L, 'place', 2L), 'reason', 'dropped', 'removed_at', named_struct('us', 6L, 'ingest', 1L, 'arrived_us', 6L, 'intake', 1L, 'place', 6L))) else array() end,
                  'resumed', case when name <> 'suspended' then array(named_struct('arrival_moment', named_struct('us', at, 'ingest', 1L, 'arrived_us', at, 'intake', 1L, 'place', at), 'from_position', from_position, 'since_us', since_us)) else array() end,
                  'stays_suspended', name = 'suspended'
              ) as struct<removed: array<{% raw %}{{ row_type('removed') }}{% endraw %}>, resumed: array<{% raw %}{{ row_type('resumed') }}{% endraw %}>, stays_suspended: boolean>) as thrown
          from values ('dropped', 6L, 2L, null), ('filled', 20L, 4L, 11L), ('suspended', 0L, 0L, 0L) as thrown_out (name, at, from_position, since_us)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              kind, true as is_orderable, 1L as sequence_hash, name as sequence_id, 1L as epoch, cast(position as bigint) as position, case when at is not null then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) end as arrival_moment,
              cast(bakes as bigint) as deadline_us, cast(null as string) as rejected_as, case when kind = 'state' then from_json('{"state": {"suspended_at": 2, "suspended_by": 3, "threshold": 1}}', '{% raw %}{{ row_type('extras') }}{% endraw %}') end as extras
          from values
              ('dropped', 'state', 1, null, null), ('dropped', 'message', 1, 1, 3), ('dropped', 'message', 3, 2, 4), ('dropped', 'message', 3, 7, 9), ('dropped', 'message', 5, 3, 4),
              ('filled', 'message', 3, 5, 15), ('filled', 'message', 10, 1, 11), ('filled', 'message', 4, 20, 30),
              ('suspended', 'message', 5, 3, 4)
              as entries (name, kind, position, at, bakes)
    expect:
      format: dict
      rows:
        - {sequence_id: dropped, kind: state, position: 1, deadline_us: null, rejected_as: null}
        - {sequence_id: dropped, kind: message, position: 1, deadline_us: 3, rejected_as: null}
        - {sequence_id: dropped, kind: message, position: 3, deadline_us: 6, rejected_as: dropped}
        - {sequence_id: dropped, kind: message, position: 3, deadline_us: 9, rejected_as: null}
        - {sequence_id: dropped, kind: message, position: 5, deadline_us: 6, rejected_as: null}
        - {sequence_id: filled, kind: message, position: 3, deadline_us: 11, rejected_as: null}
        - {sequence_id: filled, kind: message, position: 10, deadline_us: 20, rejected_as: null}
        - {sequence_id: filled, kind: message, position: 4, deadline_us: 30, rejected_as: null}
        - {sequence_id: suspended, kind: message, position: 5, deadline_us: null, rejected_as: null}
