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
    config: &only_here {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The last position is 20. Rows from 10 on are read late. Rows are identified by
      position and content (place). Of two identical rows, one is already known. At 16 a row that was read has disappeared, so the
      new rows there cannot be identified.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 20, arrivals_to: 30, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: false, has_closed: false, looks_back: true, has_finds: false, lowest: 10, highest: 20, since: 3, missed_by: 7}
        ledger_relation: >
          (
              select
                  disposition, cast(batch_group as bigint) as batch_id, cast(batch_group as bigint) as batch_group, cast(intake as bigint) as intake,
                  cast(place as bigint) as place, cast(null as string) as detail
              from values
                  ('released', 6, 20, 1), ('bypass', 3, 18, 2), ('pending', 6, 18, 3), ('pending', 5, 18, 4), ('missed', 4, 12, 5), ('released', 5, 16, 6), ('current', 0, null, null)
                  as ledger (disposition, batch_group, intake, place)
          )
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number
      - input: ref('int_resequencer__routed')
        format: sql
        rows: |
          select id, cast(intake as bigint) as intake, cast(intake as bigint) as intake_cursor, cast(place as bigint) as place, id as raw_record, timestamp_seconds(0) as arrived_at
          from values
              ('beyond', 21, 1), ('known', 20, 1), ('known', 18, 2), ('held', 18, 3), ('equal', 18, 3), ('found', 18, 4), ('was_missed', 12, 5), ('below', 12, 6),
              ('changed', 16, 7), ('unclear', 16, 8), ('too_low', 9, 1)
              as routed (id, intake, place)
    expect:
      format: csv
      rows: |
        id,intake,found_by
        beyond,21,
        known,20,
        too_low,9,
        known,18,
        held,18,
        equal,18,7
        found,18,7
        was_missed,12,
        below,12,7
        changed,16,
        unclear,16,

  - name: int_resequencer__lookback_rows__rebuild
    model: int_resequencer__lookback_rows
    config: *only_here
    description: >
      A rebuild assigns each row to the batch that found it: batch 5, or the rebuild itself for rows that were missed or are found
      only now. One of two identical rows was found late.
    overrides:
      macros:
        current_batch:
          {number: 8, clock_us: 100, previous: null, previous_clock_us: 50, arrivals_from: 20, arrivals_to: 30, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: true, has_closed: false, looks_back: true, has_finds: true, lowest: 11, highest: 18, since: 0, missed_by: 8}
        ledger_relation: >
          (
              select disposition, cast(batch_id as bigint) as batch_id, cast(batch_id as bigint) as batch_group, cast(intake as bigint) as intake, cast(place as bigint) as place, md5(id) as detail
              from values
                  ('found', 5, 18, 4, 'twice'), ('missed', 6, 12, 5, 'missed'), ('released', 5, 18, 4, 'twice'), ('bypass', 5, 18, 4, 'twice'), ('released', 5, 11, 1, 'early')
                  as ledger (disposition, batch_id, intake, place, id)
          )
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 8L as number
      - input: ref('int_resequencer__routed')
        format: sql
        rows: |
          select id, cast(intake as bigint) as intake, cast(intake as bigint) as intake_cursor, cast(place as bigint) as place, id as raw_record, timestamp_seconds(0) as arrived_at
          from values ('twice', 18, 4), ('twice', 18, 4), ('missed', 12, 5), ('early', 11, 1), ('found_now', 11, 2), ('beyond', 21, 1) as routed (id, intake, place)
    expect:
      format: csv
      rows: |
        id,intake,found_by
        twice,18,5
        twice,18,
        missed,12,8
        early,11,
        found_now,11,8
        beyond,21,
