version: 2

models:
  - name: int_resequencer__entries_flagged_late
    description: >
      One row is one entry of a sequence whose numbers have no gaps, and whether it came in time.
      A message is in time until something above it has baked: late(k) if and only if the lowest bakes_j with k_j > k is before came(k).
      The first entry of a number counts, even if it is late. What is neither late, nor a repeat, nor released before, stands in line.
      A message that arrives at the very moment at which a bake time ends is late, since a timer comes before what arrives then.
    columns:
      - name: is_first_copy
        description: Whether it is the first entry of its number to arrive (a message or a fill) among those that take part.
      - name: is_first_real_copy
        description: The same among messages alone. A message may be the first one of a number that an operator has filled.
      - name: is_late
        description: >
          Whether something above it had baked when it arrived. Never set at or below the threshold: what is there has been judged in an earlier run.
      - name: is_accepted
        description: Whether it can still be released in order. It is first, not late, and above the threshold.
      - name: gap_deadline
        description: The moment at which it or a higher number has baked. Null if none ever does.
      - name: gap_deadline_us
        description: >
          When the first entry at or above it has baked, in microseconds since 1970. Null if nothing at or above it ever bakes.
      - name: gap_seen_us
        description: >
          When the first message at or above it arrived that shows that its number exists, in microseconds since 1970. Null if there is none.

unit_tests:
  - name: int_resequencer__entries_flagged_late__late_and_first
    model: int_resequencer__entries_flagged_late
    description: >
      Times in microseconds, bake time 10. Group late: 5 arrives at 0, so lower numbers are in time until 9 and late from 10 on.
      tied: at one time the order of arrival decides; without a bake time of its own (T = 0) a message bakes as it arrives.
      repeats: the first of a number counts. filled: a fill is first of its number, but the message after it is the first to arrive.
      met: of a number that was filled a message came in an earlier run, so the next one is a repeat.
      released: what is at or below the threshold is neither late nor in line. refused: what does not take part bakes nothing.
      for_ever: without a bake time nothing is late.
    given:
      - input: ref('int_resequencer__start_delayed')
        format: sql
        rows: |
          select
              'contiguous' as algorithm, 1L as sequence_hash, name as sequence_id, 1L as epoch, kind, id, position, descending_sort_key,
              named_struct('us', at, 'ingest', 1L, 'arrived_us', at, 'intake', 1L, 'place', place) as arrival_moment,
              deadline_us, '' as dedupe_id, is_eligible, reveals_gaps, threshold, cast(null as struct<position: bigint>) as last,
              {% raw %}{{ row_of('extras', was_met="id = 'met'") }}{% endraw %} as extras
          from (
              select
                  name, kind, id, cast(position as bigint) as position, cast(position as bigint) as descending_sort_key, cast(at as bigint) as at, cast(place as bigint) as place,
                  cast(case when takes_part then at + bake end as bigint) as deadline_us,
                  takes_part as is_eligible, takes_part and kind = 'message' as reveals_gaps, cast(threshold as bigint) as threshold
              from values
                  ('late', 'message', 'five', 5, 0, 1, 10, true, null),
                  ('late', 'message', 'three_at_9', 3, 9, 2, 10, true, null),
                  ('late', 'message', 'four_at_10', 4, 10, 3, 10, true, null),
                  ('late', 'message', 'six_at_30', 6, 30, 4, 10, true, null),
                  ('tied', 'message', 'two', 2, 5, 1, 0, true, null),
                  ('tied', 'message', 'one_after', 1, 5, 2, 0, true, null),
                  ('tied', 'message', 'three_after', 3, 5, 3, 0, true, null),
                  ('tied_before', 'message', 'one_before', 1, 5, 1, 0, true, null),
                  ('tied_before', 'message', 'two', 2, 5, 2, 0, true, null),
                  ('repeats', 'message', 'again', 7, 2, 2, 10, true, null),
                  ('repeats', 'message', 'first', 7, 1, 1, 10, true, null),
                  ('filled', 'fill', 'fill', 4, 1, 1, null, true, null),
                  ('filled', 'message', 'four', 4, 2, 2, 10, true, null),
                  ('filled', 'message', 'four_again', 4, 3, 3, 10, true, null),
                  ('met', 'fill', 'met', 4, 1, 1, null, true, null),
                  ('met', 'message', 'four_again', 4, 3, 3, 10, true, null),
                  ('released', 'message', 'eight', 8, 0, 1, 10, true, 5),
                  ('released', 'message', 'five', 5, 50, 2, 10, true, 5),
                  ('refused', 'message', 'nine', 9, 0, 1, 10, false, null),
                  ('refused', 'message', 'one', 1, 50, 2, 10, true, null),
                  ('for_ever', 'message', 'nine', 9, 0, 1, null, true, null),
                  ('for_ever', 'message', 'one', 1, 50, 2, null, true, null)
                  as entries (name, kind, id, position, at, place, bake, takes_part, threshold)
          )
          union all
          select
              'sorted', 1L, 'other_kernel', 1L, 'message', 'other', 1L, 1L,
              named_struct('us', 1L, 'ingest', 1L, 'arrived_us', 1L, 'intake', 1L, 'place', 1L), 1L, '', true, true, cast(null as bigint), null,
              {% raw %}{{ row_of('extras') }}{% endraw %}
    expect:
      format: csv
      rows: |
        sequence_id,id,is_first_copy,is_first_real_copy,is_late,is_accepted,gap_deadline_us,gap_seen_us
        late,five,true,true,false,true,10,0
        late,three_at_9,true,true,false,true,10,0
        late,four_at_10,true,true,true,false,10,0
        late,six_at_30,true,true,false,true,40,30
        tied,two,true,true,false,true,5,5
        tied,one_after,true,true,true,false,5,5
        tied,three_after,true,true,false,true,5,5
        tied_before,one_before,true,true,false,true,5,5
        tied_before,two,true,true,false,true,5,5
        repeats,again,false,false,false,false,11,1
        repeats,first,true,true,false,true,11,1
        filled,fill,true,false,false,true,,
        filled,four,false,true,false,false,12,2
        filled,four_again,false,false,false,false,12,2
        met,met,true,false,false,true,,
        met,four_again,false,false,false,false,13,3
        released,eight,true,true,false,true,10,0
        released,five,true,true,false,false,10,0
        refused,nine,false,false,false,false,,
        refused,one,true,true,false,true,60,50
        for_ever,nine,true,true,false,true,,0
        for_ever,one,true,true,false,true,,0
