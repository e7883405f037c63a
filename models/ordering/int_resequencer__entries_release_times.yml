models:
  - name: int_resequencer__entries_release_times
    description: >
      One row per entry, with whether it is ready and released at this run's clock.
    columns:
      - name: release_us
        description: When it is released, in microseconds since 1970.
      - name: is_overtaken
        description: Whether it was still held when a lower number was announced as the last.
      - name: is_queued
        description: Whether this run or a later one can release it.
      - name: is_ready
        description: Whether it is ready at this run's clock.
      - name: is_released
        description: Whether it is released at or before this run's clock.
      - name: forced_verdict
        description: A verdict that a feature gives.
      - name: forced_reason
        description: A reason that a feature gives.

unit_tests:
  - name: int_resequencer__entries_release_times__by_the_clock
    model: int_resequencer__entries_release_times
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100. If there is a last number, it is 3 and is announced at 50. A timer due at 50 comes before an arrival at 50
      (above_in_time).
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__entries_ready_times')
        format: sql
        rows: |
          select
              name, kind, cast(position as bigint) as position, array_contains(facts, 'ordered') as is_orderable, array_contains(facts, 'in_line') as is_accepted,
              case when ready is not null then named_struct('us', ready, 'place', place) end as ready_moment,
              case when leaves is not null then named_struct('us', leaves, 'place', place) end as release_moment, tick - leaves as release_delay_us,
              case when array_contains(facts, 'ends') then named_struct('position', 3L, 'known_at', named_struct('us', 50, 'place', 1)) end as last,
              named_struct('ready_moment', case when array_contains(facts, 'carried') then named_struct('us', ready, 'place', place) end) as extras
          from values
              ('released', 'message', 2, array('ordered', 'in_line'), 100, 1, 100, 100),
              ('not_ready', 'message', 2, array('ordered', 'in_line'), 101, 1, 101, 101),
              ('waits_for_tick', 'message', 2, array('ordered', 'in_line'), 95, 1, 95, 110),
              ('waits_for_ever', 'message', 2, array('ordered', 'in_line'), null, null, null, null),
              ('late', 'message', 2, array('ordered'), null, null, null, null),
              ('carried', 'message', 2, array('ordered', 'carried'), 90, 1, 90, 110),
              ('held_whole', 'message', 2, array('ordered', 'in_line', 'whole'), 90, 1, null, null),
              ('last', 'message', 3, array('ordered', 'in_line', 'ends'), 60, 1, 60, 60),
              ('above_in_time', 'message', 4, array('ordered', 'in_line', 'ends'), 50, 0, 50, 50),
              ('overtaken', 'message', 4, array('ordered', 'in_line', 'ends'), 50, 1, 50, 50),
              ('overtaken_held', 'message', 4, array('ordered', 'in_line', 'ends'), null, null, null, null),
              ('carried_above', 'message', 4, array('ordered', 'carried', 'ends'), 40, 0, 60, 60),
              ('beside', 'message', 2, array('in_line'), null, null, null, null),
              ('fill', 'fill', 2, array('ordered', 'in_line'), 90, 1, 90, 90),
              ('state', 'state', 2, array('ordered'), null, null, null, null)
              as entries (name, kind, position, facts, ready, place, leaves, tick)
    expect:
      format: csv
      rows: |
        name,is_overtaken,is_queued,is_ready,is_released
        released,false,true,true,true
        not_ready,false,true,false,false
        waits_for_tick,false,true,true,false
        waits_for_ever,false,true,false,false
        late,false,false,false,false
        carried,false,true,true,false
        held_whole,false,true,true,false
        last,false,true,true,true
        above_in_time,false,true,true,true
        overtaken,true,false,false,false
        overtaken_held,true,false,false,false
        carried_above,true,true,true,true
        beside,false,false,false,false
        fill,false,true,true,true
        state,false,false,false,false
