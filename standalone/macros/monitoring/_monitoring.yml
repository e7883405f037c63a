macros:
  - name: bake_time_trade_off
    description: One row per bake time, with the late rows and the waits that strict timers would have given a model of final verdicts. Its late counts are upper bounds.
    arguments:
      - {name: relation, type: relation, description: The model of resequence.}
      - {name: sequence, type: any, description: That model's argument of this name.}
      - {name: bake_times, type: "optional[list[string]]", description: "Durations such as 10s. The default is a range that covers the stored lateness."}
      - {name: prefix, type: string, description: That model's argument of this name.}
      - {name: sort_key, type: any, description: That model's argument of this name. Only a CTE or a unit test needs it.}
  - name: print_run_counts
    description: "Operation: prints the counts of the newest run of a model of final verdicts."
    arguments:
      - {name: model, type: "optional[string]", description: The model's name. The model's own post-hook leaves it out.}
  - name: explain_message
    description: "Operation: prints a message's verdict, its times, and the row that has blocked or overtaken it."
    arguments:
      - {name: model, type: string, description: The name of a model of final verdicts.}
      - {name: sequence, type: any, description: "The sequence's value, or a list with one value per column."}
      - {name: number, type: any, description: The message's number.}
      - {name: sort_key, type: any, description: "Its sort key, if the model has one."}
