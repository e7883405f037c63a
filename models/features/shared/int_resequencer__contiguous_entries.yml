models:
  - name: int_resequencer__contiguous_entries
    description: >
      One row per entry that the plain steps order.
    columns:
      - name: algorithm
        description: Always contiguous.

unit_tests:
  - name: int_resequencer__contiguous_entries__only
    model: int_resequencer__contiguous_entries
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: Entries of other algorithms are left out.
    given:
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select * from values ('contiguous'), ('sorted') as entries (algorithm)
    expect:
      format: csv
      rows: |
        algorithm
        contiguous
