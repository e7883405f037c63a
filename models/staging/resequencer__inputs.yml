anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__inputs
    description: >
      Delivery outcomes and operator actions, append-only. One row is one outcome (kind delivery), one action (kind action) or one
      file that was read (kind file). A file and its records are written in the same commit. A file or table row that is stored here
      is not read again, so each input is ingested exactly once. --full-refresh does not rebuild this table. It is built if
      resequencer__deliveries or resequencer__actions is set.
    data_tests:
      - unique_together:
          config: {<<: *unless_lean, where: "kind in ('delivery', 'action')"}
          arguments:
            columns: [kind, intake, place]
    columns:
      - name: place
        description: >
          The position in the file, ascending. New rows of a table are numbered by their time as text, then by their contents. In a
          row of kind file it is the modification time in microseconds since 1970, or the largest bigint if that is unknown.
      - name: file_path
        description: The file path, as Spark writes it. Null for a row of a table.
      - name: raw_record
        description: The record as it landed. Parquet rows and table rows are stored as JSON.
      - name: file_size
        description: In a row of kind file, the size in bytes.
      - name: record
        description: The fields of the outcome or action, as text. Null if the record is not a JSON object.
      - name: intake
        description: Ingest batch x 2^24 + the number of the file in it. Outcomes are numbered before actions.
      - name: kind
        description: >
          delivery, action, file or unreadable. A file that could not be read to its end has both a file row and an unreadable row.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [delivery, action, file, unreadable]
              config: *unless_lean
      - name: ingest_batch
        description: 1, 2, 3 … one per ingest that found something.
