version: 2

macros:
  - name: register_stored_tables
    docs: {show: false}
    description: Registers the Delta tables that are in the warehouse but missing from the catalog.
  - name: _schema_folders
    docs: {show: false}
    description: The folder in which Spark creates a schema's tables, for each interpretation of its name.
    arguments:
      - name: schema
        type: string
        description: "Name of the schema."
  - name: _register_table
    docs: {show: false}
    description: "Registers the Delta table in a folder, if there is one. Stops the run if the folder cannot be read."
    arguments:
      - name: relation
        type: relation
        description: "The name that the table gets."
      - name: folder
        type: string
        description: The table's expected folder.
  - name: check_no_table_lost
    docs: {show: false}
    description: "Stops the run if the ledger has read from a table that no longer exists."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[str, any]
        description: "Its newest batch, as previous_batch returns it."
  - name: stored_format
    docs: {show: false}
    description: "The number of the format in which this release stores a lake."
  - name: check_format
    docs: {show: false}
    description: "Stops the run if a newer release has written the lake. Returns the names of the tables without a format number."
  - name: is_format_1
    docs: {show: false}
    description: "Whether the ledger is stored in format 1."
    arguments:
      - name: last
        type: optional[dict[str, any]]
        description: "The newest batch of the ledger, as previous_batch returns it."
  - name: check_ledger_columns
    docs: {show: false}
    description: Stops the run if the ledger's columns match no release.
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[str, any]
        description: "Its newest batch, as previous_batch returns it."
  - name: migrate_lake
    docs: {show: false}
    description: "Brings the tables without a format number to today's format, in place."
    arguments:
      - name: unnumbered
        type: list[str]
        description: "Names of the models, as check_format returns them."
      - name: last
        type: optional[dict[str, any]]
        description: "The newest batch of the ledger, as previous_batch returns it."
  - name: _replace_ledger
    docs: {show: false}
    description: "Replaces the rows and columns of the ledger in one commit, and gives it the format number."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: query
        type: string
        description: "The new rows."
  - name: _ledger_from_format_1
    docs: {show: false}
    description: "Every row of a format 1 ledger in today's columns, as a query."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[str, any]
        description: "Its newest batch, as previous_batch returns it."
  - name: _state_from_format_1
    docs: {show: false}
    description: "The state of a sequence of format 1 in today's fields, as SQL."
    arguments:
      - name: ingest_of
        type: string
        description: SQL for the ingest of an intake position, with {} for the position.
  - name: _action_moment
    docs: {show: false}
    description: "The moment of an action or an expiry of format 1, as SQL."
    arguments:
      - name: us
        type: string
        description: SQL for its time in microseconds.
      - name: intake
        type: string
        description: SQL for its intake position in format 1.
      - name: place
        type: string
        description: SQL for its place in the file.
  - name: _row_like
    docs: {show: false}
    description: "A row of a type as SQL, with the fields of another struct. Fields given by name take their place."
    arguments:
      - name: row
        type: string
        description: "The row type, as in row_fields."
      - name: old
        type: string
        description: SQL for the struct.
