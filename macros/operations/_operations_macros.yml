version: 2

macros:
  - name: check_arrivals_by
    docs: {show: false}
    description: Stops the run if the kind of ingest position has changed. Otherwise nothing, or everything, would seem new.
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[string, any]
        description: The result of previous_batch.
  - name: check_attempts
    docs: {show: false}
    description: Stops the run if the attempts of resequencer__throughput cannot be read.
    arguments:
      - name: attempts
        type: string
        description: "Name of the table or view."
  - name: check_expressions
    docs: {show: false}
    description: Stops the run if Spark cannot read an expression over the columns of a message.
    arguments:
      - name: expressions
        type: dict[string, string]
        description: "The expressions by the names of their settings."
  - name: check_file_format
    docs: {show: false}
    description: Stops the run if a model that holds state is not configured as a Delta table.
  - name: check_history
    docs: {show: false}
    description: >
      Stops the run if an advice setting has an error that only Spark can detect: in a time, the sequence class or the attempts.
    arguments:
      - name: checked
        type: dict[string, any]
        description: The result of settings().
  - name: check_input
    docs: {show: false}
    description: Stops the run if deliveries or actions cannot be read, or lack a column.
    arguments:
      - name: input
        type: dict[string, any]
        description: The result of _input_setting.
  - name: check_landing
    docs: {show: false}
    description: Stops the run if a place for files cannot be listed, and warns of a glob that has never matched a file.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: model
        type: string
        description: "The model that holds the manifest of the files read from there."
  - name: check_order_groups
    docs: {show: false}
    description: Stops the run if an order group that has sequences was removed, or now orders them differently.
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[string, any]
        description: The result of previous_batch.
  - name: check_partitioned
    docs: {show: false}
    description: Stops the run if a table whose cursor grows per partition cannot be read, or has no such columns.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
  - name: check_subscriptions
    docs: {show: false}
    description: Stops the run if a filter, a pattern or a time of a subscription is wrong.
    arguments:
      - name: subscriptions
        type: list[dict[string, any]]
        description: The result of subscription_definitions.
  - name: check_undecodable
    docs: {show: false}
    description: Ends the run with an error, after its commit, if more records caused Spark errors than resequencer__max_undecodable allows.
  - name: count_batch
    docs: {show: false}
    description: Counts the batch's results for log_batch, after the ledger's commit. It counts nothing with --quiet.
  - name: decided_messages
    docs: {show: false}
    description: >
      The start of a query, to which conditions can be appended: the ledger's decided messages, and those held in the newest batch.
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
  - name: insert_action
    docs: {show: false}
    description: "Operation: adds an operator's action to a table of actions (resequencer action --relation)."
    arguments:
      - name: relation
        type: string
        description: "Name of the table."
      - name: action
        type: dict[string, any]
        description: "The action's fields and their values."
  - name: message_hops
    description: >
      A query for dbt show --inline that traces a message. It has one row per hop, in order: when it landed, arrived, was decided and was
      delivered.
    arguments:
      - name: message_id
        type: string
        description: "Its id."
      - name: ruleset
        type: optional[string]
        description: The ruleset, if several messages have the id. None matches any.
      - name: sequence
        type: optional[string]
        description: The sequence, if several messages have the id. None matches any.
  - name: note_raised
    docs: {show: false}
    description: Writes Spark's error messages into the ledger, for a batch's failures that caused Spark errors.
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch, as current_batch returns it."
      - name: is_raised
        type: string
        description: "Which rows of the ledger those failures are, as SQL."
  - name: resequencer_summary
    description: "Operation: prints arrivals, outlets, and incomplete sequences with their first missing range (dbt run-operation resequencer_summary). It reads every outlet."
  - name: spark_says
    docs: {show: false}
    description: Spark's own error message for the expression and values in a failure's detail. None if it is unknown.
    arguments:
      - name: detail
        type: string
        description: "The detail, as macro raised makes it."
      - name: raw_record
        type: string
        description: "The record."
      - name: fields
        type: dict[string, string]
        description: "The fields that records are decoded by, with their types."
  - name: warn_of_unscoped_properties
    docs: {show: false}
    description: Warns of forwarding rules that set a property named like a Service Bus system property, but without the scope sys.
    arguments:
      - name: rules
        type: list[dict[string, any]]
        description: The result of forwarding_rules.
  - name: warn_of_unreported
    docs: {show: false}
    description: "Warns of subscriptions with delivery: acknowledged if resequencer__deliveries is not set."
    arguments:
      - name: subscriptions
        type: list[dict[string, any]]
        description: The result of subscription_definitions.
  - name: validate_settings
    docs: {show: false}
    description: "Checks every setting, also against Spark and the lake, before the first model runs (on-run-start)."
  - name: log_batch
    docs: {show: false}
    description: Logs the batch's results as counted by count_batch, after the last model of every invocation (on-run-end).
  - name: what_is_new
    docs: {show: false}
    description: >
      Operation for continuous mode (resequencer follow). It logs JSON with a mark per input, which changes when new data lands,
      and whether a timer has expired.
  - name: why
    description: "Operation (resequencer why MESSAGE): prints where one message is and why, what it waits for, its hops, and what comes before and after it."
    arguments:
      - name: message_id
        type: string
        description: "Its id."
      - name: ruleset
        type: optional[string]
        description: The ruleset, if several messages have the id. None matches any.
      - name: sequence
        type: optional[string]
        description: The sequence, if several messages have the id. None matches any.
  - name: _message_expression_error
    docs: {show: false}
    description: Spark's error for an expression over the ledger's columns, or none.
    arguments:
      - name: expression
        type: string
        description: "The SQL expression."
  - name: _message_expressions
    docs: {show: false}
    description: "The settings that are expressions over the columns of a message and not the default, as {name: expression}."
    arguments:
      - name: checked
        type: dict[string, any]
        description: The result of settings().
  - name: _way_of_ordering
    docs: {show: false}
    description: "A field of an order group that its sequences depend on, as text."
    arguments:
      - name: group
        type: dict[string, any]
        description: "The order group."
      - name: field
        type: string
        description: "Name of the field."
  - name: set_records_aside
    docs: {show: false}
    description: >
      Finds the records that cause Spark errors which SQL cannot catch, and makes them failures. Returns their number, and raises an error
      if it exceeds resequencer__max_undecodable.
  - name: _computed_of_records
    docs: {show: false}
    description: >
      SQL for a relation of everything that a run computes per record: intake_cursor, intake, raw_record, computed (JSON). None if its views
      do not exist yet.
  - name: _subscription_patterns
    docs: {show: false}
    description: "The regular expressions that subscriptions try on messages, each once: [[property, pattern]]."
    arguments:
      - name: subscriptions
        type: optional[list[dict[string, any]]]
        description: "Their definitions; by default those of the settings."
  - name: _former_patterns
    docs: {show: false}
    description: "The patterns of all versions of subscriptions, if the run is a rebuild that routes by them: [[property, pattern]]."
  - name: _computing_hash
    docs: {show: false}
    description: A hash of the settings that determine what is computed per record.
  - name: _error_over_records
    docs: {show: false}
    description: The Spark error from computing a set of records, or none.
    arguments:
      - name: computed
        type: string
        description: SQL for the relation that _computed_of_records gives.
      - name: stretch
        type: string
        description: "Which records, as SQL over intake_cursor."
      - name: low
        type: integer
        description: "The lowest hash of a record."
      - name: high
        type: integer
        description: "The highest one."
  - name: _replace_decoder
    docs: {show: false}
    description: Recreates the decoder's view within a run.
    arguments:
      - name: is_searching
        type: bool
        description: Whether the view is for the search for bad records, which must be able to filter it.
  - name: _seek_records
    docs: {show: false}
    description: Bisects a range of record hashes, and notes each record that causes an error.
    arguments:
      - name: computed
        type: string
        description: SQL for the relation that _computed_of_records gives.
      - name: stretch
        type: string
        description: "Which records, as SQL over intake_cursor."
      - name: low
        type: integer
        description: "The lowest hash of a record."
      - name: high
        type: integer
        description: "The highest one."
      - name: found
        type: list[dict[string, string]]
        description: The list of {error, record} found so far. New records are appended.
  - name: _note_set_aside
    docs: {show: false}
    description: "Writes one row of resequencer__set_aside, and warns of it."
    arguments:
      - name: hash
        type: string
        description: The hash of the record.
      - name: error
        type: string
        description: The Spark error.
      - name: record
        type: string
        description: "Its first characters."
  - name: try_set_aside_again
    docs: {show: false}
    description: "Before a rebuild of the ledger, forgets the records that were set aside under other settings."
  - name: check_variable_names
    docs: {show: false}
    description: Stops the run if a variable looks like a setting but is not one.
