models:
  - name: int_resequencer__carried_forward
    description: >
      One row per ledger row that the previous batch carried forward: held messages, the states and skipped ranges of open
      sequences, claims, and unsettled deliveries. It has the columns of the ledger. int_resequencer__closed_sequences_reloaded
      reads the closed sequences.
    columns:
      - name: disposition
        description: "The kind of row: pending, head, gap, claim, left, fill, flight, course or input."
      - name: batch_group
        description: The number of the previous batch.

unit_tests:
  - name: int_resequencer__carried_forward__of_the_batch_before
    model: int_resequencer__carried_forward
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: Reads only the carried kinds of rows, and only from the previous batch.
    overrides:
      macros:
        ledger_relation: >
          (
              select disposition, sequence_id, cast(batch_group as bigint) as batch_group
              from values
                  ('pending', 'a', 6), ('head', 'a', 6), ('gap', 'a', 6), ('claim', 'a', 6), ('left', 'a', 6), ('fill', 'a', 6), ('flight', 'a', 6), ('course', 'a', 6), ('input', 'a', 6),
                  ('pending', 'old', 5), ('released', 'a', 6), ('state', 'a', 6), ('closed', 'b', 6), ('batch', null, 6)
                  as ledger (disposition, sequence_id, batch_group)
          )
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number, 6L as previous
    expect:
      format: csv
      rows: |
        disposition,sequence_id
        pending,a
        head,a
        gap,a
        claim,a
        left,a
        fill,a
        flight,a
        course,a
        input,a
