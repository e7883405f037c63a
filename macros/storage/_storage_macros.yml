version: 2

macros:
  - name: carried_count
    docs: {show: false}
    description: "How many rows a batch looks at of what is in the ledger: {open, closed}."
    arguments:
      - name: ledger
        type: optional[relation]
        description: "The ledger, or none before the first run."
      - name: previous
        type: optional[integer]
        description: "Number of the batch before. None: nothing is taken up."
  - name: carry_messages_whole
    docs: {show: false}
    description: "Keeps what a message carries one column up to the last step of the ledger's query, by settings of the session, or puts these back (post-hook)."
    arguments:
      - name: begins
        type: bool
        description: "Whether to begin; false puts the settings back."
  - name: check_nothing_forgotten
    docs: {show: false}
    description: "Stops a full refresh where batches have been forgotten: a rebuild needs every arrival and the clock of each batch."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
  - name: check_rebuilt_together
    docs: {show: false}
    description: "Stops the run where the MessageBox has been built again with --full-refresh, and the ledger has not."
    arguments:
      - name: box
        type: optional[relation]
        description: "The MessageBox's table, or none."
      - name: routed_to
        type: optional[int]
        description: "The newest of its batches that the ledger has taken; none: it has taken none."
  - name: compile_again
    docs: {show: false}
    description: "Puts back what compile_if_worthwhile has set (post-hook)."
  - name: compile_if_worthwhile
    docs: {show: false}
    description: "Has Spark compile the queries to come to Java where they are about at least resequencer__compile_from rows, else interpret them. Holds for the session, until compile_again."
    arguments:
      - name: row_count
        type: int
        description: "Rows that the queries are about."
  - name: forget_batches
    docs: {show: false}
    description: "Drops the partitions of batches older than resequencer__retain, and the raw records they ingested."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
  - name: forget_routed
    docs: {show: false}
    description: "Drops what the MessageBox tells of messages whose records are forgotten, and of instances that have ended."
    arguments:
      - name: routed_to
        type: string
        description: "Up to which batch of the MessageBox: number as text."
      - name: last
        type: string
        description: "The last ingest whose records are forgotten: number as text."
      - name: referenced
        type: string
        description: "Ingests whose messages are still needed (referenced_ingests): numbers, separated by commas."
  - name: forgotten_arrivals
    docs: {show: false}
    description: "SQL of the ingest position up to which batches have been forgotten; lower than every position where none has been."
  - name: has_entered
    docs: {show: false}
    description: "Whether a row of resequencer__messagebox says that a message has entered the queue of an ordered subscription, as SQL."
  - name: ledger_dispositions
    docs: {show: false}
    description: "What rows of the ledger are: those that are kept, and those that every batch carries on (kept, carried)."
  - name: ledger_relation
    docs: {show: false}
    description: "The ledger as it stands, for steps that lie before it and so must not ref() it. No rows before the first run, nor in a rebuild. Unit tests override it."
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
    description: "The table or view of a model, or none where it does not exist. It is found in the graph, so hooks can use it, which may not ref() a model."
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
        description: "The table; none where it does not exist."
      - name: column
        type: string
        description: "The partition column."
  - name: newest_messagebox_batch
    docs: {show: false}
    description: "What the last run left in the MessageBox's one current row: the fields of its batch as a dict, or none before the first."
  - name: partitions_of_batch
    docs: {show: false}
    description: "Over how many partitions a step of this batch is spread by sequence: one for some 60,000 rows."
  - name: previous_batch
    docs: {show: false}
    description: "What the last run left in the current row of the ledger, or none before the first."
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
        description: "Its value; none takes it away."
  - name: put_back
    docs: {show: false}
    description: "Gives a setting of the Spark session that set_for_now has set the value that it had in this session; without one, that of Spark."
    arguments:
      - name: name
        type: string
        description: "Name of the setting."
  - name: referenced_ingests
    docs: {show: false}
    description: "The ingests of messages that the MessageBox still needs, a list of numbers as text: a reference or a routing failure is open, the clock has not reached them, they have entered a queue lately, or the ledger waits for them or tells of them."
    arguments:
      - name: until_us
        type: int
        description: "Since when what has entered a queue is still needed, in microseconds since 1970."
  - name: relation_there
    docs: {show: false}
    description: "The table or view of a model where it exists, else none, as model_relation; it asks for this one only, and not for all of the schema."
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
    description: "The fields of a batch of the ledger that only lakes with subscriptions have, as arguments of named_struct; else nothing."
    arguments:
      - name: from_
        type: string
        description: "SQL of the batch of the MessageBox after which it takes what has entered queues."
      - name: to_
        type: string
        description: "SQL of the batch up to which."
  - name: after_step
    docs: {show: false}
    description: "Says that a step has been computed; the adapter calls it."
    arguments:
      - name: name
        type: string
        description: "Of the step, as it stands in the compiled query."
  - name: is_long_run
    docs: {show: false}
    description: "Whether this run has lasted for resequencer__progress_after, and is not quiet."
  - name: seconds_of_run
    docs: {show: false}
    description: "Seconds since this dbt command began."
  - name: say
    docs: {show: false}
    description: "Logs what a long run is at, with the seconds it has taken, and those since the step before."
    arguments:
      - name: text
        type: string
        description: "What it is at."
  - name: set_for_now
    docs: {show: false}
    description: "Sets a setting of the Spark session, and keeps the session's own value for put_back. What is set already stays."
    arguments:
      - name: name
        type: string
        description: "Name of the setting."
      - name: value
        type: string
        description: "The value."
      - name: adds
        type: bool
        description: "Whether it is one more of a list, beside those that the session has."
  - name: stamp_commit
    docs: {show: false}
    description: "Writes beside the commit of the ledger, in Delta's history of it, which batch it is and when its run began: how long runs take."
    arguments:
      - name: batch
        type: optional[dict[string, any]]
        description: "The batch (current_batch), or none: what is committed from here on is no batch."
  - name: take_routed
    docs: {show: false}
    description: "What a batch of the ledger takes of the MessageBox, and its clock: {clock_us, routed_from, routed_to, entered, entered_from}. Raises an error where the MessageBox has been built again and the ledger has not."
    arguments:
      - name: last
        type: dict[string, any]
        description: "The last batch of the ledger (previous_batch); empty before the first."
      - name: is_rebuild
        type: bool
        description: "Whether this batch is a rebuild."
  - name: tidy_after
    docs: {show: false}
    description: "The batch after which partitions of a table are to be merged, or none where it is not time for that (every resequencer__tidy_every-th batch)."
    arguments:
      - name: relation
        type: relation
        description: "The table."
      - name: number
        type: optional[int]
        description: "Number of the newest batch; none where there is none."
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
        description: "Of the newest ingest; none while there is none."
  - name: tidy_inputs
    docs: {show: false}
    description: "After every resequencer__tidy_every-th ingest, merges small files of the deliveries and actions and removes files of old versions (post-hook)."
  - name: tidy_leases
    docs: {show: false}
    description: "Removes files of old versions of the leases once processors have written 200 versions since the last time (post-hook). Rows are left alone."
  - name: tidy_ledger
    docs: {show: false}
    description: "After the commit of every resequencer__tidy_every-th batch, drops what older batches carried over, forgets what is older than resequencer__retain, merges small files and removes files of old versions (post-hook)."
    arguments:
      - name: batch
        type: dict[string, any]
        description: "What this run is about (current_batch)."
  - name: tidy_messagebox
    docs: {show: false}
    description: "Post-hook of resequencer__messagebox: drops what older batches left open, merges small files, and removes files of old versions."
  - name: tidy_resend_requests
    docs: {show: false}
    description: "After every resequencer__tidy_every-th run of the resend requests, forgets those that settled longer than resequencer__retain ago, merges the others and removes files of old versions (post-hook)."
  - name: unless_overtaken
    docs: {show: false}
    description: "A where clause that stops the write of a run where another run has written since it was compiled."
    arguments:
      - name: newest
        type: string
        description: "Query of the highest number in the table; null where there is none."
      - name: number
        type: int
        description: "The number that this run writes: one more than the highest when it was compiled."
  - name: version_retention
    docs: {show: false}
    description: "How long Delta keeps files of old table versions (resequencer__keep_versions), as Delta writes intervals."
  - name: due_moments
    docs: {show: false}
    description: "When what the last batch has carried falls due, as a query of one column: us, microseconds since 1970."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: last
        type: dict[string, any]
        description: "What previous_batch gives; not none."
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
