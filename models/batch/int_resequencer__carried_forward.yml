version: 2

models:
  - name: int_resequencer__carried_forward
    description: >
      One row is one thing that the batch before left to this one, as the ledger has it: messages held, states and skipped ranges of open sequences, claims,
      and what deliveries wait for; and what is known of closed sequences that are touched. Columns as in the ledger (ledger_columns).
    columns:
      - name: disposition
        description: "What it is: pending, head, gap, claim, left, fill, flight, course or input; closed for the state or a range of a closed sequence."
      - name: batch_group
        description: The batch before. Of closed sequences the newest batch of those whose rows lie together.

unit_tests:
  - name: int_resequencer__carried_forward__of_the_batch_before
    model: int_resequencer__carried_forward
    description: Only rows that are carried, and only those of the batch before.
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
