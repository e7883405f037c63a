version: 2

macros:
  - name: closed_by
    docs: {show: false}
    description: SQL for the cause that closed a sequence. It reads the columns of the sequence's state.
  - name: new_batches
    description: >
      A condition on batch_id that selects the outlet rows that your incremental model has not read yet. It selects all rows in the model's
      first run and with --full-refresh. The model must keep the column batch_id. It raises an error if the ledger has been rebuilt since,
      because the read position is then unknown.
    arguments:
      - name: relation
        type: relation
        description: "The outlet, such as ref('resequencer', 'resequencer__released')."
  - name: next_number
    docs: {show: false}
    description: "The number expected after a threshold, as SQL; null beyond 64 bits, and with start auto before the first release."
    arguments:
      - name: threshold
        type: string
        description: SQL for the highest number released.
      - name: start_number
        type: string
        description: SQL for the number at which the sequence begins.
      - name: step
        type: string
        description: SQL for the distance of numbers.
  - name: outlet_columns
    docs: {show: false}
    description: "The columns that every outlet begins with."
    arguments:
      - name: of
        type: optional[string]
        description: "The relation they are taken from, where there are several."
      - name: of_ledger
        type: optional[bool]
        description: "Whether that relation has rows of the ledger (the default), or of another outlet."
  - name: policies_relation
    docs: {show: false}
    description: "The rulesets as they are set (policy as_set) and as each policy of resequencer__policies changes them, as a query: one row per policy and ruleset."
  - name: session_columns
    docs: {show: false}
    description: SQL for the columns that describe a session's status. It reads the columns of the sequence's state.
  - name: with_contents
    docs: {show: false}
    description: "Rows of the ledger with the contents of their messages, as a relation: with subscriptions they are looked up in resequencer__arrivals."
    arguments:
      - name: ledger
        type: relation
        description: "The ledger."
      - name: records
        type: optional[relation]
        description: >
          Where contents are looked up. The default is int_resequencer__forwarded. Hooks must pass it, because they cannot ref() a model.
  - name: outlet_reasons
    description: "The reasons that each outlet can show: {outlet: reasons}."
    docs: {show: false}
