version: 2

models:
  - name: int_resequencer__entries_release_times
    description: >
      One row is one entry, and whether it is ready and released by the clock of this run.
      What is still held above the last number when that becomes known is overtaken by it, and is not released.
    columns:
      - name: is_overtaken
        description: Whether it is above the last number and had not left when that became known.
      - name: is_queued
        description: Whether it can still be released, in this run or a later one. False if it is late, a repeat, claimed, overtaken, or not ordered.
      - name: is_ready
        description: Whether it is ready at the clock of this run, or was in an earlier run.
      - name: is_released
        description: Whether it leaves at or before the clock of this run.

unit_tests:
  - name: int_resequencer__entries_release_times__by_the_clock
    model: int_resequencer__entries_release_times
    description: >
      Clock 100; the last number, where there is one, is 3, known at 50. A timer of the moment 50 is before what arrives at 50 (above_in_time).
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__releases_on_heartbeat')
        format: sql
        rows: |
          select
              name, kind, cast(position as bigint) as position, array_contains(facts, 'ordered') as is_orderable, array_contains(facts, 'in_line') as is_accepted,
              array_contains(facts, 'claimed') as is_claimed, array_contains(facts, 'whole') as holds_whole,
              case when ready is not null then named_struct('us', ready, 'place', place) end as ready_moment,
              case when leaves is not null then named_struct('us', leaves, 'place', place) end as release_moment, tick as release_us,
              case when array_contains(facts, 'ends') then named_struct('position', 3L, 'known_at', named_struct('us', 50, 'place', 1)) end as last,
              named_struct('ready_moment', case when array_contains(facts, 'carried') then named_struct('us', ready, 'place', place) end) as extras
          from values
              ('released', 'message', 2, array('ordered', 'in_line'), 100, 1, 100, 100),
              ('not_ready', 'message', 2, array('ordered', 'in_line'), 101, 1, 101, 101),
              ('waits_for_tick', 'message', 2, array('ordered', 'in_line'), 95, 1, 95, 110),
              ('waits_for_ever', 'message', 2, array('ordered', 'in_line'), null, null, null, null),
              ('late', 'message', 2, array('ordered'), null, null, null, null),
              ('claimed', 'message', 2, array('ordered', 'in_line', 'claimed'), 90, 1, 90, 90),
              ('carried', 'message', 2, array('ordered', 'carried'), 90, 1, 90, 110),
              ('held_whole', 'message', 2, array('ordered', 'in_line', 'whole'), 90, 1, null, null),
              ('last', 'message', 3, array('ordered', 'in_line', 'ends'), 60, 1, 60, 60),
              ('above_in_time', 'message', 4, array('ordered', 'in_line', 'ends'), 50, 0, 50, 50),
              ('overtaken', 'message', 4, array('ordered', 'in_line', 'ends'), 50, 1, 50, 50),
              ('overtaken_held', 'message', 4, array('ordered', 'in_line', 'ends'), null, null, null, null),
              ('carried_above', 'message', 4, array('ordered', 'carried', 'ends'), 40, 0, 60, 60),
              ('carried_above_whole', 'message', 4, array('ordered', 'carried', 'ends', 'whole'), 40, 0, 60, 60),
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
        claimed,false,false,false,false
        carried,false,true,true,false
        held_whole,false,true,true,false
        last,false,true,true,true
        above_in_time,false,true,true,true
        overtaken,true,false,false,false
        overtaken_held,true,false,false,false
        carried_above,true,true,true,true
        carried_above_whole,true,false,true,false
        beside,false,false,false,false
        fill,false,true,true,true
        state,false,false,false,false
