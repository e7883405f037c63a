models:
  - name: int_resequencer__releases_on_heartbeat
    description: >
      One row per entry. With a heartbeat a message is released at the next multiple of that duration since 1970.
    columns:
      - name: release_delay_us
        description: Microseconds until that tick. 0 without a heartbeat.

unit_tests:
  - name: int_resequencer__releases_on_heartbeat__next_tick
    model: int_resequencer__releases_on_heartbeat
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The heartbeat is 10. 11 waits for 20, 20 is released at once, and -11 (before 1970) waits for -10. Without a heartbeat a
      message is released when it is ready.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: ticks, heartbeat: 10s}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, case order_group when 'ticks' then 10L end as heartbeat_us
          from values ('ticks'), ('flows') as order_groups (order_group)
      - input: ref('int_resequencer__entries_ready_times')
        format: sql
        rows: |
          select
              0L as release_delay_us,
              order_group, id, case when us is not null then named_struct('us', cast(us as bigint)) end as release_moment
          from values
              ('ticks', 'between', 11), ('ticks', 'on_tick', 20), ('ticks', 'before_1970', -11), ('ticks', 'not_ready', null), ('flows', 'between', 11)
              as entries (order_group, id, us)
    expect:
      format: csv
      rows: |
        order_group,id,release_delay_us
        ticks,between,9
        ticks,on_tick,0
        ticks,before_1970,1
        ticks,not_ready,0
        flows,between,0
