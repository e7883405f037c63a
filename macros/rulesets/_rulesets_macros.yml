version: 2

macros:
  - name: by_ruleset
    docs: {show: false}
    description: >
      SQL for an expression that depends on a message's ruleset: a case over the column ruleset, or the plain expression if all rulesets
      agree.
    arguments:
      - name: part
        type: string
        description: "Which expression of ruleset_expression."
  - name: check_compiling
    docs: {show: false}
    description: Stops the run if Spark cannot compile a pattern. Many are tried in one query.
    arguments:
      - name: patterns
        type: dict[string, any]
        description: "SQL that tries a pattern, with {setting, pattern, remedy}."
  - name: check_patterns
    docs: {show: false}
    description: >
      Stops the run if Spark cannot compile a pattern of a ruleset: regular expressions, substitutions and time patterns. All are tried in
      one query.
    arguments:
      - name: rulesets
        type: list[dict[string, any]]
        description: "The rulesets, checked."
      - name: setting
        type: string
        description: "Name of the list, as errors show it."
  - name: composite_number
    docs: {show: false}
    description: >
      SQL that turns a two-part key into one consecutive number: first part x wrap_at + second part. Null if a part is not a number, or the
      second is out of bounds.
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets, with key_type sequence and two key templates."
  - name: field_expression
    docs: {show: false}
    description: 'SQL for what a name in a template stands for, as text: a canonical column, else a property.'
    arguments:
      - name: name
        type: string
        description: "The name."
  - name: format_faults
    docs: {show: false}
    description: 'SQL for the fields that cause a Spark error in one formatting step: an array of structs (field, detail).'
    arguments:
      - name: step
        type: any
        description: "`set` for set_properties, else the place of an operation in `format`."
  - name: format_values
    docs: {show: false}
    description: "The fields of a ruleset's message after one formatting step, as {field: SQL}."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "The ruleset."
      - name: step
        type: any
        description: "`set` for set_properties, else the place of an operation in `format`."
  - name: formatted_field
    docs: {show: false}
    description: 'SQL for a column after one step of formatting: set_properties, or an operation of format.'
    arguments:
      - name: column
        type: string
        description: "message_type, properties or body."
      - name: step
        type: any
        description: "The text set, for set_properties; else the position of the operation in format."
  - name: formatted_rows
    docs: {show: false}
    description: >
      A relation of released messages after their rulesets' set_properties and format. If no ruleset formats anything, it is the given
      relation.
    arguments:
      - name: relation
        type: string
        description: "Messages with ruleset, message_type, properties, body and is_stand_in."
      - name: with_faults
        type: bool
        description: Whether to add the column format_faults, with the fields that caused a Spark error. The default is false.
  - name: handed_over_rows
    docs: {show: false}
    description: >
      A query that adds handover_batch_id: the batch that hands each row over, if a batch hands over at most capacity messages per queue.
    arguments:
      - name: relation
        type: string
        description: "Rows with queue, capacity and batch_id."
      - name: order
        type: string
        description: "SQL ordering within a queue; it begins with batch_id."
      - name: count
        type: string
        description: SQL for how many messages a row stands for; by default 1.
  - name: has_backlog
    docs: {show: false}
    description: Whether messages still wait at an outlet with a capacity after a batch.
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: batch_number
        type: int
        description: "Number of the batch."
  - name: has_mode
    docs: {show: false}
    description: 'Whether any order group uses a mode: its field is set and not false. Unused modes are not compiled.'
    arguments:
      - name: field
        type: string
        description: "Name of a field of order_groups()."
  - name: is_acknowledged_on_hold
    docs: {show: false}
    description: "SQL condition: the message's ruleset allows its source to forget it as soon as it is held."
  - name: algorithm_of
    docs: {show: false}
    description: The algorithm that computes when the messages of an order group are ready.
    arguments:
      - name: group
        type: dict[string, any]
        description: "The order group, as order_groups has it."
  - name: key_number
    docs: {show: false}
    description: SQL for a key as a bigint in its own order. Null if the text is not a key of its type, or where the type has no bigint.
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: text
        type: string
        description: SQL for the key as text.
  - name: key_part_row
    docs: {show: false}
    description: SQL for one part of a key as a row (key_part), from its value.
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: value
        type: string
        description: SQL for the value, as key_part_value has it.
  - name: key_part_value
    docs: {show: false}
    description: >
      SQL for one part of a key as a value in its own order: a double, a decimal or a text. Null if the text is not a key of its type.
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: text
        type: string
        description: SQL for the key as text.
  - name: key_time
    docs: {show: false}
    description: SQL for a time key as decimal microseconds since 1970, with three places for nanoseconds. Null if the text is not a time.
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets, with key_type time."
      - name: text
        type: string
        description: SQL for the key as text.
  - name: key_value
    docs: {show: false}
    description: >
      SQL for a key of one or two parts as a value in its own order. Null if it is not a key of its type, or has a bigint (key_number).
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
  - name: key_value_text
    docs: {show: false}
    description: SQL for a key value as text; the two parts of a composite key have a slash between them.
    arguments:
      - name: value
        type: string
        description: SQL for the key value.
  - name: lacking_besides
    docs: {show: false}
    description: SQL for the other columns that a record lacks, besides the given ones. It is '' if there are none.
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
        description: Further columns to leave out of the list of other missing columns. If none, that list is omitted.
  - name: literal_of_pattern
    docs: {show: false}
    description: The only text that a pattern such as ^order$ matches. None if it matches several.
    arguments:
      - name: pattern
        type: string
        description: "A regular expression."
  - name: looked_up_rulesets
    docs: {show: false}
    description: >
      The rulesets that are found by a join on property values, as {lookups, rests, places}. All are empty if there are too few rulesets for
      a join to pay.
  - name: matched_rows
    docs: {show: false}
    description: >
      Messages with ruleset, the name of the first ruleset they match (null if there is none), as a query. Many rulesets are found by joins
      on values of properties.
    arguments:
      - name: relation
        type: string
        description: "Messages."
  - name: matched_ruleset
    docs: {show: false}
    description: SQL for the name of the first ruleset that a message matches; null if there is none.
  - name: matched_value
    docs: {show: false}
    description: 'SQL for what a name in match.properties stands for, as text: a canonical column, else a property.'
    arguments:
      - name: name
        type: string
        description: "The name."
      - name: qualifier
        type: string
        description: The relation's name and a dot, to qualify columns. The default is empty.
  - name: matches_ruleset
    docs: {show: false}
    description: >
      SQL condition: a message matches a ruleset. All patterns of at least one group must match. Without groups, every message matches.
    arguments:
      - name: match
        type: dict[string, any]
        description: "The ruleset's match, checked: properties, not_properties, body and not_body, each a list of groups."
  - name: order_group_field
    docs: {show: false}
    description: "SQL for a field of a row's order group: a constant where all order groups agree, else a column of order_groups_join."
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
    description: SQL for the join with the order groups that order_group_field reads from. It is empty if all order groups agree.
    arguments:
      - name: rows_
        type: string
        description: "Name of the relation that is joined, which has order_group."
      - name: relation
        type: string
        description: SQL for the order groups as a relation.
  - name: order_groups_relation
    docs: {show: false}
    description: "The order groups as a query, one row each, with the columns of order_group_rows."
    arguments:
      - name: rulesets
        type: optional[list[dict[string, any]]]
        description: "The rulesets, checked; none for those of settings()."
  - name: outlets
    docs: {show: false}
    description: >
      The outlets that have a custom name or a capacity, as a list of {ruleset, verdict, outlet, queue, capacity}. The messages of a queue
      share one capacity.
  - name: outlets_relation
    docs: {show: false}
    description: "The outlets as a query with ruleset, verdict, outlet, queue and capacity."
  - name: rejection
    docs: {show: false}
    description: 'SQL for why a message is not ordered: a struct of outlet, reason and detail.'
    arguments:
      - name: reason
        type: optional[string]
        description: The reason; none if there is none to give.
      - name: detail
        type: string
        description: SQL for what exactly is wrong.
      - name: outlet
        type: string
        description: "The outlet the message goes to; by default failure."
  - name: ruleset_arms
    docs: {show: false}
    description: "The arms of a case over column ruleset, as SQL."
    arguments:
      - name: branches
        type: dict[string, list[string]]
        description: Ruleset names as SQL literals, grouped by their SQL expression.
  - name: ruleset_expression
    docs: {show: false}
    description: >
      SQL for one value that a ruleset derives from a message's columns. The parts number and value are null if the key is not of its type.
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: part
        type: string
        description: "order_group, group, has_group, key, first_key, second_key, outlink, claim, number, value or wrong_key."
  - name: rulesets_relation
    docs: {show: false}
    description: A query of the ruleset names, plus nohit for messages that match none.
  - name: sequence_steps
    docs: {show: false}
    description: "The distinct steps of the order groups whose numbers have no gaps, as a list."
  - name: shown_properties
    docs: {show: false}
    description: SQL for the message properties that a summary may show. These are the ruleset's summary properties, except those in mask.
  - name: substitution_expression
    docs: {show: false}
    description: SQL for a text after a substitution; null if the text is null.
    arguments:
      - name: expression
        type: string
        description: SQL for the text.
      - name: substitution
        type: optional[dict[string, any]]
        description: "The substitution, checked; none leaves the text as it is."
      - name: on_exit
        type: bool
        description: Whether the substitution runs when an outlet is read, instead of during a run. The default is false.
  - name: template_expression
    docs: {show: false}
    description: 'SQL for a ##name## template. Names are canonical columns or properties; the whole is null if one of them is missing.'
    arguments:
      - name: template
        type: string
        description: "The template."
      - name: missing
        type: optional[string]
        description: The replacement for a missing name. With none, a missing name makes the result null.
  - name: stand_in_contents
    docs: {show: false}
    description: The branches of a case that give a stand-in's body or properties by ruleset (stand_in). Empty if no ruleset sets them.
    arguments:
      - name: field
        type: string
        description: "body or properties."
  - name: stand_in_id
    docs: {show: false}
    description: "The message_id of a stand-in, as SQL: unique over all sequences, and known before it is released."
    arguments:
      - name: number
        type: string
        description: SQL for the number that it stands in for, as published.
      - name: ruleset
        type: string
        description: SQL for its ruleset.
      - name: group_key
        type: string
        description: SQL for its sequence.
      - name: epoch
        type: string
        description: SQL for its epoch. The id includes the epoch if it is above 1.
  - name: time_fraction
    docs: {show: false}
    description: >
      SQL for the digits of a fraction of a second in the text of a time, by its time_pattern. Null if they are not found; empty if the
      pattern has no more than six.
    arguments:
      - name: pattern
        type: string
        description: "The time_pattern."
      - name: text
        type: string
        description: SQL for the text.
  - name: turned_away
    docs: {show: false}
    description: SQL branches of a case over order_group and report that explain why actions have no effect in some order groups.
  - name: with_properties
    docs: {show: false}
    description: SQL for a message's properties with some of them set.
    arguments:
      - name: values
        type: dict[string, string]
        description: SQL for the new value of each name. A null value removes the property.
  - name: published_number
    docs: {show: false}
    description: SQL for the column sequence_number of a public model, over a row of the ledger. A time key gives microseconds since 1970.
    arguments:
      - name: of
        type: optional[string]
        description: "The relation that has the row, if there are several."
  - name: time_groups
    docs: {show: false}
    description: "The names of the order groups whose key is one time, as a list."
  - name: time_number
    docs: {show: false}
    description: SQL for a stored time key as whole microseconds since 1970.
    arguments:
      - name: key_value
        type: string
        description: SQL for the key (row key_value).
