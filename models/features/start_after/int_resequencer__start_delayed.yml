models:
  - name: int_resequencer__start_delayed
    description: >
      One row per entry, with start_after applied to its deadline. A sequence starts that long after its first arrival, at the
      lowest number received by then. That moment is the deadline of this number, and no other deadline is earlier. So no message is
      ready or late before the start, and lower numbers are late after it. Deadlines are unchanged once a message has been ready, or
      if the start is given.
    columns:
      - name: deadline_us
        description: The deadline, in microseconds since 1970. Null for never.
      - name: reveals_gaps
        description: Whether its arrival shows that the lower numbers are missing. False until its sequence has started.

unit_tests:
  - name: int_resequencer__start_delayed__starts
    model: int_resequencer__start_delayed
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, start_after is 10, and the clock is 50. waits: there is no bake time. 4 is the lowest number at 11
      (3 arrives exactly then), so its deadline is 11. longer: with a bake time of 4, earlier deadlines move to the start, and later
      ones stay. at_once: with start_after 0, the first arrival by place starts the sequence. begun: the state has a threshold.
      given: the start is set. lower_last: 9 is rejected at 5, before it would start the sequence, so 2 starts it. later: it starts
      after the clock. refused: a rejected message starts nothing.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: waits, start: auto, start_after: 10s}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, case order_group when 'waits' then 10L when 'at_once' then 0L end as start_after_us
          from values ('waits'), ('at_once'), ('other') as order_groups (order_group)
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 50L as clock_us
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select
              'contiguous' as algorithm, 1L as sequence_hash, name as sequence_id, 1L as epoch, case name when 'at_once' then name when 'other' then name else 'waits' end as order_group,
              'message' as kind, cast(position as bigint) as position, cast(position as bigint) as descending_sort_key,
              named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(place as bigint)) as arrival_moment,
              cast(at + bake as bigint) as deadline_us, '' as dedupe_id, name <> 'refused' or place > 1 as is_eligible, true as reveals_gaps,
              case name when 'begun' then 1L end as threshold, case name when 'given' then 1L end as start_position,
              case name when 'lower_last' then named_struct('position', 2L, 'known_at', named_struct('us', 5L, 'ingest', 1L, 'arrived_us', 5L, 'intake', 1L, 'place', 2L)) end as last
          from values
              ('waits', 5, 1, 1, null),
              ('waits', 4, 10, 2, null),
              ('waits', 3, 11, 3, null),
              ('longer', 5, 1, 1, 4),
              ('longer', 4, 2, 2, 4),
              ('longer', 8, 9, 3, 4),
              ('at_once', 5, 1, 1, 4),
              ('at_once', 3, 1, 2, 4),
              ('begun', 5, 1, 1, 4),
              ('given', 5, 1, 1, 4),
              ('other', 5, 1, 1, 4),
              ('lower_last', 9, 1, 1, 7),
              ('lower_last', 2, 5, 2, 7),
              ('later', 5, 41, 1, 4),
              ('refused', 5, 1, 1, 4),
              ('refused', 6, 2, 2, 4)
              as entries (name, position, at, place, bake)
    expect:
      format: csv
      rows: |
        sequence_id,position,deadline_us,reveals_gaps
        waits,5,,true
        waits,4,11,true
        waits,3,,true
        longer,5,11,true
        longer,4,11,true
        longer,8,13,true
        at_once,5,1,true
        at_once,3,5,true
        begun,5,5,true
        given,5,5,true
        other,5,5,true
        lower_last,9,,true
        lower_last,2,15,true
        later,5,51,false
        refused,5,5,true
        refused,6,12,true
