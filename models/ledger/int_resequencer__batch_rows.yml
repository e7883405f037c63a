models:
  - name: int_resequencer__batch_rows
    description: >
      One row per batch record in the ledger. This batch is written twice: the batch row is kept, and every run replaces the current
      row, so that readers find the newest batch quickly. A rebuild also writes all earlier batches.
    columns:
      - name: disposition
        description: batch, or current.
      - name: batch_id
        description: The number of the batch, 0 for current.
      - name: batch
        description: >
          The batch: its number, its clock, the previous clock, the arrivals and inputs that it read, and its order groups as JSON.

unit_tests:
  - name: int_resequencer__batch_rows__of_this_run
    model: int_resequencer__batch_rows
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: Batch 7 is recorded and is the current one.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 3, arrivals_to: 4, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: false, has_closed: false}
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number
      - input: ref('int_resequencer__routed')
        format: sql
        rows: |
          select 1L as intake where false
    expect:
      format: csv
      rows: |
        disposition,batch_id,batch_group
        batch,7,7
        current,0,0
