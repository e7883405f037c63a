version: 2

models:
  - name: resequencer__arrivals
    description: >
      The records that have landed, append-only: one row of kind record per raw record, and one of kind file each time that a file
      is read, in the same commit. So each record is taken in exactly once. Not rebuilt by --full-refresh.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: place
        description: 'A record''s place in its file, ascending, or its Kafka offset. Null for a row of kind file. A Kafka partition has the offset where reading continues, or null until it has begun. A partition of a table has the highest cursor.'
      - name: file_path
        description: 'The file, as Spark writes it; of Kafka topic-partition; of a table (resequencer__arrivals_cursor_by) the partition, as its value or as a=1/b=2.'
      - name: raw_record
        description: The record as it landed (Parquet and rows of a table as JSON; of Kafka what Kafka has of it, as JSON).
      - name: record_json
        description: The record as a JSON object, where it is not that itself (CSV, Kafka, and JSON with field names in other spellings).
      - name: cursor
        description: 'Of a row of a table: the value of resequencer__arrivals_cursor as a whole number (microseconds or days since 1970).'
      - name: file_size
        description: 'Of a file, in bytes; of a partition of Kafka, of the keys and values that were read; of a partition of a table null.'
      - name: file_modified_at
        description: 'Of a file and of its records; of a partition of Kafka, the newest timestamp that was read, or with key_type: arrival the arrival time of its last record; of a partition of a table, when the run that read it looked: its clock, or with as_of now or newest the real time.'
      - name: record_schema
        description: 'Of a file: the fields inferred up to it, as JSON {name, type}.'
      - name: intake
        description: Ingest batch x 2^24 + number of the file in it.
      - name: kind
        description: 'record, file, or unreadable: a record that could not be read, or a file that could not be read to its end. A table has two more kinds. missed is a row that turned up too late. rebuilt marks a full refresh, which has taken in the earlier missed rows.'
        data_tests:
          - not_null
          - accepted_values:
              arguments:
                values: [record, file, unreadable, missed, rebuilt]
      - name: ingest_batch
        description: 1, 2, 3 … one per ingest that found files.
      - name: ingested_at
        description: 'When the row was taken in: resequencer__as_of if that is a time, else the real time. Null in rows of earlier releases.'
      - name: is_timed_by_file
        description: No record of the file has arrived_at, so file_modified_at is the arrival time.
      - name: fault
        description: What a reader has found wrong with the record, with the file and the line.
      - name: read_state
        description: 'Of a file: its size, its checksum and the number of records that were read, as JSON. Null where Python has not seen the file.'
