version: 2

macros:
  - name: among_intakes
    docs: {show: false}
    description: "Where arrivals have the rows that a table's partitions are compared with, as a condition on intake."
    arguments:
      - name: bounds
        type: list[dict[string, any]]
        description: "What is known of its partitions, as table_bounds or new_table_ranges return it."
  - name: arrivals_by
    docs: {show: false}
    description: "What ingest positions are: landing, the kind of the cursor, or the cursor with the columns of its partitions. Positions of one kind say nothing about those of another."
  - name: batches_by
    docs: {show: false}
    description: "What a batch of the ledger takes in, as a text: arrivals by their positions (arrivals_by), or with subscriptions what the MessageBox makes of these."
  - name: check_lookback
    docs: {show: false}
    description: "Stops the run where resequencer__arrivals_lookback is a duration and the cursor counts by whole numbers, or the other way round."
  - name: log_ingest
    docs: {show: false}
    description: "After the commit of resequencer__arrivals, says how many records that has taken in, if the run is a long one (post-hook)."
  - name: check_records
    docs: {show: false}
    description: "Stops the run where resequencer__landing.records is no array of texts over value."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
  - name: cursor_text
    docs: {show: false}
    description: "An ingest position of an existing table as its cursor shows it, as SQL."
    arguments:
      - name: position
        type: string
        description: "SQL of the position."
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
    description: "What resequencer__arrivals_cursor counts by: whole numbers, dates or timestamps; none without one."
  - name: fields_by_name
    docs: {show: false}
    description: "The wanted names with the types of the fields that they find, as {name: type}: the field that is spelled so, else those that differ in case."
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
    description: "Between which positions messages lie of which some were found late, as SQL over their intake_cursor."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, with what look_back gives."
  - name: has_inputs
    docs: {show: false}
    description: "Whether deliveries or actions come in beside the messages."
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
        description: "Whether a field of Parquet files that is an object or list in some of them is one; by default it is text."
  - name: columns_read_to_end
    docs: {show: false}
    description: "The columns of files that Spark reads all to their end, as {name: type}, of Parquet; none where it does not."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: commonest_types
    description: "The fields of records in the types that most of them have, as {name: type}; objects and lists before all else."
    arguments:
      - name: records
        type: string
        description: "A query of the records as texts (value)."
      - name: names
        type: list[string]
        description: "Names of the fields."
  - name: deepest_type
    docs: {show: false}
    description: "How many objects and lists within one another a type has that was inferred."
  - name: described_fields
    docs: {show: false}
    description: "The fields of JSON or Parquet files as Spark tells them, as {name: type}; none where it cannot."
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
    description: "SQL of a field of a record of records_as_variants; null where it nests deeper than deepest_type."
    arguments:
      - name: name
        type: string
        description: "Name of the field."
  - name: inferred_fields
    docs: {show: false}
    description: "The fields that are known, and those that records show besides, as {name: type}, in types that expressions accept if any can be found."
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
    description: "A query of the records of JSON files or Kafka, as value, a JSON text each."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: records_as_variants
    docs: {show: false}
    description: "A subquery of records with each that is JSON as a variant (record), and how many brackets its text opens (bracket_count)."
    arguments:
      - name: records
        type: string
        description: "A query of the records as texts (value)."
  - name: wanted_names
    docs: {show: false}
    description: "The names of fields that resequencer__columns speaks of, in a list."
  - name: infer_fields_by_record
    docs: {show: false}
    description: "As infer_fields, but record by record, from those that are JSON and have no field twice. Slower, and without Spark's JSON options."
    arguments:
      - name: records
        type: string
        description: "A query of the records as texts (value)."
      - name: names
        type: list[string]
        description: "Names of the fields."
  - name: ingest_of_arrival
    docs: {show: false}
    description: "The number of the ingest that took a message in, as SQL."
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
    description: "What is wrong with a delivery or an action in itself, as SQL: struct(reason, detail), or null."
  - name: input_mark
    docs: {show: false}
    description: "A text that is another one once something has landed in an input; found without reading a record."
    arguments:
      - name: input
        type: dict[string, any]
        description: "A place where files land, as _landing_setting returns it, or {relation}."
      - name: cursor
        type: optional[string]
        description: "The ever-growing column of the relation, if it has one."
  - name: input_row
    docs: {show: false}
    description: "Which row (row_fields) a delivery or an action is taken in as (resequencer__inputs, column record): with subscriptions it may say more."
  - name: is_for_ledger
    docs: {show: false}
    description: "Whether a delivery or an action is the ledger's, as SQL. Without subscriptions every one is; with them only what names a ruleset or an ordered subscription, or an action that only rulesets know."
    arguments:
      - name: rows_
        type: string
        description: "Alias of the deliveries and actions: columns kind and record (row input)."
  - name: is_missed_still
    docs: {show: false}
    description: "Whether a row of arrivals is a table's row that was missed, and that no --full-refresh has looked at since, as SQL."
    arguments:
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: rows_
        type: string
        description: "Name by which SQL knows the rows."
  - name: is_taken_in
    docs: {show: false}
    description: "Whether a batch takes in a message, as SQL over its ingest position."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, as current_batch gives it."
  - name: kept_type
    docs: {show: false}
    description: "The type of a field that was seen before: that of then, with the fields that its objects have got since."
    arguments:
      - name: known
        type: string
        description: "Type of then."
      - name: seen
        type: string
        description: "Type that new records show."
      - name: has_objects
        type: bool
        description: "Whether an object or list wins over what is neither; by default not."
  - name: known_fields
    docs: {show: false}
    description: "The fields by which records are decoded, as {name: type}: of landed records those found so far, of an existing relation its columns."
    arguments:
      - name: arrivals
        type: optional[relation]
        description: "The table of landed records; none where an existing relation is read."
  - name: known_rows
    docs: {show: false}
    description: "Which rows of the ledger stand for a row of an existing table, at the positions at which look_back looks, as SQL."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, with what look_back gives."
  - name: known_table_rows
    docs: {show: false}
    description: "The rows of a table that arrivals have, at the cursors at which they are compared, as a query: file_path, cursor, raw_record."
    arguments:
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: bounds
        type: list[dict[string, any]]
        description: "What is known of its partitions, as table_bounds or new_table_ranges return it."
  - name: landing_files_relation
    docs: {show: false}
    description: "Files as a query with file_number, file_path, file_size (bytes), file_modified_us (microseconds since 1970) and is_readable."
    arguments:
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: landing_place
    docs: {show: false}
    description: "What the path of a landing place means to Spark, as {is_glob, folder, glob, is_sink, path}."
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
        description: "What landing_place returns for it."
  - name: listing_rows
    docs: {show: false}
    description: "The rows of a query over landing_listing, or none where the place has been emptied. Stops the run where it cannot be listed."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: place
        type: dict[string, any]
        description: "What landing_place returns for it."
      - name: query
        type: string
        description: "The query."
  - name: decoded_path
    docs: {show: false}
    description: "SQL that undoes the percent encoding of a path."
    arguments:
      - name: path
        type: string
        description: "SQL of the path."
  - name: _qualified_folder
    docs: {show: false}
    description: "Where a path without wildcards leads, as {scheme, path, pattern}."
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
        description: "What landing_place returns for it."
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
    description: "Why the storage may be to blame for a file that could not be read: unavailable, too_large, or none."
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
    description: "How Spark reads a landing place, as {path, options}. Where a file cannot be read to its end, what comes before the fault is read."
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
    description: "Makes a table over a Parquet file, with types that are not the file's own, and returns its name."
    arguments:
      - name: file
        type: dict[string, any]
        description: "A file, as new_landing_files returns it."
      - name: columns
        type: dict[string, string]
        description: "All its columns and their types."
  - name: landing_view
    docs: {show: false}
    description: "Creates a temporary view over files, so that Spark finds out their columns once. Returns {name, columns}, or none where Spark cannot say which columns they have."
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
    description: "A delivery or an action as the ledger takes it, as SQL (row input of row_fields): one of an ordered subscription as one of its ruleset."
    arguments:
      - name: record
        type: string
        description: "SQL of the delivery or action, as it was taken in."
  - name: look_back
    docs: {show: false}
    description: "Looks for rows of an existing table at or below the position of the run before that no batch has taken in, and warns of those too far below it. Returns what the batch has of it: {looks_back, lowest, highest, again_from, since, has_finds, found}."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, as far as it is known."
      - name: seen_version
        type: integer
        description: "The commit of a Delta table up to which runs before have looked. None by default, and of other tables."
  - name: lookback
    docs: {show: false}
    description: "resequencer__arrivals_lookback in ingest positions: whole numbers, microseconds or days."
  - name: lookback_window
    docs: {show: false}
    description: "From which positions on a run looks for rows again, and from which batch on they can have been taken in: {lowest, again_from, since}."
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
    description: "The lowest position among the rows that later commits have added to a Delta table of arrivals, as a text; none where none were added, or its log has no statistics of the cursor."
    arguments:
      - name: version
        type: integer
        description: "The commit after which it looks."
  - name: looked_at
    docs: {show: false}
    description: "At which positions look_back looks at rows of an existing table, as a condition on its cursor."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, with what look_back gives."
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
        description: "Whether an object or list wins over what is neither; by default not."
  - name: merge_types
    docs: {show: false}
    description: "The narrowest Spark type that holds values of two types. Where only text holds both, it is string."
    arguments:
      - name: first
        type: string
        description: "A type as Spark writes it."
      - name: second
        type: string
        description: "Another type."
  - name: new_ingest
    docs: {show: false}
    description: "What this run ingests, looked up once, as {number, files, fields, has_table}. Checks resequencer__columns against the fields of what has landed."
  - name: new_input_records
    docs: {show: false}
    description: "What is new of one source of deliveries or actions, as a query."
    arguments:
      - name: source
        type: dict[string, any]
        description: "One of new_inputs().sources."
      - name: known
        type: optional[relation]
        description: "The table of inputs. None: there is none yet."
  - name: new_inputs
    docs: {show: false}
    description: "What this run takes in of deliveries and actions: {number, has_table, sources}."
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
        description: "SQL over a manifest row for the file's modification time, in microseconds since 1970; null where it is not known."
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
    description: "What has arrived beyond a position: {intake: the highest position, or none; count: of messages}."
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
        description: "Of the last run clock_us, number and arrivals_to, as previous_batch gives them. Empty: there was none."
  - name: newest_input
    docs: {show: false}
    description: "What has been reported beyond a position: {intake: the highest position, or none; count: of deliveries and actions}."
    arguments:
      - name: inputs
        type: optional[relation]
        description: "The table of inputs. None: there is none yet."
      - name: after
        type: optional[integer]
        description: "The position. None: from the beginning."
  - name: no_records
    docs: {show: false}
    description: "A query without rows that has the columns of landing_records."
  - name: overlooked_rows
    docs: {show: false}
    description: "The rows of an existing table that look_back has found, as a query: intake, place (null where it is only known how many there are), known_count, new_count, is_missed."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, with what look_back gives."
      - name: records
        type: string
        description: "What has intake_cursor, intake and place of each row."
  - name: overlooked_table_rows
    docs: {show: false}
    description: "The rows of a table at or below the highest cursor of their partition that arrivals do not have, as a query: file_path, cursor, raw_record, kind, new_count."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: arrivals
        type: relation
        description: "The table of arrivals."
      - name: bounds
        type: list[dict[string, any]]
        description: "What is known of its partitions, as table_bounds or new_table_ranges return it."
  - name: overlooked_positions
    docs: {show: false}
    description: "The positions at which an existing table has more rows than have been taken in, as a query: intake, new_count. It reads only the cursor."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, with what look_back gives."
  - name: columnar_records
    docs: {show: false}
    description: "The rows of Parquet files as records, as a query. Of a file that cannot be read to its end, the rows before the fault."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: place_in_file
    docs: {show: false}
    description: "SQL of a number that grows along a text file."
  - name: query_or_none
    docs: {show: false}
    description: "The rows of a query, or none where it fails. dbt cannot catch the error of a statement, a SQL script can."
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
        description: "SQL of the files as a relation."
      - name: columns
        type: dict[string, string]
        description: "Its columns and their types."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: record_estimate
    docs: {show: false}
    description: "About how many records there are in files, by their size: one for 200 bytes. Of partitions of a table it is known."
    arguments:
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: recorded_finds
    docs: {show: false}
    description: "The rows of an existing table that former batches have found late, as a query: intake, fingerprint, number of the batch."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, with what look_back gives."
  - name: table_bounds
    docs: {show: false}
    description: "What the manifest knows of a table's partitions, and from which cursor on they are looked at again: [{path, known, again_from, lowest, intakes}]."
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
        description: "What is known of its partitions, as table_bounds or new_table_ranges return it."
  - name: table_partition
    docs: {show: false}
    description: "The partition of a table's row as a text, as SQL: its value, or a=1/b=2; of a null what no value can be."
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
        description: "What is known of its partitions, as table_bounds or new_table_ranges return it."
      - name: with_others
        type: bool
        description: "Also those of partitions that are not known yet."
  - name: table_stretch
    docs: {show: false}
    description: "Which rows of a table may be new, as a condition by which Spark can skip files."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
      - name: fields
        type: dict[string, string]
        description: "The table's columns, as table_fields returns them."
      - name: bounds
        type: list[dict[string, any]]
        description: "What is known of its partitions, as table_bounds or new_table_ranges return it."
      - name: with_others
        type: bool
        description: "Also those of partitions that are not known yet."
  - name: text_lines
    docs: {show: false}
    description: "The lines of new files, as a query with file_path, place (which grows along the file) and value. Of a file that cannot be read to its end, the lines before the fault."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: times_out_of_range
    docs: {show: false}
    description: "What to read a Parquet file by whose times Spark has no room for, as {table, fields}; none where something else is wrong with it."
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
        description: "SQL of the value."
      - name: type
        type: dict[string, any]
        description: "Its type, as described_columns has it."
      - name: numbers
        type: list[string]
        description: "Those of its `times` that are read as numbers."
  - name: committed_ingest
    docs: {show: false}
    description: "After the commit of resequencer__arrivals: the number of the newest ingest, whose fields the invocation knows from then on."
  - name: unreadable_files
    docs: {show: false}
    description: "Those of the files that Spark cannot read to their end, although they cannot be read all at once: parts of them are tried."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "Files, as new_landing_files returns them."
  - name: table_version
    docs: {show: false}
    description: "The number of the newest commit of a Delta table; none of any other table or view."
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
        description: "Not that they are too late: there is no telling which rows are new."
  - name: position_below
    docs: {show: false}
    description: "The position of an existing table's cursor that lies so far below another one; none is lower than its type has."
    arguments:
      - name: position
        type: integer
        description: "The other one."
      - name: by
        type: integer
        description: "How far, in positions."
  - name: warn_of_missed_rows
    docs: {show: false}
    description: "Warns of rows of a table that have turned up too far below the highest cursor of their partition."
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
    description: "Warns, in every run, of rows of an existing table that have no value in the column by which new rows are found."
    arguments:
      - name: relation
        type: string
        description: "Name of the table."
      - name: cursor
        type: string
        description: "Name of its cursor."
      - name: fields
        type: dict[string, string]
        description: "Its columns and their Spark types; none: a null alone is no value."
  - name: with_readability
    docs: {show: false}
    description: "The files to take in now, each with its number and is_readable: whether Spark reads it to its end. Leaves out files that the storage does not hand out. Warns of both kinds."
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
        description: "Those that former runs have seen."
  - name: intakes_of
    docs: {show: false}
    description: "By which run each row was taken in first: {clock, clock_before, join, decided_to}, each as SQL. In a rebuild the join also gives intakes.number."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, as current_batch gives it."
      - name: rows_
        type: string
        description: "Name of the relation whose rows it is about, by their intake (arrivals: or found_by)."
      - name: taken
        type: string
        description: "arrivals or inputs."
  - name: run_clock
    docs: {show: false}
    description: "The clock of this run in microseconds since 1970: resequencer__as_of, never earlier than that of the last run."
    arguments:
      - name: previous
        type: optional[dict[string, any]]
        description: "What previous_batch gives. None or empty: there was no run before."
  - name: _file_contents
    docs: {show: false}
    description: "A query of file_path and content of remote files, which Python cannot open itself."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "The files, as new_landing_files returns them, with what with_plans adds."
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
    description: "CSV files that SQL reads alike."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "The files, as new_landing_files returns them, with what with_plans adds."
  - name: csv_lines
    docs: {show: false}
    description: "The lines of CSV files that are neither empty rows nor comments, as text_lines has them."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "The files, as new_landing_files returns them, with what with_plans adds."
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
        description: "The character that stands before a quote within quotes."
  - name: csv_patterns
    docs: {show: false}
    description: "Regular expressions for a line of CSV in which `escape` stands before a quote within quotes."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: escape
        type: optional[string]
        description: "The character that stands before a quote within quotes."
  - name: csv_types
    docs: {show: false}
    description: "The types of those named columns that CSV files have."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "The files, as new_landing_files returns them, with what with_plans adds."
      - name: names
        type: list[string]
        description: "The names of the wanted columns."
  - name: ingest_clock
    docs: {show: false}
    description: "When this run takes its records in, in microseconds since 1970: resequencer__as_of if that is a time, else now."
  - name: mark_untimed_files
    docs: {show: false}
    description: "Sets is_untimed on the files in which no record has arrived_at, unless that column is mapped."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "The files, as new_landing_files returns them, with what with_plans adds."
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
    description: "The files to take in now, each with who reads it."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: files
        type: list[dict[string, any]]
        description: "The files, as new_landing_files returns them, with what with_plans adds."
      - name: manifest
        type: optional[relation]
        description: "The table of the files that were read."
      - name: clock_us
        type: int
        description: "The time of the ingest, in microseconds since 1970."
