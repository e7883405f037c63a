version: 2

macros:
  - name: by_ruleset
    docs: {show: false}
    description: "SQL of an expression that depends on a message's ruleset: a case over column ruleset, or the expression itself where all rulesets agree."
    arguments:
      - name: part
        type: string
        description: "Which expression of ruleset_expression."
  - name: check_compiling
    docs: {show: false}
    description: "Stops the run where Spark cannot compile a pattern. Many are tried in one query."
    arguments:
      - name: patterns
        type: dict[string, any]
        description: "SQL that tries a pattern, with {setting, pattern, remedy}."
  - name: check_patterns
    docs: {show: false}
    description: "Stops the run where Spark cannot compile a pattern of a ruleset: regular expressions, substitutions and time patterns. All are tried in one query."
    arguments:
      - name: rulesets
        type: list[dict[string, any]]
        description: "The rulesets, checked."
      - name: setting
        type: string
        description: "Name of the list, as errors show it."
  - name: composite_number
    docs: {show: false}
    description: "SQL of a key of two parts as one number without gaps: first part x wrap_at + second part. Null where one part is not a number, or the second is out of bounds."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets, with key_type sequence and two key templates."
  - name: field_expression
    docs: {show: false}
    description: "SQL of what a name in a template stands for, as text: a canonical column, else a property."
    arguments:
      - name: name
        type: string
        description: "The name."
  - name: format_faults
    docs: {show: false}
    description: "SQL of the fields over which Spark raises an error in one step of formatting: an array of structs (field, detail)."
    arguments:
      - name: step
        type: any
        description: "`set` for set_properties, else the place of an operation in `format`."
  - name: format_values
    docs: {show: false}
    description: "What one step of formatting makes of a message of a ruleset, as {field: SQL}."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "The ruleset."
      - name: step
        type: any
        description: "`set` for set_properties, else the place of an operation in `format`."
  - name: formatted_field
    docs: {show: false}
    description: "SQL of a column after one step of formatting: set_properties, or an operation of format."
    arguments:
      - name: column
        type: string
        description: "message_type, properties or body."
      - name: step
        type: any
        description: "The text set, for set_properties; else the position of the operation in format."
  - name: formatted_rows
    docs: {show: false}
    description: "Released messages as set_properties and format of their rulesets have them on exit, as a relation. It is the given relation where no ruleset formats anything."
    arguments:
      - name: relation
        type: string
        description: "Messages with ruleset, message_type, properties, body and is_stand_in."
      - name: with_faults
        type: bool
        description: "Whether there is a column format_faults: the fields over which Spark raised an error. By default not."
  - name: handed_over_rows
    docs: {show: false}
    description: "The rows with handover_batch_id, the batch that hands them over where a batch hands over at most capacity of a queue, as a query."
    arguments:
      - name: relation
        type: string
        description: "Rows with queue, capacity and batch_id."
      - name: order
        type: string
        description: "SQL ordering within a queue; it begins with batch_id."
      - name: count
        type: string
        description: "SQL of how many messages a row stands for; by default 1."
  - name: has_backlog
    docs: {show: false}
    description: "Whether something still waits at an outlet with a capacity after a batch."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: batch_number
        type: int
        description: "Number of the batch."
  - name: has_mode
    docs: {show: false}
    description: "Whether any order group asks for a mode: its field is set, and not to false. What none asks for is not compiled."
    arguments:
      - name: field
        type: string
        description: "Name of a field of order_groups()."
  - name: is_acknowledged_on_hold
    docs: {show: false}
    description: "SQL condition: the message's ruleset allows its source to forget it as soon as it is held."
  - name: algorithm_of
    docs: {show: false}
    description: "The algorithm that says when the messages of an order group are ready."
    arguments:
      - name: group
        type: dict[string, any]
        description: "The order group, as order_groups has it."
  - name: key_number
    docs: {show: false}
    description: "SQL of a key as a bigint in its own order. Null where the text is not a key of its type, or where the type has no bigint."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: text
        type: string
        description: "SQL of the key as text."
  - name: key_part_row
    docs: {show: false}
    description: "SQL of one part of a key as a row (key_part), from its value."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: value
        type: string
        description: "SQL of the value, as key_part_value has it."
  - name: key_part_value
    docs: {show: false}
    description: "SQL of one part of a key as a value in its own order: a double, a decimal or a text. Null where the text is not a key of its type."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: text
        type: string
        description: "SQL of the key as text."
  - name: key_time
    docs: {show: false}
    description: "SQL of a key that is a time: microseconds since 1970 as a decimal, with three places for nanoseconds. Null where the text is no time."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets, with key_type time."
      - name: text
        type: string
        description: "SQL of the key as text."
  - name: key_value
    docs: {show: false}
    description: "SQL of a key of one or two parts as a value in its own order. Null where it is not a key of its type, or has a bigint (key_number)."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
  - name: key_value_text
    docs: {show: false}
    description: "SQL of a key value as text; the two parts of a composite key have a slash between them."
    arguments:
      - name: value
        type: string
        description: "SQL of the key value."
  - name: lacking_besides
    docs: {show: false}
    description: "What a record lacks besides some columns, as SQL; '' if nothing."
    arguments:
      - name: columns
        type: list[string]
        description: "The canonical columns that are known to be missing."
  - name: lacking_of
    docs: {show: false}
    description: "SQL that says which of the names in a field's templates a message lacks."
    arguments:
      - name: field
        type: string
        description: "Field of a ruleset."
      - name: templates
        type: list[string]
        description: "Its templates."
      - name: besides
        type: list[string]
        description: "Further columns that are not named again in what else it lacks; none: that is not said."
  - name: literal_of_pattern
    docs: {show: false}
    description: "The one text that a pattern such as ^order$ finds, or none where it finds others too."
    arguments:
      - name: pattern
        type: string
        description: "A regular expression."
  - name: looked_up_rulesets
    docs: {show: false}
    description: "Where there are many rulesets, those that are found by a join on values of properties, as {lookups, rests, places}. All are empty where a join does not pay."
  - name: matched_rows
    docs: {show: false}
    description: "Messages with ruleset, the name of the first ruleset they match (null where there is none), as a query. Many rulesets are found by joins on values of properties."
    arguments:
      - name: relation
        type: string
        description: "Messages."
  - name: matched_ruleset
    docs: {show: false}
    description: "SQL of the name of the first ruleset that a message matches; null where there is none."
  - name: matched_value
    docs: {show: false}
    description: "SQL of what a name in match.properties stands for, as text: a canonical column, else a property."
    arguments:
      - name: name
        type: string
        description: "The name."
      - name: qualifier
        type: string
        description: "The relation's name and a point, to qualify columns; by default empty."
  - name: matches_ruleset
    docs: {show: false}
    description: "SQL condition: a message is one of a ruleset's. Within a group all patterns are found, across groups any. Without groups it is every message."
    arguments:
      - name: match
        type: dict[string, any]
        description: "The ruleset's match, checked: properties, not_properties, body and not_body, each a list of groups."
  - name: order_group_field
    docs: {show: false}
    description: "SQL of a field of a row's order group: a constant where all order groups agree, else a column of order_groups_join."
    arguments:
      - name: field
        type: string
        description: "A field of order_group_rows."
  - name: order_group_rows
    docs: {show: false}
    description: "The order groups as a list of {field: value}."
    arguments:
      - name: rulesets
        type: optional[list[dict[string, any]]]
        description: "The rulesets, checked; none for those of settings()."
  - name: order_group_types
    docs: {show: false}
    description: "The fields of order_group_rows with their SQL types."
    arguments:
      - name: groups
        type: dict[string, any]
        description: "The order groups, as order_groups returns them."
  - name: order_groups
    docs: {show: false}
    description: "The order groups by name, each as a mapping of what the ordering needs of its rulesets: the fields of _mode_setting, key_type, start, step and claims."
    arguments:
      - name: rulesets
        type: optional[list[dict[string, any]]]
        description: "The rulesets, checked; none for those of settings()."
  - name: order_groups_join
    docs: {show: false}
    description: "SQL of the join with the order groups that order_group_field reads from. It is empty where all order groups agree."
    arguments:
      - name: rows_
        type: string
        description: "Name of the relation that is joined, which has order_group."
      - name: relation
        type: string
        description: "SQL of the order groups as a relation."
  - name: order_groups_relation
    docs: {show: false}
    description: "The order groups as a query, one row each, with the columns of order_group_rows."
    arguments:
      - name: rulesets
        type: optional[list[dict[string, any]]]
        description: "The rulesets, checked; none for those of settings()."
  - name: outlets
    docs: {show: false}
    description: "The outlets with names of their own or a capacity, as a list of {ruleset, verdict, outlet, queue, capacity}. A queue is what shares a capacity."
  - name: outlets_relation
    docs: {show: false}
    description: "The outlets as a query with ruleset, verdict, outlet, queue and capacity."
  - name: rejection
    docs: {show: false}
    description: "SQL of why a message is not ordered: a struct of outlet, reason and detail."
    arguments:
      - name: reason
        type: optional[string]
        description: "The reason; none where there is none to give."
      - name: detail
        type: string
        description: "SQL of what exactly is wrong."
      - name: outlet
        type: string
        description: "The outlet the message goes to; by default failure."
  - name: ruleset_arms
    docs: {show: false}
    description: "The arms of a case over column ruleset, as SQL."
    arguments:
      - name: branches
        type: dict[string, list[string]]
        description: "Names of rulesets, as SQL literals, by the SQL expression that is theirs."
  - name: ruleset_expression
    docs: {show: false}
    description: "SQL of one thing that a ruleset says of a message, over the message's columns. The parts number and value are null where the key is not of its type."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: part
        type: string
        description: "order_group, group, has_group, key, first_key, second_key, outlink, claim, number, value or wrong_key."
  - name: rulesets_relation
    docs: {show: false}
    description: "The names of the rulesets as a query, with nohit for what none of them matches."
  - name: sequence_steps
    docs: {show: false}
    description: "The distinct steps of the order groups whose numbers have no gaps, as a list."
  - name: shown_properties
    docs: {show: false}
    description: "SQL of the properties that a summary may show of a message: those that summary of its ruleset names, without those in mask."
  - name: substitution_expression
    docs: {show: false}
    description: "SQL of a text after a substitution; null where the text is null."
    arguments:
      - name: expression
        type: string
        description: "SQL of the text."
      - name: substitution
        type: optional[dict[string, any]]
        description: "The substitution, checked; none leaves the text as it is."
      - name: on_exit
        type: bool
        description: "Whether a reader of an outlet computes it, not a run; by default not."
  - name: template_expression
    docs: {show: false}
    description: "SQL of a ##name## template. Names are canonical columns or properties; the whole is null where one of them is missing."
    arguments:
      - name: template
        type: string
        description: "The template."
      - name: missing
        type: optional[string]
        description: "Text in place of what is missing; none makes the whole null."
  - name: stand_in_contents
    docs: {show: false}
    description: "What a stand-in has as its body or properties, by its ruleset (stand_in), as arms of a case; nothing where no ruleset says anything."
    arguments:
      - name: field
        type: string
        description: "body or properties."
  - name: stand_in_id
    docs: {show: false}
    description: "The message_id of a stand-in, as SQL: unique over all sequences, and known before it leaves."
    arguments:
      - name: number
        type: string
        description: "SQL of the number that it stands in for, as published."
      - name: ruleset
        type: string
        description: "SQL of its ruleset."
      - name: group_key
        type: string
        description: "SQL of its sequence."
      - name: epoch
        type: string
        description: "SQL of its epoch; from the second one on the id names it."
  - name: time_fraction
    docs: {show: false}
    description: "SQL of the digits of a fraction of a second in the text of a time, by its time_pattern. Null where they are not found; empty where the pattern has no more than six."
    arguments:
      - name: pattern
        type: string
        description: "The time_pattern."
      - name: text
        type: string
        description: "SQL of the text."
  - name: turned_away
    docs: {show: false}
    description: "Why actions have no effect in some order groups, as branches of a case in SQL over order_group and report."
  - name: with_properties
    docs: {show: false}
    description: "SQL of a message's properties with some of them set."
    arguments:
      - name: values
        type: dict[string, string]
        description: "SQL of the new value by name; where that is null, the property is removed."
  - name: published_number
    docs: {show: false}
    description: "SQL of the column sequence_number of a public model, over a row of the ledger. A time key gives microseconds since 1970."
    arguments:
      - name: of
        type: optional[string]
        description: "The relation that has the row, if there are several."
  - name: time_groups
    docs: {show: false}
    description: "The names of the order groups whose key is one time, as a list."
  - name: time_number
    docs: {show: false}
    description: "SQL of a stored time key as whole microseconds since 1970."
    arguments:
      - name: key_value
        type: string
        description: "SQL of the key (row key_value)."
