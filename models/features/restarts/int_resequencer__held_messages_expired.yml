models:
  - name: int_resequencer__held_messages_expired
    description: >
      One row per entry. If a sender restart ends an epoch, the messages that wait for the whole sequence (hold) are given up. All
      other held messages are released by then.
    columns:
      - name: is_given_up
        description: Whether its epoch ended before it was released.
      - name: ended_by
        description: restart if this step gave the message up. Otherwise the value from int_resequencer__deliveries_applied, or null.

unit_tests:
  - name: int_resequencer__held_messages_expired__gives_up
    model: int_resequencer__held_messages_expired
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The epoch ends at 5. held: it would be released at 9. left: it was released at 4. waits: its release time is unknown. single:
      its sequence has no hold. stays: its epoch continues.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: restarts, hold: whole_sequence, restart: {repeat: true}}]
    given:
      - input: ref('int_resequencer__entries_release_times')
        format: sql
        rows: |
          select
              'message' as kind, name as sequence_id, name <> 'single' as holds_whole, true as is_queued, false as is_given_up, true as is_released, true as is_ready, cast(null as string) as ended_by, cast(null as bigint) as ended_us,
              case when at is not null then named_struct('us', cast(at as bigint), 'place', 1L) end as release_moment,
              named_struct('ends_at', case when name <> 'stays' then named_struct('us', 5L, 'place', 1L) end) as extras
          from values ('held', 9), ('left', 4), ('waits', null), ('single', 5), ('stays', 9) as delivered (name, at)
    expect:
      format: csv
      rows: |
        sequence_id,is_given_up,is_released,is_ready,ended_by,ended_us
        held,true,false,false,restart,5
        left,false,true,true,,
        waits,true,false,false,restart,5
        single,false,true,true,,
        stays,false,true,true,,
