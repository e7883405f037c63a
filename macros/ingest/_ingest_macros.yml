version: 2

macros:
  - name: among_intakes
    docs: {show: false}
    description: A condition on intake that selects the arrivals with which a table's partitions are compared.
    arguments:
      - name: bounds
        type: list[dict[string, any]]
        description: The bounds of its partitions, from table_bounds or new_table_ranges.
  - name: arrivals_by
    docs: {show: false}
    description: >
      The kind of ingest position in use: landing, the cursor's kind, or the cursor with its partition columns. Positions of different kinds
      are not comparable.
  - name: batches_by
    docs: {show: false}
    description: >
      The kind of input that ledger batches read, as text: arrivals by position (arrivals_by), or with subscriptions the MessageBox's
      output.
  - name: check_lookback
    docs: {show: false}
    description: >
      Stops the run if resequencer__arrivals_lookback is a duration and the cursor counts by whole numbers, or the other way round.
  - name: log_ingest
    docs: {show: false}
    description: Logs how many records resequencer__arrivals has ingested, if the run is long (post-hook).
  - name: check_records
    docs: {show: false}
    description: Stops the run unless resequencer__landing.records is an expression over value that gives an array of texts.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
  - name: cursor_text
    docs: {show: false}
    description: SQL that shows an ingest position of an existing table as a value of its cursor.
    arguments:
      - name: position
        type: string
        description: SQL for the position.
  - name: csv_records
    docs: {show: false}
    description: "The records of CSV files, as a query. Each file is read by its own header, so files with other columns may lie side by side."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: cursor_kind
    docs: {show: false}
    description: 'The kind of resequencer__arrivals_cursor: whole numbers, dates or timestamps. None without a cursor.'
  - name: fields_by_name
    docs: {show: false}
    description: >
      The wanted names with the types of their fields, as {name: type}. An exact match is preferred to matches that ignore case.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "Fields that were seen, and their types."
      - name: wanted
        type: list[string]
        description: "Names."
  - name: file_paths
    docs: {show: false}
    description: "The paths of files as SQL literals, separated by commas."
    arguments:
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: forget_landing_tables
    docs: {show: false}
    description: "Drops the tables that landing_table has made in this run."
  - name: found_at
    docs: {show: false}
    description: SQL condition over intake_cursor for the range of positions that contains rows found late.
    arguments:
      - name: batch
        type: dict[string, any]
        description: The batch, including the result of look_back.
  - name: has_inputs
    docs: {show: false}
    description: Whether delivery outcomes or actions are read besides the messages.
  - name: infer_fields
    docs: {show: false}
    description: "The fields of landed records that resequencer__columns refers to, as it spells them, with the types that Spark infers, as {name: type}."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
      - name: has_objects
        type: bool
        description: Whether a Parquet field that is an object or list in only some files keeps that type. By default it becomes text.
  - name: columns_read_to_end
    docs: {show: false}
    description: 'The columns of Parquet files, as {name: type}. None unless Spark can read all the files to their end.'
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: commonest_types
    description: 'The most common type of each field, as {name: type}. Objects and lists take precedence.'
    arguments:
      - name: records
        type: string
        description: "A query of the records as texts (value)."
      - name: names
        type: list[string]
        description: "Names of the fields."
  - name: deepest_type
    docs: {show: false}
    description: The maximum nesting depth of an inferred type.
  - name: described_fields
    docs: {show: false}
    description: 'The fields of JSON or Parquet files as Spark infers them, as {name: type}. None if that fails.'
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
      - name: wanted
        type: list[string]
        description: "Names of fields, in any case."
  - name: field_of_variant
    docs: {show: false}
    description: SQL for a field of a record of records_as_variants; null if it nests deeper than deepest_type.
    arguments:
      - name: name
        type: string
        description: "Name of the field."
  - name: inferred_fields
    docs: {show: false}
    description: 'The known fields plus new ones from the records, as {name: type}. Types that the expressions accept are preferred.'
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
      - name: known
        type: dict[string, string]
        description: "The fields that are known."
  - name: columnar_groups
    docs: {show: false}
    description: "Parquet files as lists of those that Spark can read together."
    arguments:
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: record_texts
    docs: {show: false}
    description: A query of the records of JSON files or Kafka, with each JSON text in the column value.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: records_as_variants
    docs: {show: false}
    description: A subquery of records with their JSON as a variant (record), and their number of opening brackets (bracket_count).
    arguments:
      - name: records
        type: string
        description: "A query of the records as texts (value)."
  - name: wanted_names
    docs: {show: false}
    description: The names of the fields that resequencer__columns refers to, as a list.
  - name: infer_fields_by_record
    docs: {show: false}
    description: >
      Like infer_fields, but record by record, using only valid JSON without duplicate fields. It is slower, and ignores Spark's JSON
      options.
    arguments:
      - name: records
        type: string
        description: "A query of the records as texts (value)."
      - name: names
        type: list[string]
        description: "Names of the fields."
  - name: ingest_of_arrival
    docs: {show: false}
    description: SQL for the number of the ingest that read a message.
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, as current_batch gives it."
  - name: ingested_fields
    docs: {show: false}
    description: "The fields inferred by all ingests up to the newest, as {name: type}, from its last manifest row."
    arguments:
      - name: arrivals
        type: optional[relation]
        description: "The table of arrivals."
      - name: ingest
        type: optional[int]
        description: "Number of the newest ingest; none before the first."
  - name: input_fault
    docs: {show: false}
    description: 'SQL for why an outcome or action is itself invalid: struct(reason, detail), or null.'
  - name: input_mark
    docs: {show: false}
    description: A text that changes when new data lands in an input. It is computed without reading any record.
    arguments:
      - name: input
        type: dict[string, any]
        description: "A place where files land, as _landing_setting returns it, or {relation}."
      - name: cursor
        type: optional[string]
        description: The increasing cursor column of the relation, if it has one.
  - name: input_row
    docs: {show: false}
    description: The row type (row_fields) of the column record of resequencer__inputs. With subscriptions it has more fields.
  - name: is_for_ledger
    docs: {show: false}
    description: >
      SQL condition: an outcome or action is for the ledger. Without subscriptions, all are. With them, it must name a ruleset or an ordered
      subscription, or be an action that only rulesets have.
    arguments:
      - name: rows_
        type: string
        description: "Alias of the deliveries and actions: columns kind and record (row input)."
  - name: is_missed_still
    docs: {show: false}
    description: 'SQL condition: a row of arrivals is a missed table row that no --full-refresh has processed since.'
    arguments:
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: rows_
        type: string
        description: The alias of the rows.
  - name: is_taken_in
    docs: {show: false}
    description: 'SQL condition over its ingest position: a message belongs to a batch.'
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, as current_batch gives it."
  - name: kept_type
    docs: {show: false}
    description: 'The type of a known field: its earlier type, plus the fields that its objects have gained since.'
    arguments:
      - name: known
        type: string
        description: The earlier type.
      - name: seen
        type: string
        description: "Type that new records show."
      - name: has_objects
        type: bool
        description: Whether an object or list takes precedence over other types. The default is false.
  - name: known_fields
    docs: {show: false}
    description: >
      The fields by which records are decoded, as {name: type}: those found so far in landed records, or the columns of an existing
      relation.
    arguments:
      - name: arrivals
        type: optional[relation]
        description: The table of landed records; none if an existing relation is read.
  - name: known_rows
    docs: {show: false}
    description: SQL condition for the ledger rows that represent rows of an existing table, at the positions that look_back checks.
    arguments:
      - name: batch
        type: dict[string, any]
        description: The batch, including the result of look_back.
  - name: known_table_rows
    docs: {show: false}
    description: 'A query of the table rows already in arrivals, at the cursor values that are compared: file_path, cursor, raw_record.'
    arguments:
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: bounds
        type: list[dict[string, any]]
        description: The bounds of its partitions, from table_bounds or new_table_ranges.
  - name: landing_files_relation
    docs: {show: false}
    description: "Files as a query with file_number, file_path, file_size (bytes), file_modified_us (microseconds since 1970) and is_readable."
    arguments:
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: landing_place
    docs: {show: false}
    description: Interprets the path of a landing place for Spark, as {is_glob, folder, glob, is_sink, path}.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
  - name: landing_listing
    docs: {show: false}
    description: "A query of all files in a landing place, each with a state that says whether it is to be read."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: place
        type: dict[string, any]
        description: The result of landing_place.
  - name: listing_rows
    docs: {show: false}
    description: The rows of a query over landing_listing, or none if the place has been emptied. Stops the run if it cannot be listed.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: place
        type: dict[string, any]
        description: The result of landing_place.
      - name: query
        type: string
        description: "The query."
  - name: decoded_path
    docs: {show: false}
    description: "SQL that undoes the percent encoding of a path."
    arguments:
      - name: path
        type: string
        description: SQL for the path.
  - name: _qualified_folder
    docs: {show: false}
    description: Resolves a path without wildcards to {scheme, path, pattern}.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: path
        type: string
        description: "The path, absolute or relative."
  - name: _glob_pattern
    docs: {show: false}
    description: "A Hadoop glob as a regular expression in which wildcards match no hidden name."
    arguments:
      - name: glob
        type: string
        description: "The path from the first folder or file name that has a wildcard."
  - name: _partition_fields
    docs: {show: false}
    description: "SQL over a row of landing_listing that gives the partition folders of a Parquet file as JSON."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: place
        type: dict[string, any]
        description: The result of landing_place.
  - name: _with_partition_fields
    docs: {show: false}
    description: "A query of Parquet records, with a text field for each partition folder of their file."
    arguments:
      - name: records
        type: string
        description: "A query of the records as the files hold them."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: _storage_fault
    docs: {show: false}
    description: 'The storage problem that may explain an unreadable file: unavailable, too_large, or none.'
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: file
        type: dict[string, any]
        description: "A file, as new_landing_files returns it."
  - name: _warn_of_unread_files
    docs: {show: false}
    description: "Warns once of the files that are not read for one reason."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: reason
        type: string
        description: "A state of landing_listing, a result of _storage_fault, or changed."
      - name: paths
        type: list[string]
        description: "The paths of the files."
  - name: landing_reader
    docs: {show: false}
    description: How Spark reads a landing place, as {path, options}. A damaged file is read up to the fault.
    arguments:
      - name: format
        type: string
        description: "A file source of Spark: binaryFile, text, csv, json or parquet."
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: optional[list[dict[string, any]]]
        description: "Files to read; none for all. The path is a glob that may match others too, so filter by _metadata.file_path besides."
  - name: landing_records
    docs: {show: false}
    description: "The records of new files, as a query with file_path, place (which grows along the file), raw_record and record_json (the record as a JSON object, where raw_record is CSV)."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
      - name: with_values
        type: bool
        description: Whether to fill the column record_values of Parquet records.
  - name: landing_relation
    docs: {show: false}
    description: "A landing place as a relation, as SQL."
    arguments:
      - name: format
        type: string
        description: "A file source of Spark: binaryFile, text, csv, json or parquet."
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: optional[list[dict[string, any]]]
        description: "Files to read, as landing_reader takes them; none for all."
  - name: landing_table
    docs: {show: false}
    description: Creates a table over a Parquet file with overridden column types, and returns its name.
    arguments:
      - name: file
        type: dict[string, any]
        description: "A file, as new_landing_files returns it."
      - name: columns
        type: dict[string, string]
        description: "All its columns and their types."
  - name: landing_view
    docs: {show: false}
    description: >
      Creates a temporary view over files, so that Spark infers their columns once. Returns {name, columns}, or none if Spark cannot infer
      them.
    arguments:
      - name: format
        type: string
        description: "A file source of Spark: binaryFile, text, csv, json or parquet."
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: ledger_input
    docs: {show: false}
    description: SQL for an outcome or action in the ledger's form (row input of row_fields). An ordered subscription becomes its ruleset.
    arguments:
      - name: record
        type: string
        description: SQL for the outcome or action as it was ingested.
  - name: look_back
    docs: {show: false}
    description: >
      Finds rows of an existing table that are at or below the previous run's position but in no batch, and warns of those too far below it.
      Returns the batch fields {looks_back, lowest, highest, again_from, since, has_finds, found}.
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, as far as it is known."
      - name: seen_version
        type: integer
        description: The last commit of a Delta table that earlier runs have checked. None by default, and for other tables.
  - name: lookback
    docs: {show: false}
    description: "resequencer__arrivals_lookback in ingest positions: whole numbers, microseconds or days."
  - name: lookback_window
    docs: {show: false}
    description: >
      The positions from which a run checks for late rows, and the first batch that can contain them: {lowest, again_from, since}.
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: batch
        type: dict[string, any]
        description: "The batch, as far as it is known."
      - name: added
        type: integer
        description: "The lowest position that commits since the run before have added to a Delta table (lowest_added), or none."
  - name: lowest_added
    docs: {show: false}
    description: >
      The lowest position that later commits have added to a Delta table of arrivals, as text. None if no rows were added, or if its log has
      no statistics for the cursor.
    arguments:
      - name: version
        type: integer
        description: Only commits after this one are checked.
  - name: looked_at
    docs: {show: false}
    description: A condition on an existing table's cursor for the positions that look_back checks.
    arguments:
      - name: batch
        type: dict[string, any]
        description: The batch, including the result of look_back.
      - name: cursor
        type: string
        description: "Name of the cursor."
  - name: merge_fields
    docs: {show: false}
    description: "Two sets of fields as one, as {name: type}. A known field keeps its type (kept_type)."
    arguments:
      - name: known
        type: dict[string, string]
        description: "Fields known so far and their Spark types."
      - name: seen
        type: dict[string, string]
        description: "Fields of new files and their Spark types."
      - name: has_objects
        type: bool
        description: Whether an object or list takes precedence over other types. The default is false.
  - name: merge_types
    docs: {show: false}
    description: The narrowest Spark type that holds values of two types. If only text holds both, it is string.
    arguments:
      - name: first
        type: string
        description: "A type as Spark writes it."
      - name: second
        type: string
        description: "Another type."
  - name: new_ingest
    docs: {show: false}
    description: >
      This run's ingest, as {number, files, fields, has_table}. It is looked up once, and checks resequencer__columns against the landed
      fields.
  - name: new_input_records
    docs: {show: false}
    description: A query of the new records of one source of outcomes or actions.
    arguments:
      - name: source
        type: dict[string, any]
        description: "One of new_inputs().sources."
      - name: known
        type: optional[relation]
        description: The table of inputs, or none if it does not exist yet.
  - name: new_inputs
    docs: {show: false}
    description: This run's ingest of outcomes and actions, as {number, has_table, sources}.
  - name: new_landing_files
    docs: {show: false}
    description: "The files of a landing place that the manifest does not hold yet, in order of path, as a list of {path, size, modified_us, glob, has_colon, partitions, place}. Warns of visible files that are not read, and of files that have changed since they were read."
    arguments:
      - name: manifest
        type: optional[relation]
        description: "The table with the manifest; none on the first run."
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: modified_us
        type: string
        description: SQL over a manifest row for the file's modification time, in microseconds since 1970; null if it is not known.
  - name: new_table_ranges
    docs: {show: false}
    description: "The partitions of a table that have new rows, in the form of new_landing_files, with their bounds (table_bounds)."
    arguments:
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: ingest
        type: integer
        description: "Number of this ingest."
  - name: newest_arrival
    docs: {show: false}
    description: 'The arrivals beyond a position, as {intake: the highest position or none, count: the number of messages}.'
    arguments:
      - name: arrivals
        type: optional[relation]
        description: "The table of arrivals. None if an existing table is read."
      - name: after
        type: optional[integer]
        description: "The position. None: from the beginning."
  - name: newest_clock
    docs: {show: false}
    description: "The clock of a run with resequencer__as_of newest, in microseconds since 1970."
    arguments:
      - name: previous
        type: dict[string, any]
        description: The last run's clock_us, number and arrivals_to, from previous_batch. Empty before the first run.
  - name: newest_input
    docs: {show: false}
    description: 'The outcomes and actions beyond a position, as {intake: the highest position or none, count: their number}.'
    arguments:
      - name: inputs
        type: optional[relation]
        description: The table of inputs, or none if it does not exist yet.
      - name: after
        type: optional[integer]
        description: "The position. None: from the beginning."
  - name: no_records
    docs: {show: false}
    description: "A query without rows that has the columns of landing_records."
  - name: overlooked_rows
    docs: {show: false}
    description: >
      A query of the rows that look_back has found in an existing table: intake, place (null if only their number is known), known_count,
      new_count, is_missed.
    arguments:
      - name: batch
        type: dict[string, any]
        description: The batch, including the result of look_back.
      - name: records
        type: string
        description: A relation with intake_cursor, intake and place for each row.
  - name: overlooked_table_rows
    docs: {show: false}
    description: >
      A query of the table rows that are at or below their partition's highest cursor but not in arrivals: file_path, cursor, raw_record,
      kind, new_count.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: bounds
        type: list[dict[string, any]]
        description: The bounds of its partitions, from table_bounds or new_table_ranges.
  - name: overlooked_positions
    docs: {show: false}
    description: >
      A query of the positions at which an existing table has more rows than were ingested: intake, new_count. It reads only the cursor.
    arguments:
      - name: batch
        type: dict[string, any]
        description: The batch, including the result of look_back.
  - name: columnar_records
    docs: {show: false}
    description: A query of the rows of Parquet files as records. A damaged file is read up to the fault.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
      - name: with_values
        type: bool
        description: Whether to fill the column record_values of Parquet records.
  - name: record_values
    docs: {show: false}
    description: SQL for the columns of large Parquet files that the decoder reads, or none.
    arguments:
      - name: relation
        type: string
        description: The files as a relation.
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: place_in_file
    docs: {show: false}
    description: SQL for a number that grows along a text file.
  - name: query_or_none
    docs: {show: false}
    description: The rows of a query, or none if it fails. dbt cannot catch the error of a statement, but a SQL script can.
    arguments:
      - name: query
        type: string
        description: "The query."
  - name: reads_every_value
    docs: {show: false}
    description: "Whether Spark reads every value of Parquet files."
    arguments:
      - name: relation
        type: string
        description: SQL for the files as a relation.
      - name: columns
        type: dict[string, string]
        description: "Its columns and their types."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: record_estimate
    docs: {show: false}
    description: An estimate of the number of records in files, at 200 bytes each. For partitions of a table it is the exact count.
    arguments:
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: recorded_finds
    docs: {show: false}
    description: "The rows of an existing table that earlier batches have found late, as a query: intake, fingerprint, number of the batch."
    arguments:
      - name: batch
        type: dict[string, any]
        description: The batch, including the result of look_back.
  - name: table_bounds
    docs: {show: false}
    description: >
      The bounds of a table's partitions from the manifest, with the cursor from which each is checked again: [{path, known, again_from,
      lowest, intakes}].
    arguments:
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
  - name: table_bounds_relation
    docs: {show: false}
    description: "The bounds of a table's partitions as a relation: file_path, known, again_from, lowest, newest."
    arguments:
      - name: bounds
        type: list[dict[string, any]]
        description: The bounds of its partitions, from table_bounds or new_table_ranges.
  - name: table_partition
    docs: {show: false}
    description: "SQL for a table row's partition as text: its value, or a=1/b=2. A null gets a text that no value can have."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
  - name: table_partition_is
    docs: {show: false}
    description: "Whether a row of a table lies in a partition, as a condition by which Spark can skip files."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: fields
        type: dict[string, string]
        description: "The table's columns, as table_fields returns them."
      - name: path
        type: string
        description: "The partition, as table_partition writes it."
  - name: table_records
    docs: {show: false}
    description: "The new rows of a table's partitions, as a query with the columns of landing_records, and cursor and kind."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: ranges
        type: list[dict[string, any]]
        description: "Partitions with new rows, as new_table_ranges returns them."
  - name: table_rows
    docs: {show: false}
    description: "The rows of a table that may be new, as a query: file_path, cursor, record (a struct of their columns)."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: bounds
        type: list[dict[string, any]]
        description: The bounds of its partitions, from table_bounds or new_table_ranges.
      - name: with_others
        type: bool
        description: "Also those of partitions that are not known yet."
  - name: table_stretch
    docs: {show: false}
    description: A condition for the table rows that may be new, in a form that lets Spark skip files.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: fields
        type: dict[string, string]
        description: "The table's columns, as table_fields returns them."
      - name: bounds
        type: list[dict[string, any]]
        description: The bounds of its partitions, from table_bounds or new_table_ranges.
      - name: with_others
        type: bool
        description: "Also those of partitions that are not known yet."
  - name: text_lines
    docs: {show: false}
    description: >
      A query of the lines of new files: file_path, place (which grows along the file) and value. A damaged file is read up to the fault.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: times_out_of_range
    docs: {show: false}
    description: >
      How to read a Parquet file whose times are outside Spark's range, as {table, fields}. None if the file has a different problem.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: file
        type: dict[string, any]
        description: "A file, as new_landing_files returns it."
  - name: _times_as_numbers
    docs: {show: false}
    description: "How to read a value of a Parquet file with some of its times as milliseconds, as {times, type, value}."
    arguments:
      - name: value
        type: string
        description: SQL for the value.
      - name: type
        type: dict[string, any]
        description: "Its type, as described_columns has it."
      - name: numbers
        type: list[string]
        description: The subset of `times` that is read as numbers.
  - name: committed_ingest
    docs: {show: false}
    description: >
      The number of the newest ingest after the commit of resequencer__arrivals. The invocation uses that ingest's fields from then on.
  - name: unreadable_files
    docs: {show: false}
    description: Finds the files that Spark cannot read to their end by trying subsets, after reading them all at once has failed.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: table_version
    docs: {show: false}
    description: The number of the newest commit of a Delta table. None for any other table or view.
    arguments:
      - name: relation
        type: string
        description: "The table or view."
  - name: log_missed
    docs: {show: false}
    description: "Warns of rows of an existing table that have no verdict."
    arguments:
      - name: count
        type: string
        description: "How many there are."
      - name: relation
        type: string
        description: "Name of the table."
      - name: cursor
        type: string
        description: "Name of its cursor."
      - name: first
        type: string
        description: "The lowest cursor of such a row, as it is shown."
      - name: last
        type: string
        description: "The highest."
      - name: is_unclear
        type: bool
        description: Whether the cause is that new rows cannot be identified, instead of that they came too late.
  - name: position_below
    docs: {show: false}
    description: The cursor position at a given distance below another. It is never below the minimum of the cursor's type.
    arguments:
      - name: position
        type: integer
        description: The position to start from.
      - name: by
        type: integer
        description: The distance in positions.
  - name: warn_of_missed_rows
    docs: {show: false}
    description: Warns of table rows that appeared too far below the highest cursor of their partition.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: ranges
        type: list[dict[string, any]]
        description: "Partitions with new rows, as new_table_ranges returns them."
  - name: warn_of_rows_without_cursor
    docs: {show: false}
    description: Warns in every run of rows of an existing table that have no cursor value.
    arguments:
      - name: relation
        type: string
        description: "Name of the table."
      - name: cursor
        type: string
        description: "Name of its cursor."
      - name: fields
        type: dict[string, string]
        description: Its columns and their Spark types. If none, only null counts as missing.
  - name: with_readability
    docs: {show: false}
    description: >
      The files to ingest now, each with its number and is_readable (Spark can read it to its end). Files that the storage does not deliver
      are left out. It warns of both problems.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: _type_of_variant
    docs: {show: false}
    description: "The type that Spark's JSON reader needs for a type that schema_of_variant returns."
    arguments:
      - name: schema
        type: string
        description: "The type, such as OBJECT<a: DECIMAL(2,1)>."
  - name: with_large_numbers_whole
    docs: {show: false}
    description: "The fields, with bigint in place of double where new records have more whole numbers that a double would round than fractions."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "The new files."
      - name: fields
        type: dict[string, string]
        description: "All fields and their Spark types."
      - name: known
        type: dict[string, string]
        description: The fields that earlier runs have seen.
  - name: intakes_of
    docs: {show: false}
    description: >
      SQL for the run that first ingested each row: {clock, clock_before, join, decided_to}. In a rebuild the join also gives
      intakes.number.
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, as current_batch gives it."
      - name: rows_
        type: string
        description: Name of the relation to join by its intake (for arrivals, or by found_by).
      - name: taken
        type: string
        description: "arrivals or inputs."
  - name: run_clock
    docs: {show: false}
    description: "The clock of this run in microseconds since 1970: resequencer__as_of, never earlier than that of the last run."
    arguments:
      - name: previous
        type: optional[dict[string, any]]
        description: The result of previous_batch. None or empty before the first run.
  - name: _file_contents
    docs: {show: false}
    description: "A query of file_path and content of remote files, which Python cannot open itself."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: The files, as new_landing_files returns them, plus the fields from with_plans.
      - name: skips_faulty
        type: bool
        description: "Leave out a file that cannot be fetched."
  - name: _with_stored_count
    docs: {show: false}
    description: "A file's state, with the number of records that are really stored."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: manifest
        type: optional[relation]
        description: "The table of the files that were read."
      - name: file
        type: dict[string, any]
        description: "One file of new_landing_files."
      - name: state
        type: optional[dict[string, any]]
        description: "The file's read_state."
  - name: csv_groups
    docs: {show: false}
    description: Groups CSV files that SQL can read in the same way.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: The files, as new_landing_files returns them, plus the fields from with_plans.
  - name: csv_lines
    docs: {show: false}
    description: "The lines of CSV files that are neither empty rows nor comments, as text_lines has them."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: The files, as new_landing_files returns them, plus the fields from with_plans.
  - name: csv_names
    docs: {show: false}
    description: "The names of a CSV file's columns."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: first_line
        type: string
        description: "The file's first line."
      - name: escape
        type: optional[string]
        description: The character that escapes a quote within quotes.
  - name: csv_patterns
    docs: {show: false}
    description: Regular expressions for a CSV line in which `escape` escapes a quote within quotes.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: escape
        type: optional[string]
        description: The character that escapes a quote within quotes.
  - name: csv_types
    docs: {show: false}
    description: "The types of those named columns that CSV files have."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: The files, as new_landing_files returns them, plus the fields from with_plans.
      - name: names
        type: list[string]
        description: "The names of the wanted columns."
  - name: ingest_clock
    docs: {show: false}
    description: "The time of this run's ingest in microseconds since 1970: resequencer__as_of if that is a time, else now."
  - name: mark_untimed_files
    docs: {show: false}
    description: "Sets is_untimed on the files in which no record has arrived_at, unless that column is mapped."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: The files, as new_landing_files returns them, plus the fields from with_plans.
  - name: reader_settings
    docs: {show: false}
    description: "The settings of the Python readers (python/resequencer/reading/model.py)."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
  - name: split_records
    docs: {show: false}
    description: "A query like landing_records, with each record split by resequencer__landing.records."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: records
        type: string
        description: "A query like landing_records."
  - name: with_plans
    docs: {show: false}
    description: The files to ingest now, each with its reader.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: The files, as new_landing_files returns them, plus the fields from with_plans.
      - name: manifest
        type: optional[relation]
        description: "The table of the files that were read."
      - name: clock_us
        type: int
        description: "The time of the ingest, in microseconds since 1970."
