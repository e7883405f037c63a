version: 2

macros:
  - name: carried_count
    docs: {show: false}
    description: 'The number of ledger rows that a batch reads: {open, closed}.'
    arguments:
      - name: ledger
        type: optional[relation]
        description: "The ledger, or none before the first run."
      - name: previous
        type: optional[integer]
        description: Number of the previous batch. None if no rows are carried.
  - name: carry_messages_whole
    docs: {show: false}
    description: >
      Sets or restores (post-hook) the session settings that keep a message's contents in one column until the last step of the ledger's
      query.
    arguments:
      - name: begins
        type: bool
        description: True applies the settings, and false restores them.
  - name: check_nothing_forgotten
    docs: {show: false}
    description: Stops a full refresh if retention has deleted batches. A rebuild needs every arrival, and the clock of each batch.
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
  - name: check_rebuilt_together
    docs: {show: false}
    description: Stops the run if the MessageBox has been built again with --full-refresh, and the ledger has not.
    arguments:
      - name: box
        type: optional[relation]
        description: "The MessageBox's table, or none."
      - name: routed_to
        type: optional[int]
        description: The newest MessageBox batch that the ledger has read, or none.
  - name: builds_only_package
    docs: {show: false}
    description: Whether this is a dbt build without a user's own models and tests.
  - name: compile_for_lake
    docs: {show: false}
    description: Makes Spark interpret the data tests and the summary of a small lake, until `compile_again`.
  - name: compile_again
    docs: {show: false}
    description: Restores the settings that compile_if_worthwhile changed (post-hook).
  - name: compile_if_worthwhile
    docs: {show: false}
    description: >
      Makes Spark compile later queries to Java if they process at least resequencer__compile_from rows, and interpret them otherwise. It
      lasts until compile_again.
    arguments:
      - name: row_count
        type: int
        description: The number of rows that the queries process.
  - name: forget_batches
    docs: {show: false}
    description: "Drops the partitions of batches older than resequencer__retain, and the raw records they ingested."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
  - name: forget_routed
    docs: {show: false}
    description: Deletes the MessageBox rows of messages whose records are deleted, and of instances that have ended.
    arguments:
      - name: routed_to
        type: string
        description: The number of the last MessageBox batch to delete, as text.
      - name: last
        type: string
        description: The number of the last ingest whose records are deleted, as text.
      - name: referenced
        type: string
        description: "Ingests whose messages are still needed (referenced_ingests): numbers, separated by commas."
  - name: forgotten_arrivals
    docs: {show: false}
    description: SQL for the ingest position up to which batches have been deleted. It is below every position if no batch has been deleted.
  - name: has_entered
    docs: {show: false}
    description: "Whether a row of resequencer__messagebox says that a message has entered the queue of an ordered subscription, as SQL."
  - name: ledger_dispositions
    docs: {show: false}
    description: 'The dispositions of ledger rows: those that are kept, and those that every batch copies (kept, carried).'
  - name: ledger_relation
    docs: {show: false}
    description: >
      The current ledger, for upstream steps that cannot ref() it. It has no rows before the first run or in a rebuild. Unit tests override
      it.
    arguments:
      - name: for_rebuild
        type: bool
        description: "Whether a rebuild reads it, too: for its batches and their clocks."
  - name: merge_groups
    docs: {show: false}
    description: "Writes the partitions of many batches as one, in one commit. Only the partition column changes."
    arguments:
      - name: relation
        type: relation
        description: "The table."
      - name: after
        type: int
        description: "Merge batches after this one, as tidy_after returns it."
      - name: number
        type: int
        description: "Merge up to this batch, and name the partition after it."
      - name: column
        type: string
        description: "The partition column that holds the batch."
      - name: kinds
        type: list[string]
        description: "Values of the other partition column to merge."
      - name: kind_column
        type: string
        description: "That other partition column."
  - name: model_relation
    docs: {show: false}
    description: >
      The table or view of a model, or none if it does not exist. It is found in the graph, so hooks can use it, which may not ref() a
      model.
    arguments:
      - name: name
        type: string
        description: "Name of the model."
  - name: newest_batch_number
    docs: {show: false}
    description: "The number of the newest batch, as SQL."
  - name: newest_group
    docs: {show: false}
    description: "The highest value of a partition column, or none. Spark answers it from the table's log, without reading rows."
    arguments:
      - name: relation
        type: optional[relation]
        description: The table; none if it does not exist.
      - name: column
        type: string
        description: "The partition column."
  - name: newest_messagebox_batch
    docs: {show: false}
    description: The MessageBox's newest batch as a dict, from its current row. None before the first run.
  - name: partitions_of_batch
    docs: {show: false}
    description: 'The number of partitions for a step of this batch that is distributed by sequence: one per about 60,000 rows.'
  - name: previous_batch
    docs: {show: false}
    description: The last run's batch, from the ledger's current row. None before the first run.
    arguments:
      - name: ledger
        type: optional[relation]
        description: "The ledger, or none."
  - name: has_session
    docs: {show: false}
    description: "Whether the adapter reads and sets the settings of the Spark session itself, without a statement."
  - name: session_setting
    docs: {show: false}
    description: "The value of a setting of the Spark session as text, or none."
    arguments:
      - name: name
        type: string
        description: "Name of the setting."
  - name: set_in_session
    docs: {show: false}
    description: "Sets a setting of the Spark session."
    arguments:
      - name: name
        type: string
        description: "Name of the setting."
      - name: value
        type: string
        description: Its value. None unsets it.
  - name: put_back
    docs: {show: false}
    description: Restores a session setting that set_for_now changed. If the session had no value of its own, Spark's default applies.
    arguments:
      - name: name
        type: string
        description: "Name of the setting."
  - name: referenced_ingests
    docs: {show: false}
    description: >
      The ingests whose messages the MessageBox still needs, as a list of numbers in text. A message is needed if it has an open reference
      or routing failure, is later than the clock, entered a queue recently, or is awaited or referenced by the ledger.
    arguments:
      - name: until_us
        type: int
        description: Messages that entered a queue since this time (microseconds since 1970) are still needed.
  - name: relation_there
    docs: {show: false}
    description: Like model_relation, but it looks up only this relation instead of listing the schema.
    arguments:
      - name: name
        type: string
        description: "Name of the model."
  - name: remove_old_versions
    docs: {show: false}
    description: "Deletes the files that only old versions of a table have."
    arguments:
      - name: relation
        type: relation
        description: "The table."
  - name: routed_bounds
    docs: {show: false}
    description: The extra fields of a ledger batch in a lake with subscriptions, as arguments of named_struct. Empty without subscriptions.
    arguments:
      - name: from_
        type: string
        description: SQL for the MessageBox batch after which it reads queue entries.
      - name: to_
        type: string
        description: SQL for the last MessageBox batch that it reads.
  - name: after_step
    docs: {show: false}
    description: Logs that a step has been computed. The adapter calls it.
    arguments:
      - name: name
        type: string
        description: The name of the step in the compiled query.
  - name: is_long_run
    docs: {show: false}
    description: "Whether this run has lasted for resequencer__progress_after, and is not quiet."
  - name: seconds_of_run
    docs: {show: false}
    description: "Seconds since this dbt command began."
  - name: say
    docs: {show: false}
    description: Logs the progress of a long run, with the seconds since its start and since the previous step.
    arguments:
      - name: text
        type: string
        description: The progress message.
  - name: set_for_now
    docs: {show: false}
    description: Changes a session setting, and saves the session's own value for put_back. It does nothing if the value is already set.
    arguments:
      - name: name
        type: string
        description: "Name of the setting."
      - name: value
        type: string
        description: "The value."
      - name: adds
        type: bool
        description: Whether to append the value to the session's list instead of replacing it.
  - name: stamp_commit
    docs: {show: false}
    description: >
      Records the batch number and the run's start time in the Delta history of the ledger's commit. Run durations are computed from it.
    arguments:
      - name: batch
        type: optional[dict[string, any]]
        description: The batch (current_batch). None means that later commits are not batches.
  - name: take_routed
    docs: {show: false}
    description: >
      The MessageBox range and the clock of a ledger batch: {clock_us, routed_from, routed_to, entered, entered_from}. Raises an error if
      the MessageBox was rebuilt and the ledger was not.
    arguments:
      - name: last
        type: dict[string, any]
        description: "The last batch of the ledger (previous_batch); empty before the first."
      - name: is_rebuild
        type: bool
        description: "Whether this batch is a rebuild."
  - name: tidy_after
    docs: {show: false}
    description: >
      The batch after which partitions of a table are to be merged, or none if it is not time for that (every resequencer__tidy_every-th
      batch).
    arguments:
      - name: relation
        type: relation
        description: "The table."
      - name: number
        type: optional[int]
        description: Number of the newest batch; none if there is none.
      - name: column
        type: string
        description: "The partition column that holds the batch."
      - name: one_row_each
        type: string
        description: "SQL condition for rows to look at; at least one for each partition."
  - name: tidy_arrivals
    docs: {show: false}
    description: "After every resequencer__tidy_every-th ingest, merges small files of the arrivals and removes files of old versions (post-hook)."
    arguments:
      - name: number
        type: optional[int]
        description: Number of the newest ingest, or none.
  - name: tidy_inputs
    docs: {show: false}
    description: "After every resequencer__tidy_every-th ingest, merges small files of the deliveries and actions and removes files of old versions (post-hook)."
  - name: tidy_leases
    docs: {show: false}
    description: "Removes files of old versions of the leases once processors have written 200 versions since the last time (post-hook). Rows are left alone."
  - name: tidy_ledger
    docs: {show: false}
    description: >-
      Cleans up after every resequencer__tidy_every-th batch (post-hook). It drops the carried rows of older batches, and rows older than
      resequencer__retain. It also merges small files and removes the files of old versions.
    arguments:
      - name: batch
        type: dict[string, any]
        description: This run's batch (current_batch).
  - name: tidy_messagebox
    docs: {show: false}
    description: >-
      Post-hook of resequencer__messagebox: drops the open rows of older batches, merges small files, and removes files of old versions.
  - name: tidy_resend_requests
    docs: {show: false}
    description: "After every resequencer__tidy_every-th run of the resend requests, forgets those that settled longer than resequencer__retain ago, merges the others and removes files of old versions (post-hook)."
  - name: unless_overtaken
    docs: {show: false}
    description: A where clause that stops the write of a run if another run has written since it was compiled.
    arguments:
      - name: newest
        type: string
        description: Query of the highest number in the table; null if there is none.
      - name: number
        type: int
        description: "The number that this run writes: one more than the highest when it was compiled."
  - name: version_retention
    docs: {show: false}
    description: "How long Delta keeps files of old table versions (resequencer__keep_versions), as Delta writes intervals."
  - name: due_moments
    docs: {show: false}
    description: A query of the due times of the last batch's carried rows. Its only column, us, is in microseconds since 1970.
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[string, any]
        description: The result of previous_batch. It must not be none.
  - name: table_properties
    docs: {show: false}
    description: "The properties of a table, by name."
    arguments:
      - name: relation
        type: relation
        description: "The table."
  - name: check_overwrite_mode
    docs: {show: false}
    description: "Stops a model before its insert overwrite unless that replaces only the partitions that it writes (pre-hook)."
  - name: has_python
    docs: {show: false}
    description: "Whether Spark's workers run Python, so that the Python readers can read files."
  - name: has_read_state
    docs: {show: false}
    description: "Whether a table of arrivals has the column read_state, and the three that came with it."
    arguments:
      - name: table
        type: relation
        description: "The table of arrivals."

  - name: entry_dispositions
    docs: {show: false}
    description: The carried ledger rows that take part in the ordering.
  - name: has_passthrough_column
    description: "Whether the stored ledger has the column passthrough."
    docs: {show: false}
    arguments:
      - {name: ledger, type: relation, description: "The ledger."}
