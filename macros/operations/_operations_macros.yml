version: 2

macros:
  - name: check_arrivals_by
    docs: {show: false}
    description: "Stops the run if arrivals are counted in another way than until now, so that nothing would seem new, or everything."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[string, any]
        description: "What previous_batch gives."
  - name: check_attempts
    docs: {show: false}
    description: "Stops the run where the attempts of resequencer__throughput cannot be read."
    arguments:
      - name: attempts
        type: string
        description: "Name of the table or view."
  - name: check_expressions
    docs: {show: false}
    description: "Stops the run where Spark cannot read an expression over the columns of a message."
    arguments:
      - name: expressions
        type: dict[string, string]
        description: "The expressions by the names of their settings."
  - name: check_file_format
    docs: {show: false}
    description: "Stops the run where a model that holds state is to be a table of another format than delta."
  - name: check_history
    docs: {show: false}
    description: "Stops the run where a setting of the models about history is wrong in a way that only Spark can tell: a time, the class of a sequence, the attempts."
    arguments:
      - name: checked
        type: dict[string, any]
        description: "What settings() returns."
  - name: check_input
    docs: {show: false}
    description: "Stops the run where deliveries or actions cannot be read, or lack a column."
    arguments:
      - name: input
        type: dict[string, any]
        description: "What _input_setting returns."
  - name: check_landing
    docs: {show: false}
    description: "Stops the run where a place for files cannot be listed, and warns of a glob that has never matched a file."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "A landing place, as _landing_setting returns it."
      - name: model
        type: string
        description: "The model that holds the manifest of the files read from there."
  - name: check_order_groups
    docs: {show: false}
    description: "Stops the run if an order group that has sequences is gone, or orders them in another way."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[string, any]
        description: "What previous_batch gives."
  - name: check_partitioned
    docs: {show: false}
    description: "Stops the run where a table whose cursor grows per partition cannot be read, or has no such columns."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The table, as _partitioned_setting returns it."
  - name: check_subscriptions
    docs: {show: false}
    description: "Stops the run where a filter, a pattern or a time of a subscription is wrong."
    arguments:
      - name: subscriptions
        type: list[dict[string, any]]
        description: "What subscription_definitions returns."
  - name: check_undecodable
    docs: {show: false}
    description: "Ends the run with an error, after its commit, where Spark raised an error over more records than resequencer__max_undecodable allows."
  - name: count_batch
    docs: {show: false}
    description: "After the ledger's commit, counts what the batch has come to, for log_batch. Counts nothing where nobody reads it (--quiet)."
  - name: decided_messages
    docs: {show: false}
    description: "The messages of the ledger with their verdicts, and those held as of the newest batch: a query without its end, to which conditions are added."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
  - name: insert_action
    docs: {show: false}
    description: "Operation: adds an operator's action to a table of actions (python -m resequencer.action --relation)."
    arguments:
      - name: relation
        type: string
        description: "Name of the table."
      - name: action
        type: dict[string, any]
        description: "The action's fields and their values."
  - name: message_hops
    description: "A query for dbt show --inline: the hops of a message, one row each, in order: when it landed, arrived, was decided and handed on."
    arguments:
      - name: message_id
        type: string
        description: "Its id."
      - name: ruleset
        type: optional[string]
        description: "Of which ruleset, where several messages have the id. None: whichever."
      - name: sequence
        type: optional[string]
        description: "Of which sequence. None: whichever."
  - name: note_raised
    docs: {show: false}
    description: "Writes into the ledger what Spark says of the failures of a batch over which it raised."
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
    description: "What Spark itself says over the expression and the values that the detail of a failure names, or none where that is not known."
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
    description: "Warns of forwarding rules that set a property with the name of one of Service Bus's own, without sys."
    arguments:
      - name: rules
        type: list[dict[string, any]]
        description: "What `forwarding_rules` gives."
  - name: warn_of_unreported
    docs: {show: false}
    description: "Warns of subscriptions with delivery: acknowledged where resequencer__deliveries is not set."
    arguments:
      - name: subscriptions
        type: list[dict[string, any]]
        description: "What `subscription_definitions` gives."
  - name: validate_settings
    docs: {show: false}
    description: "Checks every setting, also against Spark and the lake, before the first model runs (on-run-start)."
  - name: log_batch
    docs: {show: false}
    description: "Runs after the last model of every invocation (on-run-end): logs what the run's batch has come to, as count_batch has counted it."
  - name: what_is_new
    docs: {show: false}
    description: "Operation of a run that stays (python -m resequencer.follow): logs as JSON a mark of each input, which is another one once something has landed, and whether something falls due."
  - name: why
    description: "Operation (make why MESSAGE=…): prints where one message is and why, what it waits for, its hops, and what comes before and after it."
    arguments:
      - name: message_id
        type: string
        description: "Its id."
      - name: ruleset
        type: optional[string]
        description: "Of which ruleset, where several messages have the id. None: whichever."
      - name: sequence
        type: optional[string]
        description: "Of which sequence. None: whichever."
  - name: _message_expression_error
    docs: {show: false}
    description: "What Spark says is wrong with an expression over the ledger's columns, or none."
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
        description: "What settings() returns."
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
    description: "Seeks the records over which Spark raises what no SQL can catch, and makes them failures; returns how many. Raises an error at more than resequencer__max_undecodable."
  - name: _computed_of_records
    docs: {show: false}
    description: "All that a run computes of each record, as SQL of a relation: intake_cursor, intake, raw_record, computed (JSON). None before its views are there."
  - name: _subscription_patterns
    docs: {show: false}
    description: "The regular expressions that subscriptions try on messages, each once: [[property, pattern]]."
    arguments:
      - name: subscriptions
        type: optional[list[dict[string, any]]]
        description: "Their definitions; by default those of the settings."
  - name: _former_patterns
    docs: {show: false}
    description: "The patterns of all versions of subscriptions, where the run is a rebuild that routes by them: [[property, pattern]]."
  - name: _computing_hash
    docs: {show: false}
    description: "A hash of the settings that say what is computed over a record."
  - name: _error_over_records
    docs: {show: false}
    description: "What Spark raises as it computes some records, or none."
    arguments:
      - name: computed
        type: string
        description: "SQL of the relation that _computed_of_records gives."
      - name: stretch
        type: string
        description: "Which records, as SQL over intake_cursor."
      - name: low
        type: integer
        description: "The lowest hash of a record."
      - name: high
        type: integer
        description: "The highest one."
  - name: _seek_records
    docs: {show: false}
    description: "Notes each record that raises, of those whose hash is in a range, by halving the range."
    arguments:
      - name: computed
        type: string
        description: "SQL of the relation that _computed_of_records gives."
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
        description: "Those found so far, {error, record}; it is added to."
  - name: _note_set_aside
    docs: {show: false}
    description: "Writes one row of resequencer__set_aside, and warns of it."
    arguments:
      - name: hash
        type: string
        description: "Of the record."
      - name: error
        type: string
        description: "What Spark raises."
      - name: record
        type: string
        description: "Its first characters."
  - name: try_set_aside_again
    docs: {show: false}
    description: "Before a rebuild of the ledger, forgets the records that were set aside under other settings."
  - name: check_variable_names
    docs: {show: false}
    description: "Stops the run over a variable that is meant as a setting and is none."
