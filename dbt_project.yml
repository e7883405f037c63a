# yaml-language-server: $schema=docs/settings.schema.json
name: resequencer
version: "0.9.0"
config-version: 2
require-dbt-version: [">=1.11.0", "<1.13.0"]
profile: resequencer

model-paths: [models]
macro-paths: [macros, standalone/macros]
seed-paths: [seeds]
test-paths: [tests]
clean-targets: [target, dbt_packages]
docs-paths: [models, standalone/macros]

flags:
  send_anonymous_usage_stats: false

on-run-start: "{{ start_run() }}"
on-run-end: "{{ end_run() }}"

models:
  resequencer:
    +materialized: resequencer_view
    +file_format: delta
    # Store each model's description in the catalog. For column descriptions, see docs/ledger/deployment.md.
    +persist_docs: {relation: true}
    +meta:
      # Do not recreate a view whose definition is unchanged.
      leave_unchanged: true
    # Tags select one stage of the lineage graph, as in `--select tag:ordering`.
    # models/overview.md explains the colours.
    staging: {+docs: &input {node_color: "#4a8fd6"}}
    routing: {+docs: *input}
    counter: {+docs: *input}
    batch: {+tags: [batch], +docs: &decision {node_color: "#7d8796"}}
    ordering: {+tags: [ordering], +docs: *decision}
    features: {+tags: [features], +docs: *decision}
    ledger: {+tags: [ledger], +docs: *decision, resequencer__ledger: {+docs: &state {node_color: "#d8402f"}}}
    delivery: {+tags: [delivery], +docs: &outlet {node_color: "#3c9d5b"}}
    outlets: {+tags: [outlets], +docs: *outlet}
    processors: {+docs: *outlet}
    sequences: {+docs: &sequences {node_color: "#bf8a12"}}
    flow: {+docs: *sequences}
    advice: {+docs: {node_color: "#9a63c4"}}
    messagebox: {+tags: [messagebox], +docs: {node_color: "#b0568c"}}

vars:
  # docs/reference/settings.md describes every setting.

  # Where messages arrive: files, Kafka topics or a Delta table.
  resequencer__landing: {format: json, path: seeds/landing}
  # A table or view to read instead.
  resequencer__arrivals_relation: null
  # The ever-increasing column of that table: whole numbers, timestamps or dates, also as text.
  resequencer__arrivals_cursor: null
  # The partition columns, if the cursor increases only within a partition.
  resequencer__arrivals_cursor_by: null
  # How far below the newest cursor value to look for late rows. It limits the cost for a very large table.
  resequencer__arrivals_lookback: null
  # Where delivery outcomes arrive.
  resequencer__deliveries: null
  # Where operator actions arrive.
  resequencer__actions: null
  # A Spark SQL expression over the raw record, for each canonical column that needs one.
  resequencer__columns: {}
  # Fields of your own to show in every outlet.
  resequencer__passthrough_columns: null
  # How messages are ordered. The first ruleset that matches takes the message.
  resequencer__rulesets: null
  # Default fields for all rulesets. Subscriptions cannot have them.
  resequencer__ruleset_defaults: null
  # Order groups that release all held messages. Pass it in --vars for one run.
  resequencer__failover: null
  # Subscriptions, used instead of rulesets. {relation} or {format, path, options} reads them from a table or files.
  resequencer__subscriptions: null
  # Pipelines that choose the properties to route by.
  resequencer__pipelines: null
  # SQL that says who published a message.
  resequencer__publisher: null
  # Derives a message's uid from its id, which must then be unique. A run warns of a repeated id of new and open messages.
  resequencer__message_identity: null
  # Makes --full-refresh route all messages by the current subscriptions.
  resequencer__route_by: null
  # A batch, reroute or backfill stops if it would create more references, one per message and subscription.
  resequencer__max_references: null
  # Rules that merge messages from several entities into one session.
  resequencer__forwarding: null
  # The run's clock. newest is the latest arrived_at.
  resequencer__as_of: null
  # How far the clock newest may be behind the current time.
  resequencer__max_lag: null
  # What a full refresh does with stored rows that their input no longer has. Only a model of final verdicts can keep them.
  resequencer__expired_rows: null
  # Whether a model of final verdicts or a state table goes on, although most rows of a load are bad.
  resequencer__accept_bad_load: false
  # How many ranges of skipped numbers each sequence remembers.
  resequencer__max_skipped_ranges: 1000
  # The run fails if an expression raises an error on more records than this.
  resequencer__max_undecodable: 1000
  # An earlier batch, whose steps dbt show then displays. A run rejects it.
  resequencer__batch: null
  # How long to keep batches, closed sequences and raw records.
  resequencer__retain: null
  # How long to keep the files of old table versions, with a minimum of 1h. It is read when a table is created.
  resequencer__keep_versions: 1d
  # The number of batches between cleanups.
  resequencer__tidy_every: 16
  # Spark compiles queries to Java from this many messages and sequences on. Fewer are interpreted faster. 0 always compiles.
  resequencer__compile_from: 100000
  # A run that lasts longer than this logs each step.
  resequencer__progress_after: 10s
  # Whether to build Python models. They need an adapter that can run them.
  resequencer__python_models: true
  # Whether to build the models that analyse history. They read all of it.
  resequencer__advice: false
  # The length of the slices of history that the advice compares.
  resequencer__advice_slice: auto
  # Policies to try on history.
  resequencer__policies: null
  # The start of the period to try policies on.
  resequencer__what_if_from: null
  # The end of the period to try policies on.
  resequencer__what_if_to: null
  # SQL over the ledger's columns that splits the advice by class of sequence.
  resequencer__sequence_class: null
  # How consumers process released messages.
  resequencer__throughput: null
  # SQL that identifies a message's sender, for flow control.
  resequencer__producer: properties['producer']
  # How to request missing numbers from the sender.
  resequencer__resend: null
  # Numbers the rows of a table.
  resequencer__counter: null
  # Enables all feature models, views and their unit tests. Results do not change.
  resequencer__all_features: false
  # Builds only the views in use, and runs only the main tests. It is recommended. Write it without quotes or Jinja.
  resequencer__lean: false
  # Further views for a lean project.
  resequencer__extra_views: null
  # Enables all data tests in a lean project.
  resequencer__all_tests: false
  # The test no_blocked_sequences warns if a message has waited longer than this.
  resequencer__blocked_after: 1h
