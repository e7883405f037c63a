models:
  - name: int_resequencer__real_copies_flagged
    description: >
      One row per entry, with whether it is the first message of its number.
    columns:
      - name: is_first_real_copy
        description: Like is_first_copy, but a skip or gap_fill does not count as a copy.

unit_tests:
  - name: int_resequencer__real_copies_flagged__after_a_fill
    model: int_resequencer__real_copies_flagged
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: Numbers 4 and 5 were filled. A message of number 5 arrived in an earlier run.
    given:
      - input: ref('int_resequencer__entries_flagged_late')
        format: sql
        rows: |
          select
              *, 1 as sequence_hash, 's' as sequence_id, 1 as epoch, true as is_eligible, null as is_first_real_copy,
              named_struct('was_met', position = 5) as extras
          from values ('fill', 4, 1), ('message', 4, 2), ('message', 4, 3), ('fill', 5, 4), ('message', 5, 5)
              as entries (kind, position, arrival_moment)
    expect:
      format: csv
      rows: |
        arrival_moment,is_first_real_copy
        1,false
        2,true
        3,false
        4,false
        5,false
