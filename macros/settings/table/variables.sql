{% macro variable_sections() -%}
# The variables. Their order is part of the hash that state:modified compares (config_with_settings).
#   one_run     the setting is meant for one run, so that hash leaves it out
#   in_project  the value in dbt_project.yml, if it is not the default
settings:
  resequencer__landing: {kind: mapping, fields: *landing, deferred: true, in_project: {format: json, path: seeds/landing},
    see: files, about: "Where messages arrive: files, Kafka topics or a Delta table."}
  resequencer__arrivals_relation: {kind: relation, see: inputs#tables,
    about: "A table or view to read instead."}
  resequencer__arrivals_cursor: {kind: column, unset: required with a relation,
    about: "The ever-increasing column of that table: whole numbers, timestamps or dates, also as text."}
  resequencer__arrivals_cursor_by: {kind: list, each: {kind: column}, or_one: true, filled: true, unique: true, gives: [landing],
    see: inputs#partitions, about: "The partition columns, if the cursor increases only within a partition."}
  resequencer__arrivals_lookback: {kind: distance, as: lookback, unset: no limit, see: inputs#late-rows,
    about: "How far below the newest cursor value to look for late rows. It limits the cost for a very large table."}
  resequencer__deliveries: {kind: input, deferred: true, see: deliveries,
    about: "Where delivery outcomes arrive."}
  resequencer__actions: {kind: input, deferred: true, see: deliveries#actions,
    about: "Where operator actions arrive."}
  resequencer__columns: {kind: mapping, default: {}, in_project: {}, see: inputs#columns,
    names: [message_id, sequence_id, sequence_number, sequence_total, is_last, arrived_at, message_type, properties, body, parts],
    each: {kind: term, rendered: true, example: "get_json_object(_raw, '$.id')"},
    about: "A Spark SQL expression over the raw record, for each canonical column that needs one."}
  resequencer__passthrough_columns: {kind: list, fields: *passthrough_column, or_name: true, deferred: true,
    example: "[region, {name: amount, type: double}]", see: settings#passthrough-columns,
    about: "Fields of your own to show in every outlet."}

  resequencer__rulesets: {kind: list, fields: *ruleset, filled: true, deferred: true, example: "[{name: orders, bake_time: 60s}]",
    unset: "one for all messages, without a bake time", see: settings#rulesets,
    about: "How messages are ordered. The first ruleset that matches takes the message."}
  resequencer__ruleset_defaults: {kind: mapping, fields: *ruleset, or_empty: true, deferred: true, gives: [rulesets],
    example: "{bake_time: 60s, session_size: 1000}", see: ordering-options#defaults,
    about: "Default fields for all rulesets. Subscriptions cannot have them.",
    without: {
      name: each ruleset has its own, match: each ruleset has its own,
      type: only some rulesets can be claim rulesets, outlink: it turns off ordering for a ruleset}}
  resequencer__failover: {kind: list, each: {kind: name}, or_one: true, filled: true, deferred: true, one_run: true,
    gives: [rulesets], see: ordering-options#failover,
    about: "Order groups that release all held messages. Pass it in `--vars` for one run."}

  resequencer__subscriptions: {kind: list, fields: *subscription, or_input: true, deferred: true, see: settings#subscriptions,
    example: "[{name: orders, match: {message_type: order}}], or {relation: raw.subscriptions}",
    about: "Subscriptions, used instead of rulesets. `{relation}` or `{format, path, options}` reads them from a table or files."}
  resequencer__pipelines: {kind: list, fields: *pipeline, deferred: true, unset: all properties, see: settings#pipelines,
    example: "[{name: XMLReceive, from: [edi], promote: [message_type, amount]}]",
    about: "Pipelines that choose the properties to route by."}
  resequencer__publisher: {kind: mapping, fields: *publisher, default: {}, unset: read from properties, see: settings#pipelines,
    about: "SQL that says who published a message."}
  resequencer__message_identity: {kind: choice, choices: [message_id], unset: its place in the file or table,
    about: "Derives a message's uid from its id, which must then be unique. A run warns of a repeated id of new and open messages."}
  resequencer__route_by: {kind: choice, choices: [newest], unset: those in force at the time,
    about: "Makes `--full-refresh` route all messages by the current subscriptions."}
  resequencer__max_references: {kind: integer, least: 1, unset: no limit,
    about: "A batch, `reroute` or `backfill` stops if it would create more references, one per message and subscription."}
  resequencer__forwarding: {kind: list, fields: *forwarding_rule, deferred: true, see: forwarding,
    example: "[{name: sessions, filter: EXISTS(SessionName), set: 'SessionId = {SessionName}'}]",
    about: "Rules that merge messages from several entities into one session."}

  resequencer__as_of: {kind: timestamp, choices: [now, newest], as: clock, one_run: true, see: how-it-works#the-clock,
    unset: "`newest` if records have their own times, otherwise `now`", about: "The run's clock. `newest` is the latest `arrived_at`."}
  resequencer__max_lag: {kind: duration, as: max_lag_us, unset: no limit, see: how-it-works#the-clock,
    about: "How far the clock `newest` may be behind the current time."}
  resequencer__expired_rows: {kind: choice, choices: [drop, keep], one_run: true, gives: [], unset: the refresh stops,
    about: "What a full refresh does with stored rows that their input no longer has. Only a model of final verdicts can keep them."}
  resequencer__accept_bad_load: {kind: boolean, default: false, one_run: true, gives: [],
    about: "Whether a model of final verdicts or a state table goes on, although most rows of a load are bad."}
  resequencer__max_skipped_ranges: {kind: integer, least: 1, default: 1000,
    about: "How many ranges of skipped numbers each sequence remembers."}
  resequencer__max_undecodable: {kind: integer, least: 0, default: 1000, see: inputs#bad-records,
    about: "The run fails if an expression raises an error on more records than this."}
  resequencer__batch: {kind: integer, least: 1, one_run: true, see: customizing#find-why-a-message-was-late,
    about: "An earlier batch, whose steps `dbt show` then displays. A run rejects it."}
  resequencer__retain: {kind: duration, as: retain_us, unset: forever, see: operations#retention,
    about: "How long to keep batches, closed sequences and raw records."}
  resequencer__keep_versions: {kind: duration, default: 1d, gives: [],
    about: "How long to keep the files of old table versions, with a minimum of `1h`. It is read when a table is created."}
  resequencer__tidy_every: {kind: integer, least: 2, most: 1000, default: 16, see: operations#cleanup,
    about: "The number of batches between cleanups."}
  resequencer__compile_from: {kind: integer, least: 0, default: 100000,
    about: "Spark compiles queries to Java from this many messages and sequences on. Fewer are interpreted faster. `0` always compiles."}
  resequencer__progress_after: {kind: duration, default: 10s, as: progress_after_us,
    about: "A run that lasts longer than this logs each step."}
  resequencer__python_models: {kind: boolean, default: true,
    about: "Whether to build Python models. They need an adapter that can run them."}

  resequencer__advice: {kind: boolean, default: false, see: advice,
    about: "Whether to build the models that analyse history. They read all of it."}
  resequencer__advice_slice: {kind: duration, least: 1s, choices: [auto], means: {auto: null}, default: auto, as: advice_slice_us,
    about: "The length of the slices of history that the advice compares."}
  resequencer__policies: {kind: list, fields: *policy, deferred: true, example: "[{name: patient, bake_time: 10m}]",
    about: "Policies to try on history."}
  resequencer__what_if_from: {kind: timestamp, unset: the first arrival,
    about: "The start of the period to try policies on."}
  resequencer__what_if_to: {kind: timestamp, unset: the last arrival,
    about: "The end of the period to try policies on."}
  resequencer__sequence_class: {kind: sql, example: "properties['tenant']",
    about: "SQL over the ledger's columns that splits the advice by class of sequence."}
  resequencer__throughput: {kind: mapping, fields: *throughput, deferred: true, example: "{service_time: 100ms, wait: 1s}",
    unset: measured from deliveries, about: "How consumers process released messages."}

  resequencer__producer: {kind: sql, default: "properties['producer']", if_null: "null", see: flow-control,
    about: "SQL that identifies a message's sender, for flow control."}
  resequencer__resend: {kind: mapping, fields: *resend, example: "{chunk: 100}, or {} for the defaults",
    unset: no requests, see: flow-control#resend-requests, about: "How to request missing numbers from the sender."}
  resequencer__counter: {kind: mapping, fields: *counter, see: counter,
    example: "{relation: raw.events, cursor: load_id, by: device, order_by: received_at}",
    about: "Numbers the rows of a table."}

  resequencer__all_features: {kind: boolean, default: false,
    about: "Enables all feature models, views and their unit tests. Results do not change."}
  # The models' YAML reads the `literal` settings too. There, any text would count as true.
  resequencer__lean: {kind: boolean, literal: true, default: false, see: tables#lean-projects,
    about: "Builds only the views in use, and runs only the main tests. It is recommended. Write it without quotes or Jinja."}
  resequencer__extra_views: {kind: list, each: {kind: text}, default: [], or_empty: true, example: "[session_history]",
    about: "Further views for a lean project."}
  resequencer__all_tests: {kind: boolean, literal: true, default: false, see: operations#continuous-integration,
    about: "Enables all data tests in a lean project."}
  resequencer__blocked_after: {kind: duration, default: 1h, as: blocked_after_us,
    about: "The test `no_blocked_sequences` warns if a message has waited longer than this."}
{%- endmacro %}
