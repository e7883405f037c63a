macros:
  - name: erase
    description: "Operation: removes one sequence of final verdicts, or one key of a state table, from the model and from its files."
    arguments:
      - {name: model, type: string, description: The model's name.}
      - {name: sequence, type: any, description: "The sequence's value, or a list with one value per column."}
      - {name: key, type: any, description: The same for the key of a state table.}
      - {name: also, type: any, description: "Further Delta or Iceberg tables with the same columns, such as the input and the consumers."}
  - name: delete_old_rows
    description: "Operation: deletes the old rows of final verdicts that no later run, status or gap needs."
    arguments:
      - {name: model, type: string, description: The name of a model of final verdicts.}
      - {name: older_than, type: "optional[string]", description: "How long ago a row must have been settled, such as 90d."}
      - {name: input, type: "optional[string]", description: "A table or a view with the model's loads. Only a CTE or an ephemeral input needs it."}
      - {name: whole_sequences, type: bool, description: Also delete the sequences that have been silent for that long.}
  - name: judge_again
    description: "Operation: makes rows pending from a sequence's first late or rejected one on, so that the next run judges them together."
    arguments:
      - {name: model, type: string, description: The name of a model of final verdicts.}
      - {name: sequence, type: any, description: "The sequence's value, or a list with one value per column."}
      - {name: reject, type: "optional[string]", description: A SQL condition for wrong rows. They become failures.}
      - {name: also, type: any, description: The tables of further consumers. The reopened rows are deleted from them.}
      - {name: late, type: bool, description: Repair every sequence that has a late row.}
      - {name: will_refresh, type: bool, description: Confirms that you will refresh the incremental models that cannot notice the repair.}
