models:
  - name: int_resequencer__current_batch
    description: >
      Exactly one row, which describes this run. Every step reads the clock and the batch number from it.
    columns:
      - name: number
        description: The number of this batch. A rebuild continues the count.
      - name: clock_us
        description: The clock of this run, in microseconds since 1970.
      - name: previous
        description: The number of the batch whose carried rows this one reads. Null in the first run and in a rebuild.
      - name: previous_clock_us
        description: The clock of the run before, in microseconds since 1970. Null in the first run.
      - name: arrivals_from
        description: The batch reads the arrivals after this ingest position. Null if there is no lower bound.
      - name: arrivals_to
        description: The batch reads the arrivals up to this ingest position. Null if there are none.
      - name: inputs_from
        description: The same bound for outcomes and actions.
      - name: inputs_to
        description: The same bound for outcomes and actions.
      - name: is_rebuild
        description: Whether all arrivals are judged again (--full-refresh).

unit_tests:
  - name: int_resequencer__current_batch__this_run
    model: int_resequencer__current_batch
    # The test is disabled if the input is a table, because the model then does not read resequencer__arrivals.
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none and var('resequencer__arrivals_cursor') is none }}"}
    description: Unknown values are null.
    overrides:
      vars:
        resequencer__actions: null
        resequencer__deliveries: null
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: null
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 3, arrivals_to: 4, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: false, has_closed: false}
    given:
      - input: ref('resequencer__arrivals')
        format: sql
        rows: |
          select 1L as intake
      - input: ref('stg_resequencer__records')
        format: sql
        rows: |
          select 1L as intake
    expect:
      format: csv
      rows: |
        number,clock_us,previous,previous_clock_us,arrivals_from,arrivals_to,inputs_from,inputs_to,is_rebuild
        7,100,6,50,3,4,,,false
