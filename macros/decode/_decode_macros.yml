version: 2

macros:
  - name: _struct_fields
    docs: {show: false}
    description: "The fields of a struct type, as {name: type}."
    arguments:
      - name: type
        type: string
        description: "A struct type as Spark writes it, such as struct<a:bigint,b:string>."
  - name: _table_fields
    docs: {show: false}
    description: Queries the table for the result of table_fields.
    arguments:
      - name: relation
        type: string
        description: "Name of the table or view."
  - name: _struct_type
    docs: {show: false}
    description: "The struct type of fields."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "Quoted names and types."
  - name: as_exact_decimal
    docs: {show: false}
    description: >
      SQL that parses text as decimal(38, 18). An exponent is allowed. The result is null if the text is invalid or would need rounding.
    arguments:
      - name: expression
        type: string
        description: SQL for the text.
  - name: as_integer
    docs: {show: false}
    description: >
      SQL that parses text as a bigint. Forms such as 12.0 and 1.2e1 are allowed. The result is null for fractions, overflows and other
      text.
    arguments:
      - name: expression
        type: string
        description: SQL for the text.
  - name: as_iso_text
    docs: {show: false}
    description: >
      SQL that builds an ISO 8601 time with a zone from parsed parts. For 24:00 and for a leap second, it gives the preceding hour and
      second.
    arguments:
      - name: found
        type: dict[string, string]
        description: SQL for year, month, day, hour, minute, second, fraction and zone. Missing parts are empty.
  - name: as_json
    docs: {show: false}
    description: >
      SQL for a struct as the text of a JSON object. Timestamps are in UTC, to the microsecond, whatever the session's time zone is.
    arguments:
      - name: struct
        type: string
        description: SQL for the struct.
  - name: as_numeral
    docs: {show: false}
    description: >
      SQL that encodes an integer of any length as sortable text. It accepts the forms of as_integer, and is otherwise null. numeral_text
      decodes it.
    arguments:
      - name: expression
        type: string
        description: SQL for the text.
  - name: as_utc_timestamp
    docs: {show: false}
    description: >
      SQL that converts text or another Spark type to a timestamp. A value without a zone is UTC. The result is null if the value is invalid
      or outside the years 1 to 9999.
    arguments:
      - name: expression
        type: string
        description: SQL for the value.
      - name: type
        type: string
        description: "Spark type of the value; by default string."
  - name: bare_path
    docs: {show: false}
    description: The names in an expression that is only a field or a path of fields, as a list. None for any other expression.
    arguments:
      - name: expression
        type: string
        description: "An expression of resequencer__columns."
  - name: addressed_fields
    docs: {show: false}
    description: >
      The fields in types that expressions can address, as {name: type}. Inferred types are cut down to the paths that expressions use, and
      names that differ only in case are merged.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: addressed_type
    docs: {show: false}
    description: A type reduced to the given paths. If names differ only in case, one is kept.
    arguments:
      - name: type
        type: string
        description: "The type, as Spark writes it."
      - name: paths
        type: list[list[string]]
        description: The paths, each a list of names. An empty path keeps everything.
      - name: names
        type: list[string]
        description: "Names as expressions spell them."
  - name: check_columns
    docs: {show: false}
    description: Stops the run if Spark rejects an expression of resequencer__columns, or if its type does not fit its column.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: column_expression
    docs: {show: false}
    description: The SQL expression for a canonical column. None if the column is read from the record's text, or is absent.
    arguments:
      - name: column
        type: string
        description: "Name of the canonical column."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: column_type
    docs: {show: false}
    description: "The type in which a canonical column leaves the decoder: timestamp, map<string,string>, array (a list, as JSON) or string."
    arguments:
      - name: types
        type: dict[string, string]
        description: "The types of column_types."
      - name: column
        type: string
        description: "Name of the canonical column."
  - name: column_types
    docs: {show: false}
    description: "The Spark type of each canonical column, as {column: type}."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: columns_problem
    docs: {show: false}
    description: The first entry of resequencer__columns that Spark rejects, as {column, text}, or none.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
      - name: seen
        type: dict[string, string]
        description: The fields in their observed types, against which paths are checked. The default is fields.
  - name: csv_options
    docs: {show: false}
    description: SQL for the map of options with which Spark's functions parse a CSV line.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting gives it."
      - name: corrupt
        type: string
        description: Name of the field that receives an unreadable line.
      - name: escape
        type: optional[string]
        description: The character that escapes a quote within quotes.
  - name: lacks_cursor
    docs: {show: false}
    description: >
      SQL condition: a row of resequencer__arrivals_relation has no usable cursor value. It is null, or a time outside the years 1 to 9999.
    arguments:
      - name: cursor
        type: string
        description: "Name of the cursor column."
      - name: fields
        type: dict[string, string]
        description: "Columns of the arrivals relation and their Spark types."
  - name: cursor_as_bigint
    docs: {show: false}
    description: >
      SQL for the cursor column of resequencer__arrivals_relation as a bigint that grows with it: a whole number, microseconds since 1970,
      or days since 1970.
    arguments:
      - name: cursor
        type: string
        description: "Name of the cursor column."
      - name: fields
        type: dict[string, string]
        description: "Columns of the arrivals relation and their Spark types."
  - name: cursor_literal
    docs: {show: false}
    description: "An ingest position in the type of the arrivals' cursor column, as SQL, so that Spark can skip files by it."
    arguments:
      - name: position
        type: int
        description: "The position, as cursor_as_bigint counts it."
  - name: decoded_column
    docs: {show: false}
    description: SQL for a canonical column in the decoder, before it is cast.
    arguments:
      - name: column
        type: string
        description: "Name of the canonical column."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
      - name: types
        type: dict[string, string]
        description: >
          Spark types of the sources of the canonical columns. A list is returned as JSON. By default all values are used unchanged.
  - name: described_columns
    docs: {show: false}
    description: "The columns of a view with their types, as `describe … as json` has them."
    arguments:
      - name: view
        type: string
        description: "Name of the view."
  - name: empty_record
    docs: {show: false}
    description: "A relation without rows that has the fields of a raw record. Expressions of resequencer__columns are checked against it."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: exact_map
    docs: {show: false}
    description: SQL that parses a JSON object into a map of texts, keeping numbers exactly as sent. Null if the text is not an object.
    arguments:
      - name: text
        type: string
        description: SQL for the text.
  - name: exact_record
    docs: {show: false}
    description: >
      SQL for a record's fields as an array of texts in the order of text_names. Numbers are kept as sent, after a mark. Null for an invalid
      record.
    arguments:
      - name: text
        type: string
        description: SQL for the record as JSON.
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: exact_row
    docs: {show: false}
    description: SQL that parses a JSON object into a struct, keeping numbers exactly as sent. Null if the text is not an object.
    arguments:
      - name: text
        type: string
        description: SQL for the text.
      - name: fields
        type: dict[string, string]
        description: "The fields of the struct, each a string or a map<string,string>."
  - name: expression_names
    docs: {show: false}
    description: The words in the expressions of resequencer__columns that may name a field, as a list. Bare fields and paths are left out.
    arguments:
      - name: column
        type: string
        description: "Only the expression of this canonical column; by default all."
  - name: field_of
    docs: {show: false}
    description: 'SQL that looks up a field in a map: by exact name, else the only match that ignores case, else null.'
    arguments:
      - name: map
        type: string
        description: SQL for the map<string,string>.
      - name: name
        type: string
        description: SQL for the name.
  - name: field_text
    docs: {show: false}
    description: SQL for the text of a field or path of a record, over the columns record and exact.
    arguments:
      - name: path
        type: list[string]
        description: "Its names."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: guarded_maps
    docs: {show: false}
    description: "An expression in which every map with a null key raises an error before it is built."
    arguments:
      - name: expression
        type: string
        description: "An expression of resequencer__columns."
  - name: has_fraction
    docs: {show: false}
    description: "SQL condition: a JSON text has a number with a fraction or an exponent, which Spark's reader would reformat."
    arguments:
      - name: text
        type: string
        description: SQL for the text.
  - name: has_mark
    docs: {show: false}
    description: 'SQL condition: a JSON text already contains the character that marks numbers.'
    arguments:
      - name: text
        type: string
        description: SQL for the text.
      - name: lower
        type: string
        description: SQL for the text in lower case.
  - name: integer_types
    docs: {show: false}
    description: "The Spark types of whole numbers, as a list."
  - name: json_options
    docs: {show: false}
    description: SQL for the map of options with which Spark's functions parse a record.
  - name: kafka_fields
    docs: {show: false}
    description: 'The fields of a Kafka record, as {name: type}.'
  - name: literal_of_cursor
    docs: {show: false}
    description: Converts a cursor value from a whole number to a literal of the cursor's own type.
    arguments:
      - name: position
        type: int
        description: "The value, as cursor_as_bigint gives it."
      - name: type
        type: string
        description: "The cursor's type."
  - name: marked
    docs: {show: false}
    description: SQL that turns each number in a JSON text into a marked string, so that it is read exactly as sent.
    arguments:
      - name: text
        type: string
        description: SQL for the text.
  - name: name_pattern
    docs: {show: false}
    description: A Python regular expression that matches a Spark SQL name, quoted or not.
  - name: made_null
    docs: {show: false}
    description: >
      SQL for the detail when an expression makes a canonical column null: the expression, its inputs and their types. Null for a bare field
      or path.
    arguments:
      - name: column
        type: string
        description: "Name of the canonical column."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: missed_names
    docs: {show: false}
    description: A list of SQL conditions that are true if Spark may have missed a name in an object because its case differs.
    arguments:
      - name: value
        type: string
        description: SQL for the object or list as Spark has read it.
      - name: type
        type: string
        description: "Its type, as Spark writes it."
      - name: level
        type: integer
        description: The number of enclosing lists. The default is 0.
  - name: needs_exact_reading
    docs: {show: false}
    description: >
      SQL condition: a record has a number that Spark's reader would change, or a name that differs from ours only in case. It reads the
      columns record, _json and _lower.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: number_mark
    docs: {show: false}
    description: The character that marks a number in the result of exact_record.
  - name: numbers_to_mark
    docs: {show: false}
    description: 'SQL condition: a JSON text has a number that Spark would reformat, so its numbers must be marked.'
    arguments:
      - name: text
        type: string
        description: SQL for the text.
  - name: numeral_text
    docs: {show: false}
    description: SQL that decodes the result of as_numeral into a readable number.
    arguments:
      - name: value
        type: string
        description: SQL for the text.
  - name: object_by_names
    description: SQL for a value in its type, each field of an object read by its name and cast.
    arguments:
      - name: text
        type: string
        description: SQL for its JSON text, as marked makes it.
      - name: type
        type: string
        description: "Its type, as Spark writes it."
  - name: parsed_records
    docs: {show: false}
    description: >
      SQL that parses a raw record with Spark. The result is an array of a struct of text fields and an empty struct, or null for an invalid
      record.
    arguments:
      - name: text
        type: string
        description: SQL for the record as JSON.
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: parts_from_text
    docs: {show: false}
    description: SQL that parses a message's parts from JSON into an array of structs of texts. Null if the JSON is not a list of objects.
    arguments:
      - name: text
        type: string
        description: "Column with the text."
  - name: parts_of
    docs: {show: false}
    description: 'The text that each group of a pattern matches, as {name: SQL}.'
    arguments:
      - name: text
        type: string
        description: SQL for the text.
      - name: pattern
        type: string
        description: SQL for the pattern.
      - name: names
        type: list[string]
        description: "Names of its groups, in their order."
  - name: parts_problem
    docs: {show: false}
    description: SQL for the problem with a message's parts, or null.
    arguments:
      - name: text
        type: string
        description: "Column with their JSON."
      - name: parts
        type: string
        description: Column with the result of parts_from_text.
  - name: path_names
    docs: {show: false}
    description: "The names in the text of a path, without their quotes, in a list."
    arguments:
      - name: text
        type: string
        description: "The text."
  - name: paths_within
    docs: {show: false}
    description: The paths that an expression accesses within a field, as lists of names. It is [[]] if the whole field is used.
    arguments:
      - name: expression
        type: string
        description: "An expression of resequencer__columns."
      - name: name
        type: string
        description: "Name of the field."
  - name: quoted_name
    docs: {show: false}
    description: "A name of any characters, quoted for Spark SQL."
    arguments:
      - name: name
        type: string
        description: "The name."
  - name: raised
    docs: {show: false}
    description: >
      SQL for the detail when a canonical column's expression caused a Spark error, or null. It reads _is_readable and _tried_<column>.
    arguments:
      - name: column
        type: string
        description: "Name of the canonical column."
      - name: types
        type: dict[string, string]
        description: "The type in which each canonical column leaves the decoder."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: raised_columns
    docs: {show: false}
    description: SQL for the detail of the first expression that caused a Spark error, or null.
    arguments:
      - name: types
        type: dict[string, string]
        description: "The type in which each canonical column leaves the decoder."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: raised_over
    docs: {show: false}
    description: The words that mark the detail of a record that caused a Spark error.
  - name: raises
    docs: {show: false}
    description: 'SQL condition: an expression causes a Spark error. It is never null.'
    arguments:
      - name: expression
        type: string
        description: SQL for a text.
      - name: or_gives
        type: bool
        description: Whether the condition is also true if the expression gives a non-empty text.
  - name: reads_rows
    docs: {show: false}
    description: "Whether records are rows of a table, whose columns have their types."
  - name: record_fields
    docs: {show: false}
    description: >
      The fields that are read from a raw record, as {name: type}. Fields named like canonical columns are text. The others have the type
      from the landing's schema, or the inferred type.
    arguments:
      - name: inferred
        type: dict[string, string]
        description: "Fields inferred so far and their Spark types."
  - name: row_of_json
    docs: {show: false}
    description: SQL that parses a table row stored as JSON back into a struct of typed columns.
    arguments:
      - name: text
        type: string
        description: SQL for the JSON.
      - name: fields
        type: dict[string, string]
        description: "The table's columns, as table_fields returns them."
  - name: row_options
    docs: {show: false}
    description: SQL for the map of options with which a table row is written as JSON and read back.
  - name: schema_fields
    docs: {show: false}
    description: 'The columns of a schema that is written as Spark writes it (DDL), as {name: type}. Stops the run if Spark cannot read it.'
    arguments:
      - name: schema
        type: string
        description: "The schema."
  - name: settled_fields
    docs: {show: false}
    description: >
      The fields in types that the expressions accept, as {name: type}. A field inferred as text is also tried as bigint, double, timestamp
      and boolean.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: spoken_fields
    docs: {show: false}
    description: The fields that the expressions of resequencer__columns refer to, as a list.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
      - name: column
        type: string
        description: "Only the expression of this canonical column; by default all."
  - name: spoken_record
    docs: {show: false}
    description: >
      SQL for an empty relation with the fields that all expressions of resequencer__columns, or one column's, refer to. For an existing
      table it has the table's columns.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
      - name: column
        type: string
        description: "Only the expression of this canonical column; by default all."
  - name: table_fields
    docs: {show: false}
    description: "The columns of a table as {name: type}, each type as a schema has it."
    arguments:
      - name: relation
        type: string
        description: "Name of the table or view."
  - name: text_names
    docs: {show: false}
    description: >
      The fields that are read from a record's text, as a list: the first names of paths, and the fields that expressions refer to.
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: text_path
    docs: {show: false}
    description: >
      The path by which a canonical column is read from the record's text, as a list of names. None if an expression computes it, or if
      records are not objects.
    arguments:
      - name: column
        type: string
        description: "Name of the canonical column."
  - name: tried
    docs: {show: false}
    description: >
      SQL that evaluates an expression as text, timestamp, map<string,string> or JSON (array), and gives null on a Spark error. It reads the
      column _is_readable.
    arguments:
      - name: expression
        type: string
        description: "An expression of resequencer__columns."
      - name: type
        type: string
        description: "string, timestamp, map<string,string> or array."
  - name: tried_columns
    docs: {show: false}
    description: The canonical columns whose expressions can cause a Spark error, as a list.
  - name: tried_text
    docs: {show: false}
    description: SQL that evaluates an expression as text, and gives null on a Spark error.
    arguments:
      - name: expression
        type: string
        description: SQL for the value.
  - name: type_as_ddl
    docs: {show: false}
    description: "A type as Spark writes it in a schema, its names quoted."
    arguments:
      - name: type
        type: dict[string, any]
        description: "The type as `describe … as json` has it."
      - name: depth
        type: integer
        description: The maximum nesting depth of objects and lists. The default is no limit.
  - name: typed_field
    docs: {show: false}
    description: SQL that converts a field's text to the type that it has in expressions. Null if the text is not of that type.
    arguments:
      - name: text
        type: string
        description: SQL for the text.
      - name: type
        type: string
        description: "The type, as Spark writes it."
  - name: typed_object
    docs: {show: false}
    description: SQL for an object or list in the type that it has in expressions, read from its text.
    arguments:
      - name: text
        type: string
        description: SQL for the text.
      - name: type
        type: string
        description: "The type, as Spark writes it."
  - name: typed_parts
    docs: {show: false}
    description: SQL for the parts of a message with is_body as boolean.
    arguments:
      - name: parts
        type: string
        description: Column with the result of parts_from_text.
  - name: unmarked
    docs: {show: false}
    description: SQL for a text of exact_record without its marks.
    arguments:
      - name: text
        type: string
        description: SQL for the text.
  - name: utc_text
    docs: {show: false}
    description: SQL for a timestamp as text such as 2026-01-31 12:00:00.000000 UTC, whatever the session's time zone is.
    arguments:
      - name: timestamp
        type: string
        description: SQL for the timestamp.
  - name: with_leaves
    docs: {show: false}
    description: A type in which the ends of the given paths are replaced by another type.
    arguments:
      - name: type
        type: string
        description: "The type, as Spark writes it."
      - name: paths
        type: list[list[string]]
        description: "Paths, as paths_within gives them."
      - name: leaf
        type: string
        description: "The type at their ends."
  - name: with_single_names
    docs: {show: false}
    description: SQL for a map without duplicate keys. The last value wins.
    arguments:
      - name: map
        type: string
        description: SQL for the map<string,string>.
  - name: without_comments
    docs: {show: false}
    description: "An expression without its comments."
    arguments:
      - name: expression
        type: string
        description: "SQL."
  - name: raw_records
    docs: {show: false}
    description: 'A relation of the undecoded records: intake_cursor, intake, place, file_path, raw_record.'
    arguments:
      - name: arrivals
        type: optional[relation]
        description: The table resequencer__arrivals. None if an existing table is read in place.
  - name: set_aside_table
    docs: {show: false}
    description: The table that lists the records that were set aside.
  - name: record_hash
    docs: {show: false}
    description: SQL for the hash that identifies a record that is set aside. It covers the record's file (or cursor) and text.
  - name: records_set_aside
    docs: {show: false}
    description: 'The records that are set aside, as {Spark error: [record hash]}.'
  - name: type_at
    docs: {show: false}
    description: The type at the end of a path into a type. It is an empty text if the path does not exist.
    arguments:
      - name: type
        type: string
        description: "A type of Spark."
      - name: path
        type: list[string]
        description: "Names of fields, each within the one before."
  - name: lower_options
    docs: {show: false}
    description: "The options of a landing place as Spark takes them: texts, by their names in lower case."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
  - name: stored_times
    docs: {show: false}
    description: "The times that are stored with each record."
  - name: when_time_is_written_out
    docs: {show: false}
    description: 'The branch of a `case` that parses informal times: with slashes, month names, AM and PM, or a note after the zone.'
    arguments:
      - name: text
        type: string
        description: SQL for a text.
