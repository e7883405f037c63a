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
    description: "What table_fields gives, asked of the table."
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
    description: "SQL of a decimal(38, 18), read from text, also with an exponent. Null where it would have to be rounded, and for anything else."
    arguments:
      - name: expression
        type: string
        description: "SQL of the text."
  - name: as_integer
    docs: {show: false}
    description: "SQL of a bigint, read from text: a whole number of 64 bits, also written as 12.0 or 1.2e1. Null for anything else, such as a fraction, an overflow or words."
    arguments:
      - name: expression
        type: string
        description: "SQL of the text."
  - name: as_iso_text
    docs: {show: false}
    description: "SQL of the text of a time as ISO 8601 with a zone, from the parts of another text. Of 24:00 and of a leap second it is the hour and the second before."
    arguments:
      - name: found
        type: dict[string, string]
        description: "SQL of year, month, day, hour, minute, second, fraction and zone, each an empty text where it is left out."
  - name: as_json
    docs: {show: false}
    description: "SQL of a struct as the text of a JSON object. Timestamps are in UTC, to the microsecond, whatever the session's time zone is."
    arguments:
      - name: struct
        type: string
        description: "SQL of the struct."
  - name: as_numeral
    docs: {show: false}
    description: "SQL of a text that orders whole numbers of any length, read from text in the forms of as_integer. Null for anything else. numeral_text reads it."
    arguments:
      - name: expression
        type: string
        description: "SQL of the text."
  - name: as_utc_timestamp
    docs: {show: false}
    description: "SQL of a timestamp, read from text or from another type of Spark's. A value without a zone is UTC; one that cannot be read, or is not of the years 1 to 9999, is null."
    arguments:
      - name: expression
        type: string
        description: "SQL of the value."
      - name: type
        type: string
        description: "Spark type of the value; by default string."
  - name: bare_path
    docs: {show: false}
    description: "The names of an expression that is a field or a path of fields and nothing else, in a list; none of any other expression."
    arguments:
      - name: expression
        type: string
        description: "An expression of resequencer__columns."
  - name: addressed_fields
    docs: {show: false}
    description: "The fields with types in which expressions can name what they name, as {name: type}: of a type that was inferred what they go into, and no two names that differ in case only."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: addressed_type
    docs: {show: false}
    description: "A type with what lies on some paths only, and of names that differ in case only one."
    arguments:
      - name: type
        type: string
        description: "The type, as Spark writes it."
      - name: paths
        type: list[list[string]]
        description: "The paths, each a list of names; an empty one takes all."
      - name: names
        type: list[string]
        description: "Names as expressions spell them."
  - name: check_columns
    docs: {show: false}
    description: "Stops the run where Spark cannot read an expression of resequencer__columns, or where it gives a type that its column cannot have."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: column_expression
    docs: {show: false}
    description: "The SQL expression that makes a canonical column; none where it is read from the record's text, or is not there."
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
    description: "The first entry of resequencer__columns that Spark refuses, as {column, text}; none where it refuses none."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
      - name: seen
        type: dict[string, string]
        description: "The same in the types that records have shown, by which paths are checked; by default fields."
  - name: csv_options
    docs: {show: false}
    description: "SQL of the options by which Spark's functions read a line of CSV: a map."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting gives it."
      - name: corrupt
        type: string
        description: "Name of the field in which is a line that they cannot read."
      - name: escape
        type: optional[string]
        description: "The character that stands before a quote within quotes."
  - name: lacks_cursor
    docs: {show: false}
    description: "SQL of whether a row of resequencer__arrivals_relation has no value by which new rows are found: null, or a time outside of the years 1 to 9999."
    arguments:
      - name: cursor
        type: string
        description: "Name of the cursor column."
      - name: fields
        type: dict[string, string]
        description: "Columns of the arrivals relation and their Spark types."
  - name: cursor_as_bigint
    docs: {show: false}
    description: "SQL of the cursor column of resequencer__arrivals_relation as a bigint that grows with it: a whole number, microseconds since 1970, or days since 1970."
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
    description: "SQL of where the decoder has a canonical column before it is cast."
    arguments:
      - name: column
        type: string
        description: "Name of the canonical column."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
      - name: types
        type: dict[string, string]
        description: "Spark types of what canonical columns are made of; a list is given as JSON. By default all are taken as they are."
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
    description: "SQL of a JSON object in a text as a map of texts, with each number as it was sent; null where it is no object."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
  - name: exact_record
    docs: {show: false}
    description: "SQL of the fields of a record as an array of texts in the order of text_names, numbers as they were sent, behind a mark; null where the record is none."
    arguments:
      - name: text
        type: string
        description: "SQL of the record as JSON."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: exact_row
    docs: {show: false}
    description: "SQL of a JSON object in a text as a struct, with each number as it was sent; null where it is no object."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
      - name: fields
        type: dict[string, string]
        description: "The fields of the struct, each a string or a map<string,string>."
  - name: expression_names
    docs: {show: false}
    description: "Every word in the expressions of resequencer__columns that can mean a field, in a list; not those of bare fields and paths."
    arguments:
      - name: column
        type: string
        description: "Only the expression of this canonical column; by default all."
  - name: field_of
    docs: {show: false}
    description: "SQL of a field of a map of fields: the one that is spelled so, else the only one that differs in case, else null."
    arguments:
      - name: map
        type: string
        description: "SQL of the map<string,string>."
      - name: name
        type: string
        description: "SQL of the name."
  - name: field_text
    docs: {show: false}
    description: "SQL of the text of a field or path of a record, over the columns record and exact."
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
        description: "SQL of the text."
  - name: has_mark
    docs: {show: false}
    description: "SQL condition: a JSON text has the mark of numbers itself."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
      - name: lower
        type: string
        description: "SQL of the text in small letters."
  - name: integer_types
    docs: {show: false}
    description: "The Spark types of whole numbers, as a list."
  - name: json_options
    docs: {show: false}
    description: "SQL of the options by which Spark's functions read a record: a map."
  - name: kafka_fields
    docs: {show: false}
    description: "The fields that Kafka has of a record, as {name: type}."
  - name: literal_of_cursor
    docs: {show: false}
    description: "A value of a cursor, as a whole number, as a literal of the cursor's own type."
    arguments:
      - name: position
        type: int
        description: "The value, as cursor_as_bigint gives it."
      - name: type
        type: string
        description: "The cursor's type."
  - name: marked
    docs: {show: false}
    description: "SQL of a JSON text in which each number is a text with a mark before it, so that it is read as it was sent."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
  - name: name_pattern
    docs: {show: false}
    description: "The pattern of a name in Spark SQL, quoted or not, as a regular expression of Python."
  - name: made_null
    docs: {show: false}
    description: "SQL of what is to be said of a canonical column that an expression has made null: which, of what, and in which types; null for a field or path."
    arguments:
      - name: column
        type: string
        description: "Name of the canonical column."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: missed_names
    docs: {show: false}
    description: "SQL conditions by which Spark may have missed a name in an object because it differs in case only, as a list."
    arguments:
      - name: value
        type: string
        description: "SQL of the object or list as Spark has read it."
      - name: type
        type: string
        description: "Its type, as Spark writes it."
      - name: level
        type: integer
        description: "How many lists it lies in; by default none."
  - name: needs_exact_reading
    docs: {show: false}
    description: "SQL of whether a record has a number that Spark's reader would change, or a name that differs from ours in case only, over the columns record, _json and _lower."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: number_mark
    docs: {show: false}
    description: "The character that stands before a number in what exact_record gives."
  - name: numbers_to_mark
    docs: {show: false}
    description: "SQL of whether a JSON text has a number that Spark would reformat, so that it has to be marked to be read as it was sent."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
  - name: numeral_text
    docs: {show: false}
    description: "SQL of the number that as_numeral has made a text of, to read."
    arguments:
      - name: value
        type: string
        description: "SQL of the text."
  - name: object_by_names
    description: "SQL of a value in its type, each field of an object read by its name and cast."
    arguments:
      - name: text
        type: string
        description: "SQL of its JSON text, as marked makes it."
      - name: type
        type: string
        description: "Its type, as Spark writes it."
  - name: parsed_records
    docs: {show: false}
    description: "SQL of what Spark reads of a raw record: an array with a struct of the fields, all text, and an empty one; null where the record is none."
    arguments:
      - name: text
        type: string
        description: "SQL of the record as JSON."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: parts_from_text
    docs: {show: false}
    description: "SQL of the parts of a message, an array of structs of texts, from their JSON; null where that is no list of objects."
    arguments:
      - name: text
        type: string
        description: "Column with the text."
  - name: parts_of
    docs: {show: false}
    description: "What the groups of a pattern find in a text, as {name: SQL}."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
      - name: pattern
        type: string
        description: "SQL of the pattern."
      - name: names
        type: list[string]
        description: "Names of its groups, in their order."
  - name: parts_problem
    docs: {show: false}
    description: "SQL of what is wrong with the parts of a message; null where nothing is."
    arguments:
      - name: text
        type: string
        description: "Column with their JSON."
      - name: parts
        type: string
        description: "Column with what parts_from_text reads of it."
  - name: path_names
    docs: {show: false}
    description: "The names in the text of a path, without their quotes, in a list."
    arguments:
      - name: text
        type: string
        description: "The text."
  - name: paths_within
    docs: {show: false}
    description: "The paths by which an expression goes into a field, as lists of names; [[]] where it takes the field as it is."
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
    description: "SQL of what is to be said where Spark raised an error over the expression of a canonical column, null where it did not; over _is_readable and _tried_<column>."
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
    description: "SQL of what is to be said of the first expression over which Spark raised an error; null where it did over none."
    arguments:
      - name: types
        type: dict[string, string]
        description: "The type in which each canonical column leaves the decoder."
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: raised_over
    docs: {show: false}
    description: "The words that stand in the detail of a record over which Spark raised an error."
  - name: raises
    docs: {show: false}
    description: "SQL of whether Spark raises an error over an expression: true or false, never null."
    arguments:
      - name: expression
        type: string
        description: "SQL of a text."
      - name: or_gives
        type: bool
        description: "Whether it is true, too, where the expression gives a text that is not empty."
  - name: reads_rows
    docs: {show: false}
    description: "Whether records are rows of a table, whose columns have their types."
  - name: record_fields
    docs: {show: false}
    description: "The fields that are read from a raw record, as {name: type}. Fields named as canonical columns are text; the others are as the landing's schema says, or as inferred."
    arguments:
      - name: inferred
        type: dict[string, string]
        description: "Fields inferred so far and their Spark types."
  - name: row_of_json
    docs: {show: false}
    description: "A row of a table, from the JSON that was written of it, as SQL: a struct of its columns in their types."
    arguments:
      - name: text
        type: string
        description: "SQL of the JSON."
      - name: fields
        type: dict[string, string]
        description: "The table's columns, as table_fields returns them."
  - name: row_options
    docs: {show: false}
    description: "By which options a row of a table is written as JSON and read again, as SQL: a map."
  - name: schema_fields
    docs: {show: false}
    description: "The columns of a schema that is written as Spark writes it (DDL), as {name: type}. Stops the run where Spark cannot read it."
    arguments:
      - name: schema
        type: string
        description: "The schema."
  - name: settled_fields
    docs: {show: false}
    description: "The fields with types that the expressions accept, as {name: type}: one that was inferred as text is tried as bigint, double, timestamp and boolean."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: spoken_fields
    docs: {show: false}
    description: "Those of the fields that expressions of resequencer__columns speak of, in a list."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
      - name: column
        type: string
        description: "Only the expression of this canonical column; by default all."
  - name: spoken_record
    docs: {show: false}
    description: "SQL of a relation of no rows with the fields that the expressions of resequencer__columns, or that of one column, speak of; of an existing table its columns."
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
    description: "The fields that are read from a record's text, as a list: the first names of paths, and those that expressions speak of."
    arguments:
      - name: fields
        type: dict[string, string]
        description: "The fields of a raw record and their Spark types."
  - name: text_path
    docs: {show: false}
    description: "The path by which a canonical column is read from the record's text, as a list of names; none where an expression makes it, or where records are no objects."
    arguments:
      - name: column
        type: string
        description: "Name of the canonical column."
  - name: tried
    docs: {show: false}
    description: "SQL of an expression as text, timestamp, map<string,string> or (array) JSON, null where Spark raises an error over it; over the column _is_readable."
    arguments:
      - name: expression
        type: string
        description: "An expression of resequencer__columns."
      - name: type
        type: string
        description: "string, timestamp, map<string,string> or array."
  - name: tried_columns
    docs: {show: false}
    description: "The canonical columns that are made by expressions over which Spark may raise an error, in a list."
  - name: tried_text
    docs: {show: false}
    description: "SQL of an expression as text, null where Spark raises an error over it."
    arguments:
      - name: expression
        type: string
        description: "SQL of the value."
  - name: type_as_ddl
    docs: {show: false}
    description: "A type as Spark writes it in a schema, its names quoted."
    arguments:
      - name: type
        type: dict[string, any]
        description: "The type as `describe … as json` has it."
      - name: depth
        type: integer
        description: "How many objects and lists within one another it may have; by default any number."
  - name: typed_field
    docs: {show: false}
    description: "SQL of a field in the type that it has in expressions, read from its text; null where the text is none of it."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
      - name: type
        type: string
        description: "The type, as Spark writes it."
  - name: typed_object
    docs: {show: false}
    description: "SQL of an object or list in the type that it has in expressions, read from its text."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
      - name: type
        type: string
        description: "The type, as Spark writes it."
  - name: typed_parts
    docs: {show: false}
    description: "SQL of the parts of a message with is_body as boolean."
    arguments:
      - name: parts
        type: string
        description: "Column with what parts_from_text gives."
  - name: unmarked
    docs: {show: false}
    description: "SQL of a text of exact_record without its marks."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
  - name: utc_text
    docs: {show: false}
    description: "SQL of a timestamp as text such as 2026-01-31 12:00:00.000000 UTC, whatever the session's time zone is."
    arguments:
      - name: timestamp
        type: string
        description: "SQL of the timestamp."
  - name: with_leaves
    docs: {show: false}
    description: "A type with another one at the ends of paths into it."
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
    description: "SQL of a map in which no name stands twice; the last value counts."
    arguments:
      - name: map
        type: string
        description: "SQL of the map<string,string>."
  - name: without_comments
    docs: {show: false}
    description: "An expression without its comments."
    arguments:
      - name: expression
        type: string
        description: "SQL."
  - name: raw_records
    docs: {show: false}
    description: "The records as they lie there, with nothing decoded, as a relation: intake_cursor, intake, place, file_path, raw_record."
    arguments:
      - name: arrivals
        type: optional[relation]
        description: "The table resequencer__arrivals; none where a table is read where it lies."
  - name: set_aside_table
    docs: {show: false}
    description: "The table in which records are noted that were set aside."
  - name: record_hash
    docs: {show: false}
    description: "SQL of the number by which a record that is set aside is known: of its file (or cursor) and its text."
  - name: records_set_aside
    docs: {show: false}
    description: "The records that are set aside: {what Spark raised: [hash of a record]}."
  - name: type_at
    docs: {show: false}
    description: "The type at the end of a path into a type; an empty text where the path leads nowhere."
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
    description: "The arm of a `case` that reads times as people and programs write them: with slashes, month names, AM and PM, or a note behind the zone."
    arguments:
      - name: text
        type: string
        description: "SQL of a text."
