version: 2

macros:
  - name: prepare_passthrough
    description: "Adds the column passthrough to the ledger on first use, and notes whether the ledger has it."
    docs: {show: false}
    arguments:
      - {name: ledger, type: "optional[relation]", description: "The ledger, or none before the first run."}
      - {name: last, type: any, description: "What previous_batch returns."}
  - name: check_passthrough
    description: "Stops the run if a table lacks a passthrough field, or if Spark refuses a type or a transform_sql."
    docs: {show: false}
  - name: _text_of_value
    description: "SQL for a value of any type as text. It is null if Spark raises an error."
    docs: {show: false}
    arguments:
      - {name: value, type: string, description: "A SQL expression."}
  - name: passthrough_texts
    description: "SQL for the user's fields of a record: a map from each name to its text."
    docs: {show: false}
    arguments:
      - {name: fields, type: "dict[string, string]", description: "The fields of a record, with their types."}
  - name: _passthrough_value
    description: "SQL for one passthrough column in its type. It is null if the value does not fit."
    docs: {show: false}
    arguments:
      - {name: column, type: "dict[string, any]", description: "An entry of passthrough_columns."}
      - {name: texts, type: string, description: "The stored map, as SQL."}
  - name: and_passthrough_columns
    description: "The end of an outlet's select list: the user's typed columns, each after a comma."
    docs: {show: false}
    arguments:
      - {name: of, type: "optional[string]", description: "The relation with the ledger's rows, if the query has several."}
  - name: and_passthrough_struct
    description: "The user's typed columns as one struct, after a comma."
    docs: {show: false}
    arguments:
      - {name: of, type: string, description: "The relation to read."}
      - {name: of_ledger, type: bool, description: "False if that relation is an outlet."}
  - name: and_passthrough
    description: "A comma and one more item of a select list. It is empty without resequencer__passthrough_columns."
    docs: {show: false}
    arguments:
      - {name: item, type: string, description: "The item, as SQL."}
