version: 2

macros:
  - name: canonical_columns
    docs: {show: false}
    description: "The columns that every record is decoded to, in order, as a list."
  - name: duration_us
    docs: {show: false}
    description: "A duration such as 500ms, 30s, 10m, 2h or 1d, in microseconds."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: "The duration."
  - name: has_ordered
    docs: {show: false}
    description: >
      Whether any subscription may be ordered: one in the list is, or subscriptions come from a table or files. It reads the var directly,
      because it is called while dbt parses.
  - name: has_subscriptions
    docs: {show: false}
    description: "Whether messages are routed to subscriptions: resequencer__subscriptions is set."
  - name: key_types
    docs: {show: false}
    description: >
      The key types, as {key_type: {wrong, field, value}}. wrong describes an invalid key. For types without a bigint, field and value say
      how the key is stored and read.
  - name: known_settings
    docs: {show: false}
    description: "The names of all settings, as a list."
  - name: nearest_name
    docs: {show: false}
    description: The candidate most similar to a name, or none if none is similar.
    arguments:
      - name: name
        type: string
        description: "The name as it was written."
      - name: candidates
        type: list[string]
        description: The valid names.
  - name: nearest_names
    docs: {show: false}
    description: 'The candidates sorted by similarity to a name, most similar first: {name, score}.'
    arguments:
      - name: name
        type: string
        description: "The name as it was written."
      - name: candidates
        type: list[string]
        description: The valid names.
  - name: names_elsewhere
    docs: {show: false}
    description: 'The names that SortNode, BizTalk and Service Bus use for ruleset fields: lower-case name -> {here, from}.'
  - name: partition_queue
    docs: {show: false}
    description: "Name of the queue that a ruleset's messages wait in at an outlet. Released messages share that of their order group."
    arguments:
      - name: ruleset
        type: dict[string, any]
        description: "One of settings().rulesets."
      - name: verdict
        type: string
        description: "released, bypass, failure or nohit."
  - name: plain_decimal
    docs: {show: false}
    description: >
      The canonical plain decimal text of a number. None unless it is a decimal with at most 20 digits before the point and 18 after it.
    arguments:
      - name: value
        type: any
        description: "The number, or a text."
  - name: publisher_expressions
    docs: {show: false}
    description: "The default expressions for a message's publisher, as {spool column: SQL over the message's columns}."
  - name: query_error
    docs: {show: false}
    description: Spark's error for a query, or none.
    arguments:
      - name: query
        type: string
        description: "The query."
  - name: remembered
    docs: {show: false}
    description: The result of a macro, computed once for all models of an invocation.
    arguments:
      - name: name
        type: string
        description: "Name under which the result is kept."
      - name: make
        type: any
        description: "The macro."
      - name: arguments
        type: list[any]
        description: "Its arguments."
  - name: resolved_rows
    docs: {show: false}
    description: 'Row types with all nested types resolved: row -> field -> type.'
    arguments:
      - name: rows_
        type: dict[string, any]
        description: Row -> field -> type. A type in braces names an earlier row.
  - name: rows_once
    docs: {show: false}
    description: The rows of a query, cached for the invocation.
    arguments:
      - name: query
        type: string
        description: "A statement of Spark SQL that gives rows."
  - name: setting_error
    docs: {show: false}
    description: Stops the run with an error about an invalid setting.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: problem
        type: string
        description: "What is wrong with it."
      - name: remedy
        type: string
        description: The valid alternatives.
  - name: settings
    docs: {show: false}
    description: >
      All settings, checked and with their defaults. It is the only macro that reads the vars. An invalid setting stops the run with its
      name and its valid values.
  - name: settings_table
    docs: {show: false}
    description: "The settings and their fields, with kinds, choices, bounds and descriptions: {section: {name: entry}}."
  - name: sql_text
    docs: {show: false}
    description: "A Spark SQL literal of a text. Nothing in the text is ever executed."
    arguments:
      - name: value
        type: any
        description: "The text; none becomes null."
  - name: sql_texts
    docs: {show: false}
    description: "Texts as SQL literals in parentheses, for in."
    arguments:
      - name: values
        type: list[string]
        description: "The texts."
  - name: subscription_definitions
    docs: {show: false}
    description: >
      The subscriptions as _subscription returns them, from the vars or the rows of a table or of files; none if none are set. Checked and
      read once per invocation. Empty while dbt only parses.
  - name: _advice_field_names
    docs: {show: false}
    description: The ruleset fields that control bake time advice, as a list. They change no verdict.
  - name: _arrival_setting
    docs: {show: false}
    description: Rejects ruleset fields that cannot be combined with key_type arrival.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
  - name: _advice_setting
    docs: {show: false}
    description: "The fields of _advice_field_names of a ruleset, checked, with their defaults. A bake time is advised by a target or by costs."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: fields
        type: dict[str, any]
        description: "The section of settings_table that describes the fields."
  - name: _auto_bake_time_setting
    docs: {show: false}
    description: The bounds of bake_time auto and its first value, as {from_us, to_us, initial_us}; none if the bake time is not auto.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
  - name: _boolean_setting
    docs: {show: false}
    description: "True or false, checked."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _capacity_setting
    docs: {show: false}
    description: "How many messages a run hands over, by outlet, as {outlet: number}. A single number applies to released."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: rule
        type: dict[str, any]
        description: "The entry of the field in settings_table."
  - name: _check_outlets
    docs: {show: false}
    description: >
      Stops the run if rulesets that share an outlet conflict: in its capacity, in partitions that leave no capacity for others, or in the
      outlet of one order group.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: rulesets
        type: list[dict[string, any]]
        description: "The rulesets, checked."
  - name: _checked_policies
    docs: {show: false}
    description: >
      The policies as _policies_setting returns them, checked once per invocation. Empty if resequencer__advice is false, or while dbt only
      parses.
  - name: _checked_rulesets
    docs: {show: false}
    description: "The rulesets as _rulesets_setting returns them, checked once per invocation. The default ruleset while dbt only parses."
  - name: _checked_settings
    docs: {show: false}
    description: Reads and checks the vars for settings().
  - name: _checked_subscriptions
    docs: {show: false}
    description: "The subscriptions as _subscriptions_setting returns them, checked once per invocation. While dbt only parses, a list of them is empty."
  - name: _choice_setting
    docs: {show: false}
    description: Checks that a value is one of a few words. The error suggests the nearest.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: choices
        type: list[string]
        description: "The words."
  - name: _claim_setting
    docs: {show: false}
    description: "Whether a ruleset claims, and what identifies its messages, as {is_claim, id, time_to_live_us}."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: mode
        type: dict[string, any]
        description: The result of _mode_setting for the ruleset.
      - name: fields
        type: dict[str, any]
        description: "The section of settings_table that describes the fields."
  - name: _columns_setting
    docs: {show: false}
    description: "resequencer__columns, checked: canonical column to SQL expression. Whether Spark can read the expressions is checked by check_columns."
    arguments:
      - name: value
        type: any
        description: The value from the vars.
      - name: is_stored
        type: bool
        description: "Whether records are copied into the arrivals table."
  - name: _correlate_setting
    docs: {show: false}
    description: The names of the correlation properties, as a list. BizTalk's names are translated.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _delivery_setting
    docs: {show: false}
    description: >
      A ruleset's checked delivery settings, as {delivers, is_reported, is_acknowledged, on_failure, max_attempts, retry_us, expire_us}.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: fields
        type: dict[str, any]
        description: "The section of settings_table that describes the fields."
  - name: _expression_setting
    docs: {show: false}
    description: "A SQL expression, or none. Whether Spark can read it is checked where it is used."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _format_setting
    docs: {show: false}
    description: The checked operations on an outgoing message, as a list of {field, template, substitutions}.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: fields
        type: dict[str, any]
        description: "The section of settings_table that describes the fields."
  - name: _input_setting
    docs: {show: false}
    description: >-
      The checked source of deliveries or actions. A table gives {setting, relation}, and files give the result of _landing_setting. None if
      the setting is empty.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _integer_setting
    docs: {show: false}
    description: "A whole number of 64 bits, checked."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: bounds
        type: dict[str, any]
        description: "The optional bounds least and most, as in an entry of settings_table."
  - name: _key_setting
    docs: {show: false}
    description: "The templates of a key, checked, as a list of one, or of two for a composite key."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _key_substitution_setting
    docs: {show: false}
    description: The substitutions of a key, checked, as a list with one for each of its parts, none if it has none.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: 'The value from the vars: one for all parts, or a list of two.'
      - name: parts
        type: integer
        description: "How many parts the key has."
  - name: _kafka_setting
    docs: {show: false}
    description: Stops the run if a Kafka landing is configured incorrectly.
    arguments:
      - name: value
        type: dict[string, any]
        description: The value from the vars.
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
  - name: _landing_setting
    docs: {show: false}
    description: A place where files land, checked, as {setting, format, path, options, schema, records}; none if the setting is empty.
    arguments:
      - name: value
        type: any
        description: The value from the vars.
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
  - name: _lookback_setting
    docs: {show: false}
    description: >
      The checked lookback distance below the cursor, as {number, us, text}. It is in whole numbers or microseconds, depending on how it is
      written.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _match_setting
    docs: {show: false}
    description: >-
      Which messages a ruleset takes, checked, as {properties, not_properties, body, not_body}, each a list of groups of patterns. A list
      matches if all patterns of any one group match.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: fields
        type: dict[str, any]
        description: "The section of settings_table that describes the fields."
  - name: _mode_setting
    docs: {show: false}
    description: >-
      How a ruleset decides when a message is released, checked, as a mapping: mode, bake_us, session_us, on_gap and the other fields that
      the macro's comment lists.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: key_type
        type: string
        description: "The ruleset's key_type."
      - name: is_composite
        type: bool
        description: "Whether its key has two parts."
      - name: table
        type: dict[str, any]
        description: "The result of settings_table."
  - name: _name_setting
    docs: {show: false}
    description: "A name of a ruleset, order group or outlet, checked."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _names_setting
    docs: {show: false}
    description: A checked list of property names. It is empty if the setting is empty.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _number_setting
    docs: {show: false}
    description: Checks a number above 0, which may have a fraction.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: below
        type: optional[float]
        description: The exclusive upper bound.
      - name: or_zero
        type: bool
        description: Whether it may be 0. The default is false.
  - name: _operand
    docs: {show: false}
    description: A predicate's operand as {type, value}, with the value as text. The type is the given one, or else the value's YAML type.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: operator
        type: string
        description: "The operator, such as ge."
      - name: value
        type: any
        description: "The value as it is written in the vars."
      - name: type
        type: any
        description: "text, number, boolean or time; none: the value's own."
  - name: _order_setting
    docs: {show: false}
    description: "The orders of the parts of a key, checked: a list of one, or of two where both are given."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: 'The value from the vars: ascending, descending, or a list of two.'
      - name: is_composite
        type: bool
        description: "Whether the key has two parts."
      - name: rule
        type: dict[str, any]
        description: "The entry of the field in settings_table."
  - name: _ordered_setting
    docs: {show: false}
    description: "How a subscription's messages are put in order, as {is_ordered, ordered, delivery}. The fields of ordered are checked as those of a ruleset."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The subscription as it is written in the vars."
      - name: subscription
        type: dict[string, any]
        description: "Its fields that are checked already."
      - name: table
        type: dict[str, any]
        description: "The result of settings_table."
  - name: _outlet_capacity
    docs: {show: false}
    description: "The capacity of an outlet, or none."
    arguments:
      - name: rulesets
        type: dict[string, any]
        description: "For each outlet name a ruleset that gives its capacity."
      - name: name
        type: string
        description: "Name of the outlet."
  - name: _outlets_setting
    docs: {show: false}
    description: "The names of the four outlets, checked, as {outlet: name}."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: rule
        type: dict[str, any]
        description: "The entry of the field in settings_table."
  - name: _outlink_setting
    docs: {show: false}
    description: "The outlet that a ruleset's messages go straight to, checked: bypass, nohit, or none if they are ordered."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: outlets
        type: dict[string, string]
        description: "The names of the outlets, as _outlets_setting returns them."
  - name: _partitioned_setting
    docs: {show: false}
    description: "A table whose cursor grows per partition only, checked, in the form of a landing place: {setting, format: table, relation, cursor, by, …}."
    arguments:
      - name: relation
        type: string
        description: "resequencer__arrivals_relation."
      - name: cursor
        type: string
        description: "resequencer__arrivals_cursor."
      - name: by
        type: any
        description: resequencer__arrivals_cursor_by as written in the vars.
  - name: _pipelines_setting
    docs: {show: false}
    description: "The receive pipelines, as a list of {name, sources, promoted, message_type}."
    arguments:
      - name: value
        type: any
        description: The value from the vars.
      - name: has_subscriptions
        type: bool
        description: "Whether there are subscriptions; without them pipelines have no effect."
  - name: _policies_setting
    docs: {show: false}
    description: "The policies of resequencer__policies, checked, as a list of {name, rulesets}, where the rulesets have the fields that the policy changes."
    arguments:
      - name: value
        type: any
        description: The value from the vars.
      - name: rulesets
        type: optional[list[dict[string, any]]]
        description: "The rulesets as they are written in the vars."
  - name: _predicates
    docs: {show: false}
    description: The predicates on one property, as a list of {property, operator, ignore_case, operands} with one entry per operator.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: name
        type: any
        description: "The property's name as it is written in the vars."
      - name: condition
        type: any
        description: "A value, a list of values, or a mapping from operator to value."
  - name: _publisher_setting
    docs: {show: false}
    description: "The expressions for a message's publisher, as {spool column: SQL over the message's columns}."
    arguments:
      - name: value
        type: any
        description: The value from the vars.
  - name: _resend_setting
    docs: {show: false}
    description: >
      How missing messages are requested again, checked, as {chunk, attempts, wait_us, factor, most}; none if the setting is empty.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _link_setting
    docs: {show: false}
    description: A ruleset's checked link settings (span_to, previous), as a mapping of the fields that the macro's comment lists.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: key_type
        type: string
        description: "The ruleset's key_type."
      - name: is_composite
        type: bool
        description: "Whether its key has two parts."
  - name: _restart_setting
    docs: {show: false}
    description: >
      A ruleset's checked settings restart, max_gap, reopen_after and unique_ids, as a mapping of the fields that the macro's comment lists.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: key_type
        type: string
        description: "The ruleset's key_type."
      - name: is_composite
        type: bool
        description: "Whether its key has two parts."
      - name: counter_count
        type: optional[integer]
        description: "How many numbers its counter has. None: it does not wrap."
      - name: table
        type: dict[str, any]
        description: "The result of settings_table."
  - name: _routing_property
    docs: {show: false}
    description: The name of a routing property. BizTalk's names are translated.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: name
        type: any
        description: "The name as it is written in the vars."
  - name: _routing_setting
    docs: {show: false}
    description: "The ruleset fields that read, route and format a message, checked, with their defaults."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: key_type
        type: string
        description: "The ruleset's key_type."
      - name: key_parts
        type: integer
        description: "How many parts its key has."
      - name: table
        type: dict[str, any]
        description: "The result of settings_table."
  - name: _ruleset
    docs: {show: false}
    description: "One ruleset, checked, with its defaults."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it until the ruleset's own name is known."
      - name: entry
        type: dict[string, any]
        description: "The ruleset as it is written in the vars."
      - name: table
        type: dict[str, any]
        description: "The result of settings_table."
  - name: _ruleset_entries
    arguments:
      - name: subscriptions
        type: optional[list[any]]
        description: Checked subscriptions, in place of those of this run.
    docs: {show: false}
    description: 'The unchecked rulesets: those in the vars, or the ordered subscriptions. None means one ruleset for everything.'
  - name: _rulesets_setting
    docs: {show: false}
    description: "The rulesets, checked, with their defaults, as a list. Also checks that rulesets of one order group agree."
    arguments:
      - name: value
        type: any
        description: The value from the vars.
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
  - name: _set_properties_setting
    docs: {show: false}
    description: "The properties that are set when a message is released, checked, as {name: template}."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _stand_in_setting
    docs: {show: false}
    description: The checked contents of stand-ins, as {body, properties}. None if they are not set.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The ruleset, as the vars have it."
      - name: fields
        type: dict[str, any]
        description: "The section of settings_table that describes the fields."
  - name: _slice_setting
    docs: {show: false}
    description: "How long a slice of history is, checked, in microseconds; none for auto."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _subscription
    docs: {show: false}
    description: A checked subscription with its defaults. Every key is always present.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The subscription as it is written in the vars."
      - name: table
        type: dict[str, any]
        description: "The result of settings_table."
  - name: _subscription_list
    docs: {show: false}
    description: "Subscriptions, checked one by one and together."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: "The list of them."
  - name: _subscription_match
    docs: {show: false}
    description: The checked match of a subscription, as {is_unrouted, groups, filter}.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: entry
        type: dict[string, any]
        description: "The subscription as it is written in the vars."
      - name: subscription
        type: dict[string, any]
        description: "Its fields that are checked already."
      - name: fields
        type: dict[str, any]
        description: "The section of settings_table that describes the fields."
  - name: _subscription_rows
    docs: {show: false}
    description: "The subscriptions that are rows of a table or of files, sorted by name."
    arguments:
      - name: input
        type: dict[string, any]
        description: The result of _input_setting.
  - name: _subscriptions_setting
    docs: {show: false}
    description: 'The subscriptions setting: none, a list, or the table or files that hold them.'
    arguments:
      - name: value
        type: any
        description: The value from the vars.
  - name: _substitution_setting
    docs: {show: false}
    description: "A substitution as Perl writes it, s/regex/replacement/ with the flags g and i, checked, as {text, pattern, replacement, group} for Java's regular expressions."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _template_names_setting
    docs: {show: false}
    description: 'Stops the run if a template has an unpaired ##, or a pair without a name.'
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: string
        description: "The template."
  - name: _template_setting
    docs: {show: false}
    description: "A template with at least one ##name##, checked."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: may_be_empty
        type: bool
        description: Whether it may be empty. The default is false.
  - name: _text_template_setting
    docs: {show: false}
    description: "A template that may be plain text, checked."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _throughput_setting
    docs: {show: false}
    description: The checked fields of resequencer__throughput, as a mapping. None if neither it nor resequencer__deliveries is set.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: has_deliveries
        type: bool
        description: Whether resequencer__deliveries is set, so that throughput can be measured from outcomes.
  - name: _timestamp_setting
    docs: {show: false}
    description: "The text of a timestamp, checked, or none. A timestamp without a zone is UTC."
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
      - name: or_now
        type: bool
        description: Whether it may be now or newest. The default is false.
  - name: _counter_setting
    docs: {show: false}
    description: The checked setting resequencer__counter, or none.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: value
        type: any
        description: The value from the vars.
  - name: _failing_over
    docs: {show: false}
    description: A ruleset as written, with a buffer size of zero if its order group fails over in this run.
    arguments:
      - name: entry
        type: any
        description: "The ruleset as it is written in the vars."
      - name: groups
        type: list[string]
        description: The result of _failover_setting.
  - name: _failover_setting
    docs: {show: false}
    description: The order groups that release all held messages in this run (resequencer__failover). The default is [].
    arguments:
      - name: entries
        type: list[any]
        description: "The rulesets as they are written in the vars, with their defaults."
  - name: _ruleset_defaults
    docs: {show: false}
    description: The default fields of every ruleset (resequencer__ruleset_defaults), checked one by one. The default is {}.
  - name: _with_defaults
    docs: {show: false}
    description: A ruleset as written in the vars, with defaults for its missing fields. An empty field overrides the default.
    arguments:
      - name: entry
        type: any
        description: "The ruleset as it is written in the vars."
      - name: defaults
        type: dict[string, any]
        description: The result of _ruleset_defaults.
  - name: _unknown_name_error
    docs: {show: false}
    description: >
      Stops the run with an error about an unknown field. It translates another system's name, or else suggests the three nearest.
    arguments:
      - name: setting
        type: string
        description: "Name of the setting, as errors show it."
      - name: name
        type: string
        description: "The field as it was written."
      - name: candidates
        type: list[string]
        description: The valid fields.
  - name: warn_of_retired_settings
    docs: {show: false}
    description: "Warns that resequencer__part_size has no effect, if it is set."
  - name: with_macros
    docs: {show: false}
    description: Expands the macro calls in double braces within a setting's expression. dbt does not render vars itself.
    arguments:
      - name: expression
        type: any
        description: "The expression, or none."
  - name: _with_macros
    docs: {show: false}
    description: Expands the macro calls within a setting's expression.
    arguments:
      - name: expression
        type: string
        description: "The expression."
  - name: text_pattern
    docs: {show: false}
    description: "The pattern of a text in Spark SQL, as a regular expression of Python: 'it\\'s', \"so\", r'raw\\'."
  - name: _passthrough_setting
    description: "The checked entries of resequencer__passthrough_columns."
    docs: {show: false}
    arguments:
      - {name: value, type: any, description: "The setting as written."}
  - name: _check_passthrough_alias
    description: "Stops the run unless every outlet can take a new column of this name."
    docs: {show: false}
    arguments:
      - {name: setting, type: string, description: "The entry, for the error."}
      - {name: alias, type: string, description: "The name of the column."}
      - {name: taken, type: "list[string]", description: "The names of the earlier entries, in lower case."}
  - name: _passthrough_type
    description: "The checked type of a passthrough column."
    docs: {show: false}
    arguments:
      - {name: setting, type: string, description: "The field, for the error."}
      - {name: value, type: string, description: "The type as written."}
  - name: passthrough_columns
    description: "The user's own columns: a list of {name, path, alias, type, transform_sql}."
    docs: {show: false}
  - name: carries_passthrough
    description: "Whether the ledger's rows have the column passthrough."
    docs: {show: false}
