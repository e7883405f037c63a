models:
  - name: int_resequencer__lookback_rows
    description: >
      One row per message, with the batch that found it late. A late row of resequencer__arrivals_relation is one that appeared at
      or below the cursor of the previous run (resequencer__arrivals_lookback). Without late rows, the rows of
      int_resequencer__routed are unchanged.
    columns:
      - name: fingerprint
        description: The hash of the raw table row. It is set only at positions where rows were found late.
      - name: found_by
        description: The number of the batch that found the message late. Null if it appeared on time.
      - name: is_missed
        description: Whether this batch finds it too far below the cursor to read it.

unit_tests:
  - name: int_resequencer__lookback_rows__looks_again
    model: int_resequencer__lookback_rows
    config: &only_here {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The last position is 20. Rows from 15 on are read late, and rows from 10 up to there are missed. Rows are identified by
      position and content (place). Of two identical rows, one is already known. At 16 a row that was read has disappeared, so the
      new rows there cannot be identified.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 20, arrivals_to: 30, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: false, has_closed: false, looks_back: true, has_finds: false, lowest: 10, highest: 20, again_from: 15, since: 3, missed_by: 7}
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
          select id, cast(intake as bigint) as intake, cast(intake as bigint) as intake_cursor, cast(place as bigint) as place, id as raw_record
          from values
              ('beyond', 21, 1), ('known', 20, 1), ('known', 18, 2), ('held', 18, 3), ('equal', 18, 3), ('found', 18, 4), ('was_missed', 12, 5), ('missed', 12, 6),
              ('changed', 16, 7), ('unclear', 16, 8), ('too_low', 9, 1)
              as routed (id, intake, place)
    expect:
      format: csv
      rows: |
        id,intake,found_by,is_missed
        beyond,21,,false
        known,20,,false
        too_low,9,,false
        known,18,,false
        held,18,,false
        equal,18,7,false
        found,18,7,false
        was_missed,12,,false
        missed,12,,true
        changed,16,,false
        unclear,16,,false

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
          is_idle: false, is_rebuild: true, has_closed: false, looks_back: true, has_finds: true, lowest: 11, highest: 18, again_from: null, since: 0, missed_by: 8}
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
          select id, cast(intake as bigint) as intake, cast(intake as bigint) as intake_cursor, cast(place as bigint) as place, id as raw_record
          from values ('twice', 18, 4), ('twice', 18, 4), ('missed', 12, 5), ('early', 11, 1), ('found_now', 11, 2), ('beyond', 21, 1) as routed (id, intake, place)
    expect:
      format: csv
      rows: |
        id,intake,found_by,is_missed
        twice,18,5,false
        twice,18,,false
        missed,12,8,false
        early,11,,false
        found_now,11,8,false
        beyond,21,,false
