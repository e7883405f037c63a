macros:
  - name: test_closes_at_last_message
    description: >
      Data test for a table of released messages. A sequence closes only after its last number is reached, and releases no higher
      number afterwards.
    arguments:
      - {name: model, type: relation, description: The released messages.}
      - {name: closures, type: relation, description: "Closed sequences, with last_number and closed_at."}
      - {name: sequence_columns, type: "list[string]", description: Columns of the model that name a sequence.}
      - {name: number_column, type: string, description: Number of a released message.}
      - {name: released_at_column, type: string, description: When it was released.}
      - {name: closure_columns, type: "list[string]", description: "Columns of the closures that name a sequence; sequence_columns by default."}
      - {name: releases_are_kept, type: bool, description: "Whether released messages are kept as long as the closure. The default is true."}
  - name: test_in_sequence_order
    description: "Data test: within a sequence, numbers never decrease in the order of position."
    arguments:
      - {name: model, type: relation, description: The messages.}
      - {name: sequence_columns, type: "list[string]", description: Columns that name a sequence.}
      - {name: position_column, type: string, description: "The column with the release order."}
      - {name: number_column, type: string, description: "The column that must not decrease."}
  - name: test_no_gap_unreported
    description: >
      Data test for a table of released messages. Every missing number between two received numbers of a sequence is in the table of
      missing ranges.
    arguments:
      - {name: model, type: relation, description: The released messages.}
      - {name: missing_ranges, type: relation, description: "Ranges, with range_start and range_end."}
      - {name: sequence_columns, type: "list[string]", description: "Columns that name a sequence, in all of the relations."}
      - {name: number_column, type: string, description: Number of a message.}
      - {name: also_received, type: "list[relation]", description: "Relations of messages that were received but not released. The default is none."}
      - {name: step, type: integer, description: "The distance between consecutive numbers. The default is 1."}
  - name: test_one_verdict_per_arrival
    description: "Data test of a table of verdicts: every arrival has exactly one verdict, and every verdict one arrival."
    arguments:
      - {name: model, type: relation, description: The verdicts.}
      - {name: arrivals, type: relation, description: "The relation of arrivals."}
      - {name: arrival_columns, type: "list[string]", description: "Columns that identify an arrival in both relations."}
      - {name: arrivals_where, type: string, description: "Which arrivals should have a verdict by now, as SQL; all by default."}
      - {name: verdicts_where, type: string, description: "Which rows of the model are verdicts, as SQL; all by default."}
      - {name: may_change, type: "optional[string]", description: "One of arrival_columns that an edit of the arrivals can change."}
  - name: test_unique_together
    description: "Data test: no two rows are equal in all of the columns. Nulls count as equal."
    arguments:
      - {name: model, type: relation, description: The table.}
      - {name: columns, type: "list[string]", description: "Columns, or expressions over them."}
  - name: test_contiguous_periods
    description: "Data test: the periods of a sequence neither overlap nor leave holes, and only the last one is open."
    arguments:
      - {name: model, type: relation, description: The table.}
      - {name: sequence_columns, type: "list[string]", description: "Columns that name a sequence. The default is sequence_id."}
      - {name: from_column, type: string, description: "The start of a period. The default is valid_from."}
      - {name: to_column, type: string, description: "Its end. The default is valid_to."}
      - {name: order_by, type: "optional[string]", description: "The order of the periods, if their starts do not ascend."}
      - {name: may_restart, type: bool, description: Whether the starts may go both up and down.}
  - name: test_events_are_readable
    description: "Data test: a model of debezium() has rows, and each declared column has readable values."
    arguments:
      - {name: model, type: relation, description: The state table.}
      - {name: events, type: "optional[relation]", description: "The input. If that is empty, the model may be empty too."}
      - {name: may_be_in_1970, type: "list[string]", description: The timestamp columns that really have times in early 1970.}
  - name: test_no_load_skipped
    description: "Data test: an incremental state table with loaded_at has read every row of its input below its cursor."
    arguments:
      - {name: model, type: relation, description: The state table.}
      - {name: input, type: relation, description: Its input.}
      - {name: loaded_at, type: string, description: The model's argument of this name.}
      - {name: key, type: any, description: "The model's argument of this name, for plain rows."}
      - {name: order_by, type: any, description: "The model's argument of this name, for plain rows."}
      - {name: columns, type: any, description: "The key columns with their SQL, if the model computes them."}
      - {name: truncated_when, type: "optional[string]", description: The model's argument of this name.}
      - {name: debezium, type: any, description: "The arguments of the model's debezium(), without the relation."}
  - name: test_no_stuck_sequence
    description: >
      Data test of a status. It warns if a sequence's newest rows are all bypassed, or if it has held a row for too long.
      Bypassed rows are the sign of a counter that has restarted or wrapped. There are three remedies: a boot id in sequence,
      the sender's time as sort_key, or the ledger's restart and wrap_at.
    arguments:
      - {name: model, type: relation, description: A model of status_of_verdicts or sequence_status.}
      - {name: max_bypassed, type: integer, description: How many rows in a row may be bypassed. The default is 9.}
      - {name: max_wait, type: string, description: How long a row may be held. The default is 1h.}
      - {name: recent, type: string, description: "Bypassed rows count for this long, measured from the newest arrival. The default is 1d."}
      - {name: prefix, type: string, description: The status's argument of this name.}
  - name: test_max_late_rate
    description: "Data test of a model of resequence: the recent share of late rows is at most a given rate."
    arguments:
      - {name: model, type: relation, description: The model of resequence.}
      - {name: rate, type: any, description: "The highest accepted share of late rows among late and released ones, such as 0.01."}
      - {name: recent, type: string, description: "How far back rows count, from the newest settled one. The default is 1d."}
      - {name: prefix, type: string, description: The model's argument of this name.}
