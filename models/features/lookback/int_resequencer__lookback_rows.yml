models:
  - name: int_resequencer__lookback_rows
    description: >
      One row per message, with the batch that found it late. A late row of resequencer__arrivals_relation is one that appeared at
      or below the cursor of the previous run. Without late rows, the rows of
      int_resequencer__routed are unchanged.
    columns:
      - name: fingerprint
        description: The hash of the raw table row. It is set only at positions where rows were found late.
      - name: found_by
        description: The number of the batch that found the message late. Null if it appeared on time.

unit_tests:
  - name: int_resequencer__lookback_rows__looks_again
    model: int_resequencer__lookback_rows
    config: &only_here {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none and var('resequencer__forwarding') is none }}"}
    description: >
      Each load shows one rule. A row's id says whether it is new. At 1, one of two equal rows is known. At 2, as many rows are gone
      as are new. At 3, the number of an expired load is used again. The rows at 4 to 8 are edited, each in another way.
      At 7, a row has come late after the edit. At 9, one failure is corrected, one is only decoded in a new way, and one still fails.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 20, arrivals_to: 30, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: false, has_closed: false, looks_back: true, has_finds: false, lowest: 1, highest: 20, since: 3}
        ledger_relation: >
          (select 'found' as disposition, 1L as batch_id, 1L as intake, '' as detail where false)
        present_and_known_rows: >
          select
              '' as path, intake, 20 as known, sign, place, if(sign < 0, place, null) as batch,
              struct(id, sequence, key, timestamp_seconds(arrival) as arrival, contents, text, text is not null and sign < 0 as is_failure) as facts
          from values
              (1, -1, 1, null, 'a', '1', 1, 0, null), (1, 1, 1, null, 'a', '1', 1, 0, null), (1, 1, 1, null, 'a', '1', 1, 0, null),
              (2, -1, 1, null, 'a', '2', 2, 0, null), (2, 1, 1, null, 'a', '2', 2, 0, null),
              (2, -1, 2, null, 'gone', '1', 2, 0, null), (2, 1, 3, null, 'a', '3', 2, 0, null),
              (3, -1, 1, null, 'a', '4', 3, 0, null), (3, 1, 2, null, 'b', '4', 4, 0, null),
              (3, -1, 3, null, 'a', '40', 3, 0, null), (3, 1, 4, null, 'a', '41', 3, 0, null),
              (4, -1, 1, 'x', 'a', '5', 5, 0, null), (4, 1, 2, 'x', 'b', '6', 6, 1, null),
              (5, -1, 1, null, 'a', '7', 7, 0, null), (5, 1, 2, null, 'a', '7', 8, 1, null),
              (6, -1, 1, null, 'a', '8', 9, 0, null), (6, 1, 1, null, 'a', '8', 9, 0, null),
              (6, -1, 2, null, 'a', '9', 9, 0, null), (6, 1, 3, null, 'A', '9', 9, 0, null),
              (6, -1, 4, null, 'a', '30', 10, 0, null), (6, 1, 5, null, 'a', '10', 10, 0, null),
              (6, -1, 6, null, 'f', null, 11, 0, null), (6, 1, 7, null, 'f', null, 11, 1, null),
              (7, -1, 1, null, 'a', '11', 12, 0, null), (7, 1, 2, null, 'A', '11', 12, 1, null),
              (7, -1, 3, null, 'A', '20', 20, 0, null), (7, 1, 3, null, 'A', '20', 20, 0, null),
              (8, -1, 1, 'u', 'f', null, 13, 0, null), (8, 1, 2, 'v', 'f', null, 14, 0, null),
              (9, -1, 1, 'y', null, '13', null, 0, 'bad'), (9, 1, 2, 'y', 'a', '13', 15, 0, 'good'),
              (9, -1, 3, 'z', null, '14', null, 0, 'same'), (9, 1, 4, 'z', 'a', '14', 15, 0, 'same'),
              (9, -1, 5, null, 'a', null, 16, 0, 'old'), (9, 1, 6, null, 'a', null, 17, 0, 'new')
              as rows_ (intake, sign, place, id, sequence, key, arrival, contents, text)
    given:
      - &batch
        input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number
      - &records
        input: ref('stg_resequencer__records')
        format: sql
        rows: |
          select 1L as intake
      - input: ref('int_resequencer__routed')
        format: sql
        rows: |
          select id, cast(intake as bigint) as intake, cast(intake as bigint) as intake_cursor, cast(place as bigint) as place, id as raw_record
          from values
              ('known', 1, 1), ('new', 1, 1), ('known', 2, 1), ('new', 2, 3), ('new', 3, 2), ('new', 3, 4), ('same_id', 4, 2), ('same_key', 5, 2), ('known', 6, 1),
              ('other_sequence', 6, 3), ('other_key', 6, 5), ('other_contents', 6, 7), ('same_arrival', 7, 2), ('stamped_again', 8, 2),
              ('new', 9, 2), ('other_decoding', 9, 4), ('same_fault', 9, 6), ('beyond', 21, 1)
              as routed (id, intake, place)
    expect:
      format: csv
      rows: |
        intake,place,found_by
        1,1,
        1,1,7
        2,1,
        2,3,7
        3,2,7
        3,4,7
        4,2,
        5,2,
        6,1,
        6,3,
        6,5,
        6,7,
        7,2,
        8,2,
        9,2,7
        9,4,
        9,6,
        21,1,

  - name: int_resequencer__lookback_rows__rebuild
    model: int_resequencer__lookback_rows
    config: *only_here
    description: >
      A rebuild assigns each row to the batch that found it: batch 5, or the rebuild itself for a row that is found only now.
      One of two identical rows was found late.
    overrides:
      macros:
        current_batch:
          {number: 8, clock_us: 100, previous: null, previous_clock_us: 50, arrivals_from: 20, arrivals_to: 30, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: true, has_closed: false, looks_back: true, has_finds: true, lowest: 11, highest: 18, since: 0}
        ledger_relation: >
          (select 'found' as disposition, 5L as batch_id, 18L as intake, md5('twice') as detail)
        present_and_known_rows: >
          select
              '' as path, intake, 20 as known, sign, place, if(sign < 0, place, null) as batch,
              struct(string(place) as id, 's' as sequence, '1' as key, now() as arrival, 0 as contents, '' as text, false as is_failure) as facts
          from values (18, -1, 4), (18, -1, 4), (18, 1, 4), (18, 1, 4), (11, -1, 1), (11, 1, 1), (11, 1, 2) as rows_ (intake, sign, place)
    given:
      - *batch
      - *records
      - input: ref('int_resequencer__routed')
        format: sql
        rows: |
          select id, cast(intake as bigint) as intake, cast(intake as bigint) as intake_cursor, cast(place as bigint) as place, id as raw_record
          from values ('twice', 18, 4), ('twice', 18, 4), ('early', 11, 1), ('found_now', 11, 2), ('beyond', 21, 1) as routed (id, intake, place)
    expect:
      format: csv
      rows: |
        id,intake,found_by
        twice,18,5
        twice,18,
        early,11,
        found_now,11,8
        beyond,21,
