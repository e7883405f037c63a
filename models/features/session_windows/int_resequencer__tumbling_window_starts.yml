models:
  - name: int_resequencer__tumbling_window_starts
    description: >
      One row per sequence with tumbling sessions, with the start of each session. A session begins with the first message that
      arrives at least session_timeout after the previous start. Each start depends on the previous one, so the model is a fold over
      the arrival times. It is empty without tumbling sessions.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: session_starts
        description: When its sessions begin, ascending, in microseconds since 1970. The first may be one of an earlier run that is still open.

unit_tests:
  - name: int_resequencer__tumbling_window_starts__starts
    model: int_resequencer__tumbling_window_starts
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      session_timeout is 10. new: the sessions run from 0 to 10, from 10 to 20, and from 25. carried: a session that ends at 14
      began at 4. Sliding sessions, messages that are not orderable or are ready already, and duplicate ids (unique_ids) are excluded.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: tumbling, session_timeout: 10s, session_window: tumbling}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, 10L as session_us, order_group = 'tumbling' as is_tumbling
          from values ('sliding'), ('tumbling') as order_groups (order_group)
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select
              'sessions' as algorithm, 1L as sequence_hash, name as sequence_id, case name when 'slides' then 'sliding' else 'tumbling' end as order_group,
              kind <> 'rejected' as is_orderable, case when kind in ('rejected', 'again', 'ready') then 'message' else kind end as kind, case when kind = 'again' then 'duplicate' end as rejected_as,
              named_struct('us', cast(at as bigint)) as arrival_moment,
              named_struct('session_end_us', cast(ends as bigint), 'ready_moment', case when kind = 'ready' then struct(ends as us) end) as extras
          from values
              ('new', 'message', 19, null),
              ('new', 'message', 0, null),
              ('new', 'message', 9, null),
              ('new', 'message', 10, null),
              ('new', 'message', 25, null),
              ('new', 'rejected', 70, null),
              ('new', 'again', 75, null),
              ('new', 'state', 80, null),
              ('carried', 'left', 7, 14),
              ('carried', 'ready', 7, 9),
              ('carried', 'message', 13, null),
              ('carried', 'message', 14, null),
              ('slides', 'message', 1, null)
              as entries (name, kind, at, ends)
    expect:
      format: csv
      rows: |
        sequence_hash,sequence_id,session_starts
        1,new,"array(0, 10, 25)"
        1,carried,"array(4, 14)"
