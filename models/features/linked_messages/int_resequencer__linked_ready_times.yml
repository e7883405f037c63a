models:
  - name: int_resequencer__linked_ready_times
    description: >
      One row per entry of a sequence of linked messages (span_to, previous), with its ready moment from
      int_resequencer__links_taken.
    columns:
      - name: is_accepted
        description: Whether it is released, or can still be released in order.
      - name: is_first_copy
        description: Whether it is accepted or late. Other messages are duplicates.
      - name: ready_moment
        description: When it is ready. Null if it is not accepted, or if it waits for a message that has not arrived.
      - name: release_position
        description: "{{ doc('resequencer__release_position') }} It is meaningful only once the message is ready."
      - name: extras
        description: >
          extras.link keeps the fields from int_resequencer__links_resolved, and gains these. reason is why it is bypassed. settles
          is how many numbers it settles. covers is how many numbers a waiting message covers that no lower message covers. On the
          entry that writes the state, ranges lists the skipped numbers that have not arrived since.
      - name: writes_state
        description: >
          Whether it is the first entry of its sequence and epoch. That entry writes the ledger rows that exist once per sequence.

unit_tests:
  - name: int_resequencer__linked_ready_times__takes_over
    model: int_resequencer__linked_ready_times
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, and the clock is 20. found: the span 1 to 2 is ready at 5, and 2 is a duplicate. The spans 5 to 8
      and 7 to 9 wait: the first is ready at 30, and the second covers one more number. carried: a message that was ready in an
      earlier run, followed by 3. The row 7 to 9 is there twice.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: linked, span_to: "##to##"}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 20L as clock_us
      - input: ref('int_resequencer__links_taken')
        format: sql
        rows: |
          select
              xxhash64('found') as sequence_hash, 1L as epoch, first, position, 0L as below, string(null) as copy_reason,
              bigint(null) as forgotten_to, at = 2 as is_behind, false as is_covered, at = 1 as is_due,
              named_struct('us', at, 'ingest', 1L, 'arrived_us', at, 'intake', 1L, 'place', at) as arrival_moment,
              nvl2(ready, named_struct('us', ready, 'ingest', 1L, 'arrived_us', ready, 'intake', 1L, 'place', ready), null) as ready_moment
          from values (1L, 1L, 2L, 5L), (2, 2, 2, null), (3, 5, 8, 30) as taken (at, first, position, ready)
      - input: ref('int_resequencer__link_gaps')
        format: sql
        rows: |
          select
              xxhash64('found') as sequence_hash, 1L as epoch, cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as filled_by,
              named_struct('range_start', 3L, 'range_end', 4L, 'state', 'skipped', 'detected_us', 1L, 'blocking_us', 1L) as skipped
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select
              'linked' as algorithm, true as is_orderable, 'message' as kind, xxhash64(name) as sequence_hash, name as sequence_id, 1L as epoch, cast(position as bigint) as position, 1L as start_position,
              true as is_eligible, cast(null as bigint) as deadline_us, cast(null as bigint) as descending_sort_key, 0L as released_before, named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as arrival_moment,
              cast(null as struct<position: bigint>) as last, cast(null as {% raw %}{{ row_type('skipped_range') }}{% endraw %}) as skipped,
              from_json(to_json(named_struct(
                  'ready_moment', case when name = 'carried' and at = 1 then named_struct('us', 1L, 'ingest', 1L, 'arrived_us', 1L, 'intake', 1L, 'place', 1L) end,
                  'release_position', case when name = 'carried' and at = 1 then 4L end, 'link', named_struct('linked_by', 'span_to', 'first', cast(first as bigint), 'needs', cast(first - 1 as bigint))
              )), '{% raw %}{{ row_type('extras') }}{% endraw %}') as extras
          from values
              ('found', 2, 1, 1), ('found', 2, 2, 2), ('found', 8, 5, 3), ('found', 9, 7, 4), ('found', 9, 7, 4), ('carried', 2, 1, 1), ('carried', 3, 3, 2)
              as starting (name, position, first, at)
    expect:
      format: dict
      rows:
        - {sequence_id: found, arrival_moment: 'struct(1, 1, 1, 1, 1)', is_accepted: true, is_first_copy: true, writes_state: true, ready_moment: 'struct(5, 1, 5, 1, 5)', release_position: 1}
        - {sequence_id: found, arrival_moment: 'struct(2, 1, 2, 1, 2)', is_accepted: false, is_first_copy: false, writes_state: false, ready_moment: null, release_position: 1}
        - {sequence_id: found, arrival_moment: 'struct(3, 1, 3, 1, 3)', is_accepted: true, is_first_copy: true, writes_state: false, ready_moment: 'struct(30, 1, 30, 1, 30)', release_position: 2}
        - {sequence_id: found, arrival_moment: 'struct(4, 1, 4, 1, 4)', is_accepted: true, is_first_copy: true, writes_state: false, ready_moment: null, release_position: 2}
        - {sequence_id: found, arrival_moment: 'struct(4, 1, 4, 1, 4)', is_accepted: false, is_first_copy: false, writes_state: false, ready_moment: null, release_position: 2}
        - {sequence_id: carried, arrival_moment: 'struct(1, 1, 1, 1, 1)', is_accepted: false, is_first_copy: false, writes_state: true, ready_moment: 'struct(1, 1, 1, 1, 1)', release_position: 4}
        - {sequence_id: carried, arrival_moment: 'struct(2, 1, 2, 1, 2)', is_accepted: true, is_first_copy: true, writes_state: false, ready_moment: null, release_position: 0}
