macros:
  - name: compare_verdicts
    description: One row per old and new verdict and reason of two ledgers, or of two models of resequence, with counts and examples.
    arguments: &arguments
      - {name: old, type: relation, description: The ledger or model before the edit.}
      - {name: new, type: relation, description: The ledger or model after the edit.}
      - &key {name: key, type: any, description: "For models, the columns that identify a message. A ledger takes none."}
      - &prefix {name: prefix, type: string, description: The models' argument of this name.}
  - name: changed_verdicts
    description: One row per message whose verdict, reason, time or position differs between two ledgers, or two models of resequence.
    arguments: *arguments
  - name: print_verdict_changes
    description: "Operation: prints the result of compare_verdicts as Markdown."
    arguments:
      - {name: old, type: string, description: "The table before the edit, with its schema."}
      - {name: new, type: "optional[string]", description: "The table after the edit. The default is this target's table of the same name."}
      - *key
      - *prefix
      - &fail {name: fail_on_difference, type: bool, description: Whether a difference fails the operation after the report.}
  - name: preview_verdicts
    description: "Operation: judges the stored rows of a model of final verdicts by its edited arguments, and prints the changes."
    arguments:
      - {name: model, type: string, description: The model's name.}
      - {name: old, type: "optional[string]", description: "The stored table, with its schema. The default is this target's."}
      - *fail
