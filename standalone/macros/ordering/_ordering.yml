macros:
  - name: resequence
    description: Each row of a relation, with its verdict, reason, settled_at, release_position and lateness_ms.
    arguments: &arguments
      - {name: relation, type: relation, description: The input. It must keep its rows.}
      - {name: sequence, type: any, description: "The column or columns that name a sequence. With none, all rows are one sequence."}
      - {name: number, type: string, description: The column with the consecutive whole numbers.}
      - {name: arrived_at, type: "optional[string]", description: The time of arrival. Only resequence and bake_time need it.}
      - {name: bake_time, type: "optional[string]", description: "How long a row waits for lower numbers, such as 10m. None waits forever."}
      - {name: start, type: any, description: "The first number, or auto. The default is 1."}
      - {name: is_last, type: "optional[string]", description: SQL that is true for the last row of a sequence.}
      - {name: total, type: "optional[string]", description: SQL for the number of rows in the sequence.}
      - {name: tiebreak, type: any, description: The column or columns that order rows with equal arrival times.}
      - {name: as_of, type: "optional[string]", description: "The clock: a time, or SQL for one. The default is current_timestamp()."}
      - {name: prefix, type: string, description: The start of the added columns' names.}
  - name: sequence_status
    description: One row per sequence of a relation, with its next expected number, its counts and whether it is complete.
    arguments: *arguments
  - name: missing_numbers
    description: One row per gap in the sequences of a relation, with its range and whether it is open or skipped.
    arguments: *arguments
