models:
  - name: int_resequencer__overflow_applied
    description: >
      One row per entry, with the buffer limit applied. At the end of a run, at most session_size messages of a sequence are held.
      on_overflow: release releases the lowest messages until the rest fit, plus those that follow the last one without a gap.
      bypass rejects the newest arrivals of this run. fail stops the run. The limit is checked at each run's clock, so this rule
      depends on when runs happen.
    columns:
      - name: overflow
        description: release or bypass if the message overflows. Null if it fits, or if there is no session_size.
      - name: ready_moment
        description: When it is ready. For a message released by overflow, this is the run's clock, after all arrivals at that time.
      - name: release_moment
        description: When it is released. Overflow changes it in the same way.
      - name: release_us
        description: When it is released, rounded up to the heartbeat, in microseconds since 1970.
      - name: is_ready
        description: Whether it is ready at the clock of this run.
      - name: is_released
        description: Whether it is released at or before the clock of this run.
      - name: is_queued
        description: Whether it can still be released.

unit_tests:
  - name: int_resequencer__overflow_applied__room
    model: int_resequencer__overflow_applied
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, and session_size is 2. releases: four are held, so the two lowest are released, and so is 6, which follows
      5. Ready messages do not count towards the limit. equal: equal sorted keys are released together. bypasses: one message is too
      many, so the newest of this run is rejected, and those held earlier stay. ticks: the overflow is released at the next tick,
      120. fits: two are held. any: no session_size.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: releases, session_size: 2}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select
              order_group, case when order_group <> 'any' then 2L end as session_size,
              case order_group when 'bypasses' then 'bypass' when 'fits' then 'fail' else 'release' end as on_overflow,
              case order_group when 'ticks' then 30L end as heartbeat_us
          from values ('releases'), ('equal'), ('bypasses'), ('ticks'), ('fits'), ('any') as order_groups (order_group)
      - input: ref('int_resequencer__entries_release_times')
        format: sql
        rows: |
          select
              'message' as kind, case name when 'equal' then 'sorted' else 'contiguous' end as algorithm, 1L as sequence_hash, name as sequence_id, name as order_group,
              1L as epoch, cast(position as bigint) as position, true as is_accepted, is_new, true as is_queued, is_ready, is_ready as is_released,
              named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              cast(null as bigint) as session_end_us, cast(case when is_ready then at end as bigint) as release_us, named_struct('ruleset', 'r') as message,
              case when is_ready then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) end
                  as ready_moment,
              case when is_ready then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) end
                  as release_moment
          from values
              ('releases', 1, 1, true, true),
              ('releases', 3, 2, true, false),
              ('releases', 5, 3, true, false),
              ('releases', 6, 4, true, false),
              ('releases', 8, 5, true, false),
              ('equal', 7, 1, true, false),
              ('equal', 7, 2, true, false),
              ('equal', 9, 3, true, false),
              ('bypasses', 3, 9, false, false),
              ('bypasses', 5, 8, true, false),
              ('bypasses', 7, 6, true, false),
              ('ticks', 3, 1, true, false),
              ('ticks', 5, 2, true, false),
              ('ticks', 7, 3, true, false),
              ('fits', 3, 1, true, false),
              ('fits', 5, 2, true, false),
              ('any', 3, 1, true, false)
              as entries (name, position, at, is_new, is_ready)
    expect:
      format: csv
      rows: |
        sequence_id,position,overflow,ready_moment,release_us,is_ready,is_released,is_queued
        releases,1,,"struct(1, 1, 1, 1, 1)",1,true,true,true
        releases,3,release,"struct(100, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)",100,true,true,true
        releases,5,release,"struct(100, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)",100,true,true,true
        releases,6,release,"struct(100, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)",100,true,true,true
        releases,8,,,,false,false,true
        equal,7,release,"struct(100, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)",100,true,true,true
        equal,7,release,"struct(100, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)",100,true,true,true
        equal,9,,,,false,false,true
        bypasses,3,,,,false,false,true
        bypasses,5,bypass,,,false,false,false
        bypasses,7,,,,false,false,true
        ticks,3,release,"struct(100, 9223372036854775807, 9223372036854775807, 9223372036854775807, 9223372036854775807)",120,true,false,true
        ticks,5,,,,false,false,true
        ticks,7,,,,false,false,true
        fits,3,,,,false,false,true
        fits,5,,,,false,false,true
        any,3,,,,false,false,true
