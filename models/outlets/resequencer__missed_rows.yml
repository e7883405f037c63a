anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__missed_rows
    description: >
      Counts the rows of resequencer__arrivals_relation that a run cannot tell from changed rows with the same cursor value. They get no
      verdict until they are loaded with a new cursor value, or until a --full-refresh.
      One row is one cursor value, across all partitions of resequencer__arrivals_cursor_by. The
      view is empty if the input is files.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: cursor
        data_type: string
        description: Value of resequencer__arrivals_cursor in the rows, as text (times in UTC).
        data_tests:
          - unique: {config: *unless_lean}
          - not_null: {config: *unless_lean}
      - name: count
        data_type: bigint
        description: How many rows with that value were missed.
      - name: first_seen_at
        data_type: timestamp
        description: >
          The clock of the run that noticed the first of these rows (UTC). With resequencer__arrivals_cursor_by and the clock newest, it
          is the real time of that run.
