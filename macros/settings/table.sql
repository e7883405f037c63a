{% macro settings_table() -%}
    {#-
        The settings and their fields: section -> name -> entry. The checks in this folder read their names, choices and bounds here, and
        resequencer.settings_schema turns it into docs/settings.schema.json. Macro calls are slow, so the check of a list reads the table
        once and passes it on.
          kind                text, template, duration, timestamp, integer, number (above 0), boolean, choice, list, mapping, input (files
                              or a relation) or any; or a list of alternatives
          about               the description that editors show
          choices             the values of a choice, or the words that another kind also accepts
          least, most, below  the bounds; `below` is exclusive
          fields, each        the section that describes a mapping, or each item of a list
          without             the fields of that section that are rejected here, each with the reason
          names, names_from   the keys of a mapping; or the macro that defines the keys or the choices
          required            the field must be set
          or_empty            false, 0 and empty values mean the default
          messages_only       only resequencer__landing has this field
          is_advice           the field controls the advice, and changes no verdict
          example             its use, for error messages
    -#}
    {%- set outlets = ['released', 'bypass', 'failure', 'nohit'] -%}
    {%- do return({
        'settings': {
            'resequencer__landing': {'kind': 'mapping', 'fields': 'landing', 'about': 'Where messages arrive: files, Kafka or a Delta table.'},
            'resequencer__arrivals_relation': {'kind': 'text', 'about': 'A table or view to read instead of files.'},
            'resequencer__arrivals_cursor': {'kind': 'text', 'about': 'The ever-increasing column of that table.'},
            'resequencer__arrivals_cursor_by': {
                'kind': ['text', 'list'], 'about': 'The partition columns, if the cursor increases only within a partition.',
            },
            'resequencer__arrivals_lookback': {
                'kind': ['duration', 'integer'], 'about': 'How far below the newest cursor value to look for late rows.',
            },
            'resequencer__deliveries': {'kind': 'input', 'about': 'Where delivery outcomes arrive: {format, path} or {relation}.'},
            'resequencer__actions': {'kind': 'input', 'about': 'Where operator actions arrive: {format, path} or {relation}.'},
            'resequencer__columns': {
                'kind': 'mapping', 'names_from': 'canonical_columns',
                'about': 'A Spark SQL expression for each canonical column that needs one.',
            },
            'resequencer__passthrough_columns': {'kind': 'list', 'about': 'Fields of your own to show in every outlet.'},
            'resequencer__rulesets': {
                'kind': 'list', 'each': 'ruleset', 'about': 'How messages are ordered. The first ruleset that matches takes the message.',
            },
            'resequencer__ruleset_defaults': {
                'kind': 'mapping', 'fields': 'ruleset', 'about': 'Default fields for all rulesets.',
                'without': {
                    'name': 'each ruleset has its own',
                    'match': 'each ruleset has its own',
                    'type': 'only some rulesets can be claim rulesets',
                    'outlink': 'it turns off ordering for a ruleset',
                },
            },
            'resequencer__failover': {'kind': ['text', 'list'], 'about': 'Order groups that release all held messages in this run.'},
            'resequencer__subscriptions': {
                'kind': ['list', 'input'], 'each': 'subscription', 'about': 'Subscriptions, used instead of rulesets.',
            },
            'resequencer__pipelines': {'kind': 'list', 'about': 'Pipelines that choose the properties to route by.'},
            'resequencer__publisher': {
                'kind': 'mapping', 'names_from': 'default_publisher_expressions', 'about': 'SQL that says who published a message.',
            },
            'resequencer__message_identity': {
                'kind': 'choice', 'choices': ['message_id'],
                'about': 'Derives the uid of a message from its id, which must then be unique.',
            },
            'resequencer__route_by': {
                'kind': 'choice', 'choices': ['newest'], 'about': 'Makes --full-refresh route all messages by the current subscriptions.',
            },
            'resequencer__max_references': {
                'kind': 'integer', 'least': 1, 'about': 'A batch that would create more references stops before it writes.',
            },
            'resequencer__forwarding': {'kind': 'list', 'about': 'Rules that merge messages from several entities into one session.'},
            'resequencer__as_of': {'kind': 'timestamp', 'choices': ['now', 'newest'], 'about': 'The clock of the run.'},
            'resequencer__max_skipped_ranges': {
                'kind': 'integer', 'least': 1, 'about': 'How many ranges of skipped numbers each sequence remembers.',
            },
            'resequencer__max_undecodable': {
                'kind': 'integer', 'least': 0, 'about': 'The run fails if an expression raises an error on more records than this.',
            },
            'resequencer__batch': {'kind': 'integer', 'least': 1, 'about': 'An earlier batch, whose steps dbt show then displays.'},
            'resequencer__retain': {'kind': 'duration', 'about': 'How long to keep batches, closed sequences and raw records.'},
            'resequencer__keep_versions': {'kind': 'duration', 'about': 'How long to keep the files of old table versions.'},
            'resequencer__tidy_every': {'kind': 'integer', 'least': 2, 'most': 1000, 'about': 'The number of batches between cleanups.'},
            'resequencer__compile_from': {
                'kind': 'integer', 'least': 0, 'about': 'From this many rows on, Spark compiles queries to Java.',
            },
            'resequencer__progress_after': {'kind': 'duration', 'about': 'A run that lasts longer than this logs each step.'},
            'resequencer__python_models': {'kind': 'boolean', 'about': 'Whether to build Python models.'},
            'resequencer__advice': {'kind': 'boolean', 'about': 'Whether to build the models that analyse history.'},
            'resequencer__advice_slice': {
                'kind': 'duration', 'choices': ['auto'], 'about': 'The length of the slices of history that the advice compares.',
            },
            'resequencer__policies': {'kind': 'list', 'about': 'Policies to try on history.'},
            'resequencer__what_if_from': {'kind': 'timestamp', 'about': 'The start of the period to try policies on.'},
            'resequencer__what_if_to': {'kind': 'timestamp', 'about': 'The end of the period to try policies on.'},
            'resequencer__sequence_class': {'kind': 'text', 'about': 'SQL that splits the advice by class of sequence.'},
            'resequencer__throughput': {'kind': 'mapping', 'about': 'How consumers process released messages.'},
            'resequencer__producer': {'kind': 'text', 'about': 'SQL that identifies the sender of a message, for flow control.'},
            'resequencer__resend': {'kind': 'mapping', 'fields': 'resend', 'about': 'How to request missing numbers from the sender.'},
            'resequencer__counter': {'kind': 'mapping', 'about': 'Numbers the rows of a table: {relation, cursor, by, order_by}.'},
            'resequencer__all_features': {'kind': 'boolean', 'about': 'Enables all feature models and their unit tests.'},
            'resequencer__lean': {'kind': 'boolean', 'about': 'Builds only the views in use, and runs only the main tests.'},
            'resequencer__extra_views': {'kind': 'list', 'about': 'Further views to build with resequencer__lean.'},
            'resequencer__all_tests': {'kind': 'boolean', 'about': 'Enables all data tests with resequencer__lean.'},
            'resequencer__blocked_after': {'kind': 'duration', 'about': 'The test no_blocked_sequences warns of a longer wait.'},
            'resequencer__part_size': {'kind': 'any', 'about': 'Retired. It has no effect.'},
        },
        'ruleset': {
            'name': {'kind': 'text', 'required': true, 'about': 'A unique name of letters, digits and _ . : -'},
            'type': {'kind': 'choice', 'choices': ['sort', 'claim'], 'about': 'Whether its messages are sorted, or claim other messages.'},
            'match': {'kind': 'mapping', 'fields': 'match', 'about': 'The patterns that select its messages.'},
            'key': {'kind': ['template', 'list'], 'about': 'The template of the sort key, or a list of two.'},
            'key_type': {
                'kind': 'choice', 'names_from': 'key_types',
                'about': 'sequence (consecutive numbers), arrival (first in, first out) or a sorted type.',
            },
            'id': {'kind': 'template', 'about': 'The template that matches a claim to a message.'},
            'time_to_live': {'kind': 'duration', 'about': 'How long a claim is remembered.'},
            'group_by': {'kind': 'template', 'about': 'The template that identifies a sequence.'},
            'order_group': {'kind': 'text', 'about': 'Rulesets with the same order group share their sequences.'},
            'order': {
                'kind': ['choice', 'list'], 'choices': ['ascending', 'descending'], 'or_empty': true,
                'about': 'The sort order, or one for each part of the key.',
            },
            'start': {'kind': 'integer', 'choices': ['auto'], 'about': 'The first number.'},
            'start_after': {'kind': 'duration', 'about': 'How long start: auto waits before it chooses the first number.'},
            'step': {'kind': 'integer', 'least': 1, 'about': 'The distance between consecutive numbers.'},
            'wrap_at': {
                'kind': 'integer', 'least': 2, 'most': 4611686018427387904, 'about': 'For a counter that wraps: its largest value plus 1.',
            },
            'wrap_to': {'kind': 'integer', 'least': 0, 'about': 'The value that follows the largest.'},
            'bake_time': {'kind': 'duration', 'choices': ['auto'], 'about': 'How long to wait for a missing number.'},
            'session_timeout': {'kind': 'duration', 'about': 'Holds all messages until a session window of this length ends.'},
            'session_window': {'kind': 'choice', 'choices': ['sliding', 'tumbling'], 'about': 'The kind of session window.'},
            'session_size': {'kind': 'integer', 'least': 0, 'about': 'How many messages a sequence may hold at the end of a run.'},
            'on_overflow': {'kind': 'choice', 'choices': ['release', 'bypass', 'fail'], 'about': 'What happens beyond session_size.'},
            'heartbeat': {'kind': 'duration', 'about': 'Releases messages only at multiples of this duration.'},
            'on_gap': {'kind': 'choice', 'choices': ['wait', 'skip', 'stand_in', 'suspend'], 'about': 'What happens to a gap.'},
            'max_stand_ins': {'kind': 'integer', 'least': 1, 'most': 1000000, 'about': 'The largest gap that gets stand-ins.'},
            'stand_in': {'kind': 'mapping', 'fields': 'stand_in', 'about': 'The contents of stand-ins.'},
            'hold': {'kind': 'choice', 'choices': ['whole_sequence'], 'about': 'Releases nothing until the sequence is complete.'},
            'partial_after': {'kind': 'duration', 'about': 'With hold: releases an incomplete sequence this long after its first arrival.'},
            'duplicates': {'kind': 'choice', 'choices': ['bypass', 'release', 'replace'], 'about': 'What happens to duplicates.'},
            'reopen': {'kind': 'boolean', 'about': 'Lets a closed sequence start again.'},
            'reopen_after': {'kind': 'duration', 'about': 'How long after a sequence closes a repeated number is still a duplicate.'},
            'restart': {'kind': 'mapping', 'fields': 'restart', 'about': 'How to detect a sender restart.'},
            'max_gap': {'kind': 'integer', 'least': 1, 'about': 'A number more than this above the highest is bypassed.'},
            'unique_ids': {'kind': 'duration', 'about': 'A message_id that arrives again within this duration is a duplicate.'},
            'span_to': {'kind': 'template', 'about': 'The template of the last number that a message covers.'},
            'previous': {'kind': 'template', 'about': 'The template of the key of the previous message.'},
            'delivery': {
                'kind': 'choice', 'choices': ['unacknowledged', 'acknowledged'], 'or_empty': true,
                'about': 'Whether a message waits for the previous delivery.',
            },
            'on_failure': {
                'kind': 'choice', 'choices': ['suspend', 'dead_letter', 'park', 'terminate', 'fail'], 'or_empty': true,
                'about': 'What happens after a failed delivery.',
            },
            'max_attempts': {'kind': 'integer', 'least': 1, 'most': 1000, 'about': 'The number of automatic delivery attempts.'},
            'retry_after': {'kind': 'duration', 'about': 'The first wait between attempts. It doubles each time.'},
            'expire_after': {'kind': 'duration', 'about': 'Closes a sequence after this much inactivity.'},
            'bake_time_min': {'kind': 'duration', 'about': 'The lower bound of bake_time: auto.'},
            'bake_time_max': {'kind': 'duration', 'about': 'The upper bound of bake_time: auto.'},
            'bake_time_initial': {'kind': 'duration', 'about': 'The first value of bake_time: auto.'},
            'outlink': {'kind': 'text', 'about': 'Sends messages straight to bypass or nohit. Their names in outlets work too.'},
            'key_substitution': {'kind': ['text', 'list'], 'about': 's/regex/replacement/, applied to the key.'},
            'max_ahead': {'kind': 'duration', 'about': 'An arrived_at more than this ahead of the clock is replaced by the clock.'},
            'time_pattern': {'kind': 'text', 'about': 'A Spark datetime pattern for key_type: time.'},
            'set_properties': {'kind': 'mapping', 'about': 'Properties to set on released messages: {name: template}.'},
            'format': {'kind': 'list', 'each': 'format', 'about': 'Operations to apply to released messages.'},
            'acknowledge': {'kind': 'choice', 'choices': ['on_hold', 'on_exit'], 'about': 'When the source may delete a message.'},
            'summary': {'kind': 'list', 'about': 'The properties to show in resequencer__ruleset_status.'},
            'mask': {'kind': 'list', 'about': 'The properties to hide in resequencer__ruleset_status.'},
            'outlets': {'kind': 'mapping', 'names': outlets, 'about': 'Other names for the outlets in resequencer__handover.'},
            'capacity': {
                'kind': ['integer', 'mapping'], 'names': outlets, 'least': 1, 'most': 1000000000,
                'about': 'How many messages an outlet hands over per run.',
            },
            'partition': {
                'kind': ['integer', 'mapping'], 'names': outlets, 'least': 1, 'most': 1000000000,
                'about': 'The share of the capacity that is reserved for this ruleset.',
            },
            'target_late_rate': {
                'kind': 'number', 'below': 1, 'is_advice': true, 'about': 'The share of late messages that the advice aims for.',
            },
            'target_confidence': {'kind': 'number', 'below': 1, 'is_advice': true, 'about': 'The confidence of meeting target_late_rate.'},
            'late_cost': {'kind': 'number', 'is_advice': true, 'about': 'The cost of one late message.'},
            'wait_cost': {'kind': 'number', 'is_advice': true, 'about': 'The cost of one second of waiting per message.'},
        },
        'match': {
            'properties': {'kind': 'list', 'about': 'Groups of {property: regex}. All patterns of one group must match.'},
            'not_properties': {'kind': 'list', 'about': 'Groups of {property: regex} that exclude a message.'},
            'body': {'kind': 'list', 'about': 'Lists of regular expressions. All of one list must match the body.'},
            'not_body': {'kind': 'list', 'about': 'Lists of regular expressions that exclude a message by its body.'},
        },
        'restart': {
            'backward': {
                'kind': 'integer', 'least': 0, 'example': 'backward: 100',
                'about': 'How far a number may be behind the highest of its epoch.',
            },
            'forward': {
                'kind': 'integer', 'least': 0, 'example': 'forward: 1000',
                'about': 'How far a number may be ahead of the highest of its epoch.',
            },
            'silence': {'kind': 'duration', 'example': 'silence: 10m', 'about': 'The pause that indicates a restart.'},
            'repeat': {'kind': 'boolean', 'example': 'repeat: true', 'about': 'Whether a repeated number can indicate a restart.'},
            'declared_by': {
                'kind': 'text', 'example': 'declared_by: is_birth', 'about': 'The property that is true in a message that declares a restart.',
            },
            'within': {'kind': 'duration', 'example': 'backward: 100, within: 5s', 'about': 'How long a restart waits for confirmation.'},
        },
        'stand_in': {
            'body': {'kind': 'text', 'about': 'The body. It may contain ##sequence_id## and ##sequence_number##.'},
            'properties': {'kind': 'mapping', 'about': 'The properties: {name: text}.'},
        },
        'format': {
            'field': {'kind': 'text', 'required': true, 'about': 'body, message_type or the name of a property.'},
            'template': {'kind': 'text', 'about': 'The template of the new value.'},
            'substitution': {'kind': 'any', 'about': 's/regex/replacement/, or a list of them.'},
        },
        'landing': {
            'format': {
                'kind': 'choice', 'choices': ['json', 'csv', 'parquet', 'avro', 'text', 'hl7', 'fix', 'kafka', 'delta'],
                'about': 'The format of the source.',
            },
            'path': {'kind': 'text', 'about': 'A folder, file or glob that Spark can read.'},
            'options': {'kind': 'mapping', 'or_empty': true, 'about': 'The Spark options of the format.'},
            'schema': {'kind': 'text', 'about': 'A Spark DDL schema of the records.'},
            'records': {'kind': 'text', 'messages_only': true, 'about': 'SQL that splits value into an array of records.'},
            'read_once': {'kind': 'boolean', 'messages_only': true, 'about': 'Whether each file is read only once, even if it changes.'},
            'max_record_size': {
                'kind': 'integer', 'least': 1000, 'messages_only': true, 'about': 'The size limit of a record, in characters.',
            },
            'max_unpacked_size': {'kind': 'integer', 'least': 1, 'about': 'The most bytes that a compressed file or archive may unpack to.'},
            'relation': {'kind': 'text', 'messages_only': true, 'about': 'The name of a Delta table, instead of its path.'},
            'value': {'kind': 'mapping', 'fields': 'kafka_value', 'messages_only': true, 'about': 'How to decode Kafka values.'},
        },
        'kafka_value': {
            'format': {'kind': 'choice', 'choices': ['avro', 'protobuf', 'json'], 'about': 'The format of the values.'},
            'registry': {'kind': 'mapping', 'about': "The options of the schema registry's client, such as {url: …}."},
            'schemas': {'kind': 'mapping', 'about': 'The file of each schema id, such as {7: order.avsc}.'},
            'schema': {'kind': 'text', 'about': 'The schema file of values without a frame.'},
            'framed': {'kind': 'boolean', 'about': 'With false, values that begin like a frame are decoded with schema.'},
            'message': {'kind': 'text', 'about': 'The full name of the Protobuf message in that file.'},
            'accept_undecodable': {'kind': 'boolean', 'about': 'With true, any number of undecodable values become failures.'},
        },
        'resend': {
            'chunk': {'kind': 'integer', 'least': 1, 'most': 1000000, 'about': 'How many numbers one request may cover.'},
            'attempts': {'kind': 'integer', 'least': 1, 'most': 1000, 'about': 'How often a request is made.'},
            'wait': {'kind': 'duration', 'about': 'The wait after the first attempt.'},
            'factor': {'kind': 'number', 'least': 1, 'most': 1000, 'about': 'Each wait is the previous wait times this factor.'},
            'most': {'kind': 'integer', 'least': 1, 'most': 100000, 'about': 'The maximum number of requests per sequence.'},
        },
        'subscription': {
            'name': {'kind': 'text', 'required': true, 'about': 'A unique name of ASCII letters, digits and _ . : -'},
            'service': {'kind': 'text', 'about': 'Who processes the messages.'},
            'class': {'kind': 'text', 'about': 'The kind of service, such as send_port or orchestration.'},
            'host': {'kind': 'text', 'about': 'Where the service runs.'},
            'kind': {
                'kind': 'choice', 'choices': ['activation', 'instance'],
                'about': 'Whether a message starts an instance, or goes to one that waits for it.',
            },
            'status': {
                'kind': 'choice', 'choices': ['started', 'stopped', 'unenlisted'],
                'about': 'stopped suspends its messages, and unenlisted matches nothing.',
            },
            'match': {'kind': ['mapping', 'list'], 'choices': ['all', 'unrouted'], 'about': 'One or more groups {property: condition}.'},
            'filter': {'kind': 'text', 'about': 'A Service Bus filter, used instead of match.'},
            'correlate': {'kind': 'list', 'about': 'Messages with the same values of these properties go to one instance.'},
            'once': {'kind': 'boolean', 'about': 'Ends an instance subscription after its first message.'},
            'delivery': {
                'kind': 'choice', 'choices': ['unacknowledged', 'acknowledged'],
                'about': 'Whether a message stays in the queue until its outcome is reported.',
            },
            'priority': {'kind': 'integer', 'least': 1, 'most': 10, 'about': 'The priority. 1 comes first.'},
            'on_unenlist': {
                'kind': 'choice', 'choices': ['keep', 'terminate'], 'about': 'What happens to its open messages when it is unenlisted.',
            },
            'addressable': {'kind': 'boolean', 'about': 'Also matches messages whose property SPTransportID is its name.'},
            'ordered': {
                'kind': 'mapping', 'fields': 'ruleset', 'about': 'Orders its messages by the fields of a ruleset.',
                'without': {
                    'name': 'the subscription already has a name',
                    'match': 'the match of the subscription selects its messages',
                    'outlink': 'an ordered subscription always orders its messages',
                    'order_group': 'each subscription has its own sequences',
                    'max_ahead': 'a message enters the queue when it is routed',
                },
            },
        },
    }) -%}
{%- endmacro %}

{% macro known_settings() -%}
    {%- do return(settings_table().settings | list) -%}
{%- endmacro %}

{% macro key_types() -%}
    {#-
        The key types. To add a type, add an entry. `sequence` has consecutive numbers, `arrival` has no key, and the others are only
        sorted.
          wrong  the failure detail for a key that is not of the type
          field  the ledger orders by a bigint; other types are ranked by their value, stored as a decimal, double or string
          value  SQL for that value, with `{}` for the key's text, or null for an invalid key; without it, _key_part_value reads the key
        Infinity is invalid, because as a threshold it would make every later key late. -0 equals 0. Text is ordered by its UTF-8 bytes.
    -#}
    {%- do return({
        'sequence': {'wrong': 'not a whole number of 64 bits'},
        'long': {'wrong': 'not a whole number of 64 bits'},
        'integer': {'wrong': 'not a whole number of 32 bits'},
        'double': {
            'wrong': 'not a finite number of 64 bits',
            'field': 'double',
            'value': "case when {} rlike '^\\\\s*[+-]?([0-9]+([.][0-9]*)?|[.][0-9]+)([eE][+-]?[0-9]+)?\\\\s*$'"
                ~ " and abs(try_cast({} as double)) < double('infinity') then try_cast({} as double) + 0.0D end",
        },
        'decimal': {'wrong': 'not a decimal of at most 20 digits before the point and 18 after it', 'field': 'decimal'},
        'numeral': {'wrong': 'not a whole number', 'field': 'string'},
        'string': {'wrong': 'no text', 'field': 'string', 'value': '{}'},
        'time': {'wrong': 'not a time in the form of time_pattern, or in a standard form', 'field': 'decimal'},
        'arrival': {'wrong': 'no arrival time'},
    }) -%}
{%- endmacro %}
