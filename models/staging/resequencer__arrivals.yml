anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__arrivals
    description: >
      The records that have landed, append-only. There is one row of kind record per raw record, and one row of kind file each time
      a file is read. Both are written in the same commit, so each record is ingested exactly once. --full-refresh does not rebuild
      this table.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: place
        description: 'A record''s place in its file, ascending, or its Kafka offset. Null for a row of kind file. A Kafka partition has the offset where reading continues, or null until it has begun. A partition of a table has the highest cursor.'
      - name: file_path
        description: >
          The file path, as Spark writes it. For Kafka it is topic-partition. For a table (resequencer__arrivals_cursor_by) it is
          the partition, as its value or as a=1/b=2.
      - name: raw_record
        description: The record as it landed. Parquet rows, table rows and Kafka records are stored as JSON.
      - name: record_json
        description: >
          The record as a JSON object, if raw_record cannot be decoded directly: for CSV, Kafka, and JSON whose field names are
          spelled differently.
      - name: cursor
        description: >
          For a row of a table, the value of resequencer__arrivals_cursor as an integer. Times and dates are microseconds or days
          since 1970.
      - name: file_size
        description: >
          The size of the file in bytes. For a Kafka partition, the size of the keys and values read. Null for a partition of a
          table.
      - name: file_modified_at
        description: >
          When the file was modified, in its own row and in those of its records. For a Kafka partition, the newest timestamp read,
          or with key_type: arrival the arrival time of its last record. For a partition of a table, the clock of the run that read
          it, or the real time with as_of now or newest.
      - name: record_schema
        description: In a row of kind file, the fields inferred from the files up to this one, as JSON {name, type}.
      - name: intake
        description: Ingest batch x 2^24 + number of the file in it.
      - name: kind
        description: >
          record, file, or unreadable: a record that could not be read, or a file that could not be read to its end.
          known is a row of a view that was read before, stored again after a change of columns. It is not a message.
          Releases before 0.10.0 also wrote missed and rebuilt, which have no effect.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [record, file, unreadable, missed, rebuilt, known]
              config: *unless_lean
      - name: ingest_batch
        description: 1, 2, 3 … one per ingest that found files.
      - name: ingested_at
        description: >
          When the row was ingested: resequencer__as_of if that is a time, else the real time. Null in rows that earlier releases
          wrote.
      - name: is_timed_by_file
        description: Whether file_modified_at is the arrival time, because no record of the file has arrived_at.
      - name: fault
        description: The problem that a reader found in the record, with the file and the line.
      - name: read_state
        description: >
          In a row of kind file, the file's size, checksum and number of records read, as JSON. Null if Python has not read the
          file. For a Delta commit, the table's id and its columns and types.
      - name: line
        description: The record's line in its file. It is set only if Python has read the record, or the setting records has split it.
      - name: record_values
        description: For large Parquet files, the fields that the decoder reads. They save it from parsing raw_record.
