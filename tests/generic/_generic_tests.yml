version: 2

macros:
  - name: test_closes_at_last_message
    description: >
      Data test of a table of released messages: a sequence is closed only when the turn of its last number has come, and releases nothing
      above that number afterwards.
    arguments:
      - {name: model, type: relation, description: The released messages.}
      - {name: closures, type: relation, description: "Closed sequences, with last_number and closed_at."}
      - {name: sequence_columns, type: "list[string]", description: Columns of the model that name a sequence.}
      - {name: number_column, type: string, description: Number of a released message.}
      - {name: released_at_column, type: string, description: When it was released.}
      - {name: closure_columns, type: "list[string]", description: "Columns of the closures that name a sequence; sequence_columns by default."}
      - {name: releases_are_kept, type: bool, description: "Whether releases are there for as long as the closure is; true by default."}
  - name: test_in_sequence_order
    description: "Data test: within a sequence, numbers never decrease in the order of position."
    arguments:
      - {name: model, type: relation, description: The messages.}
      - {name: sequence_columns, type: "list[string]", description: Columns that name a sequence.}
      - {name: position_column, type: string, description: The order in which the messages left.}
      - {name: number_column, type: string, description: What must not decrease.}
  - name: test_known_reason
    description: "Data test: each reason of an outlet is in outlet_reasons."
    docs: {show: false}
    arguments:
      - {name: model, type: relation, description: The outlet's view.}
      - {name: column_name, type: string, description: The column with the reason.}
      - {name: outlet, type: string, description: "bypass, failure or pending."}
  - name: test_no_gap_unreported
    description: >
      Data test of a table of released messages: between two numbers of a sequence that came, every number that did not come is in the table
      of missing ranges.
    arguments:
      - {name: model, type: relation, description: The released messages.}
      - {name: missing_ranges, type: relation, description: "Ranges, with range_start and range_end."}
      - {name: sequence_columns, type: "list[string]", description: "Columns that name a sequence, in all of the relations."}
      - {name: number_column, type: string, description: Number of a message.}
      - {name: also_received, type: "list[relation]", description: Relations of what came and was not released; none by default.}
      - {name: step, type: integer, description: From one number to the next; 1 by default.}
  - name: test_one_verdict_per_arrival
    description: "Data test of a table of verdicts: every arrival has exactly one verdict, and every verdict one arrival."
    arguments:
      - {name: model, type: relation, description: The verdicts.}
      - {name: arrivals, type: relation, description: What arrived.}
      - {name: arrival_columns, type: "list[string]", description: "Columns that tell arrivals apart, in both."}
      - {name: arrivals_where, type: string, description: "Which arrivals should have a verdict by now, as SQL; all by default."}
      - {name: verdicts_where, type: string, description: "Which rows of the model are verdicts, as SQL; all by default."}
  - name: test_unique_together
    description: "Data test: no two rows agree in all of the columns. Nulls agree."
    arguments:
      - {name: model, type: relation, description: The table.}
      - {name: columns, type: "list[string]", description: "Columns, or expressions over them."}
