models:
  - name: int_resequencer__entries_flagged_late
    description: >
      One row per entry, flagged as first copy, late or accepted. A message is late if the deadline of a higher number passed before it
      arrived. A message that arrives exactly at that deadline is late.
    columns:
      - name: deadline_moment
        description: The deadline as a moment.
      - name: earliest_higher_deadline
        description: The earliest deadline of any higher number.
      - name: is_first_copy
        description: Whether this is the first arrival of its number.
      - name: is_late
        description: Whether it arrived after earliest_higher_deadline. False at or below the threshold.
      - name: is_accepted
        description: Whether it is a first copy, on time and above the threshold.
      - name: gap_seen_us
        description: When the first message at or above this number arrived, in microseconds since 1970.
      - name: gap_deadline
        description: The earliest deadline at or above this number.
      - name: is_first_real_copy
        description: Whether this is the first message of its number. It differs from is_first_copy only after a skip or gap_fill.
      - name: places
        description: How many release positions the message takes.

unit_tests:
  - name: int_resequencer__entries_flagged_late__late_and_first
    model: int_resequencer__entries_flagged_late
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, and the bake time is 10. late: 5 arrives at 0, so lower numbers are on time until 9 and late from
      10. tied: at equal times the order of arrival decides, and with a bake time of 0 the deadline is the arrival. repeats: the
      first copy of a number counts. filled: a fill is the first copy of its number. released: a message at or below the threshold
      is neither late nor accepted. refused: a rejected message makes no other message late. for_ever: without a bake time no
      message is late.
    given:
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select
              cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as forced_deadline,
              1L as sequence_hash, name as sequence_id, 1L as epoch, kind, id, position,
              named_struct('us', at, 'ingest', 1L, 'arrived_us', at, 'intake', 1L, 'place', place) as arrival_moment,
              deadline_us, '' as dedupe_id, is_eligible, reveals_gaps, threshold, cast(null as struct<position: bigint>) as last,
              {% raw %}{{ row_of('extras') }}{% endraw %} as extras
          from (
              select
                  name, kind, id, cast(position as bigint) as position, cast(at as bigint) as at, cast(place as bigint) as place,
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
                  ('released', 'message', 'eight', 8, 0, 1, 10, true, 5),
                  ('released', 'message', 'five', 5, 50, 2, 10, true, 5),
                  ('refused', 'message', 'nine', 9, 0, 1, 10, false, null),
                  ('refused', 'message', 'one', 1, 50, 2, 10, true, null),
                  ('for_ever', 'message', 'nine', 9, 0, 1, null, true, null),
                  ('for_ever', 'message', 'one', 1, 50, 2, null, true, null)
                  as entries (name, kind, id, position, at, place, bake, takes_part, threshold)
          )
    expect:
      format: csv
      rows: |
        sequence_id,id,is_first_copy,is_late,is_accepted,gap_deadline,gap_seen_us
        late,five,true,false,true,"struct(10, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",0
        late,three_at_9,true,false,true,"struct(10, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",0
        late,four_at_10,true,true,false,"struct(10, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",0
        late,six_at_30,true,false,true,"struct(40, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",30
        tied,two,true,false,true,"struct(5, 1, 5, 1, 1)",5
        tied,one_after,true,true,false,"struct(5, 1, 5, 1, 1)",5
        tied,three_after,true,false,true,"struct(5, 1, 5, 1, 3)",5
        tied_before,one_before,true,false,true,"struct(5, 1, 5, 1, 1)",5
        tied_before,two,true,false,true,"struct(5, 1, 5, 1, 2)",5
        repeats,again,false,false,false,"struct(11, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",1
        repeats,first,true,false,true,"struct(11, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",1
        filled,fill,true,false,true,,
        filled,four,false,false,false,"struct(12, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",2
        filled,four_again,false,false,false,"struct(12, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",2
        released,eight,true,false,true,"struct(10, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",0
        released,five,true,false,false,"struct(10, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",0
        refused,nine,false,false,false,,
        refused,one,true,false,true,"struct(60, 1L << 63, 1L << 63, 1L << 63, 1L << 63)",50
        for_ever,nine,true,false,true,,0
        for_ever,one,true,false,true,,0
