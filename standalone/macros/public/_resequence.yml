macros:
  - name: resequence
    description: Each row of a relation, with its verdict, reason, settled_at, release_position and lateness_ms.
    arguments:
      - &relation {name: relation, type: relation, description: "The input. Without final verdicts, it must keep its rows."}
      - &sequence {name: sequence, type: any, description: "The column or columns that name a sequence. With none, all rows are one sequence."}
      - &number {name: number, type: "optional[string]", description: The column with the consecutive whole numbers.}
      - &arrived_at {name: arrived_at, type: "optional[string]", description: The time of arrival. Only resequence and bake_time need it.}
      - &bake_time {name: bake_time, type: "optional[string]", description: "How long a missing number is awaited, such as 10m. None waits forever."}
      - &start {name: start, type: any, description: "The first number, or auto. The default is 1, and then a number 0 stops the first build."}
      - &is_last {name: is_last, type: "optional[string]", description: SQL that is true for the last row of a sequence.}
      - &total {name: total, type: "optional[string]", description: SQL for the number of rows in the sequence.}
      - &tiebreak {name: tiebreak, type: any, description: The column or columns that order rows with equal arrival times.}
      - &as_of {name: as_of, type: "optional[string]", description: "The clock: newest for the newest arrival, now, a time, or SQL for one. The default is newest for final verdicts, or else now."}
      - &prefix {name: prefix, type: string, description: The start of the added columns' names.}
      - {name: loaded_at, type: "optional[string]", description: "A time, a number or such a text that grows with each load. It makes verdicts final, also without store. The default is arrived_at."}
      - {name: lookback, type: any, description: "The default, all, finds new rows in every load. A duration or a number is a distance below the newest stored load."}
      - &max_lag {name: max_lag, type: "optional[string]", description: "With as_of newest: how far the clock may be behind the current time, such as 2h."}
      - &sort_key {name: sort_key, type: any, description: "A time, a number, a text or a list of them that orders the rows, instead of number. It needs a bake time."}
      - &message_id {name: message_id, type: any, description: "The column or columns that make a row with the same number or sort key a duplicate."}
      - {name: store, type: "optional[string]", description: "delta or iceberg. It makes verdicts final, and sets the model's config."}
      - {name: strict_bake_time, type: "optional[bool]", description: "Whether a final verdict is late as soon as a higher row has baked, even within one run."}
      - &planned_times {name: planned_times, type: bool, description: "With sort_key: whether a time after its own arrival starts its timer at once."}
      - &unique_ids {name: unique_ids, type: "optional[bool]", description: "With sort_key: whether message_id alone identifies a message. Without it, one id under two keys stops the run."}
      - {name: bake_time_overrides, type: any, description: "For final verdicts: a relation with bake_time_ms and some columns of the sequence."}
  - name: new_releases
    description: The released rows of a model of final verdicts that the calling incremental model has not read yet.
    arguments:
      - {name: relation, type: relation, description: "The model of resequence, or a consumer of it."}
      - {name: prefix, type: string, description: That model's argument of this name.}
  - name: accumulate
    description: Each released row, with its sequence's state after that row.
    arguments:
      - {name: relation, type: relation, description: "The model of resequence, or a consumer of it."}
      - {name: sequence, type: any, description: That model's argument of this name.}
      - {name: initial, type: "dict[string, string]", description: "The state before a sequence's first row, as SQL for each entry. It gives the types."}
      - {name: step, type: "dict[string, string]", description: "SQL for each entry's new value. It reads row, previous, and the entries above it as state."}
      - {name: store, type: "optional[string]", description: "delta or iceberg. It makes the model incremental, and sets its config."}
      - {name: prefix, type: string, description: The argument of this name in the call of resequence.}
  - name: sequence_status
    description: One row per sequence of a relation, with its next expected number, its counts and whether it is complete.
    arguments: &arguments
      - *relation
      - *sequence
      - *number
      - *arrived_at
      - *bake_time
      - *start
      - *is_last
      - *total
      - *tiebreak
      - *as_of
      - *prefix
      - &end {name: end, type: any, description: "The expected last number, or SQL for it."}
      - *max_lag
      - *sort_key
      - *message_id
      - *planned_times
      - *unique_ids
  - name: missing_numbers
    description: One row per gap in the sequences of a relation, with its range and whether it is open or skipped.
    arguments: *arguments
  - name: status_of_verdicts
    description: The columns of sequence_status, from the stored verdicts of a model of final verdicts.
    arguments: &of_verdicts
      - {name: relation, type: relation, description: The model of resequence.}
      - {name: sequence, type: any, description: That model's argument of this name.}
      - *end
      - {name: prefix, type: string, description: That model's argument of this name. It also starts the names of the result's columns.}
      - {name: sort_key, type: any, description: "That model's argument of this name. Only a CTE or a unit test needs it."}
  - name: gaps_of_verdicts
    description: The columns of missing_numbers, from the stored verdicts of a model of final verdicts.
    arguments: *of_verdicts
