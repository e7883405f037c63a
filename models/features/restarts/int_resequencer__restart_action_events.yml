models:
  - name: int_resequencer__restart_action_events
    description: >
      One row per sequence that has a terminate, close, reset or drop action, or that can expire and has outcomes. It holds these
      events in the format that int_resequencer__restarts_folded reads.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: events
        description: The actions, and the outcomes that count as activity, in order (row event).
      - name: failing
        description: Its messages from earlier runs whose failure is not settled. Null if there are none.

unit_tests:
  - name: int_resequencer__restart_action_events__gathers
    model: int_resequencer__restart_action_events
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      both: 3 to 4 are dropped, and then the sequence is reset to 7. Its message m fails, and f had failed earlier.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: restarts, restart: {forward: 5}, expire_after: 1s}]
    given:
      - input: ref('int_resequencer__activity_events')
        format: sql
        rows: |
          select
              1L as sequence_hash, array('f') as failing,
              array(named_struct('arrival_moment', named_struct('us', 7L, 'ingest', 1L, 'arrived_us', 7L, 'intake', 1L, 'place', 7L), 'action', 'failing', 'subject', 'm')) as events
      - input: ref('int_resequencer__close_and_reset_actions')
        format: sql
        rows: |
          select 1L as sequence_hash, 'both' as sequence_id, 'reset' as action, 7L as begins_at, 1L as step, named_struct('us', 6L, 'ingest', 1L, 'arrived_us', 6L, 'intake', 1L, 'place', 6L) as arrival_moment
      - input: ref('int_resequencer__drop_actions')
        format: sql
        rows: |
          select 1L as sequence_hash, 'both' as sequence_id, named_struct('us', 5L, 'ingest', 1L, 'arrived_us', 5L, 'intake', 1L, 'place', 5L) as arrival_moment, 3L as from_position, 4L as to_position
    expect:
      format: dict
      rows:
        - sequence_hash: 1
          failing: 'array("f")'
          events: >-
            array(struct(struct(5, 1, 5, 1, 5), "drop", 3, null, null, null, null, 4, 0, null, null, struct(5, 1, 5, 1, 5), null, null, null, null, null, null),
            struct(struct(6, 1, 6, 1, 6), "reset", 7, null, null, null, null, null, 0, null, null, struct(6, 1, 6, 1, 6), null, null, null, null, null, null),
            struct(struct(7, 1, 7, 1, 7), "failing", null, null, null, null, null, null, 0, null, "m", struct(7, 1, 7, 1, 7), null, null, null, null, null, null))
