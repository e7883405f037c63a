models:
  - name: int_resequencer__box_outcomes_and_actions
    description: >
      Delivery outcomes and actions that no batch has processed yet, one per row. Those for ordered subscriptions go to the ledger instead.
      Exact duplicates are left out, and an action that reuses an id gets a fault.
    columns:
      - name: kind
        description: delivery, action, or unreadable (a file that could not be read to its end).
      - name: record
        description: The record as it arrived (row type input). Null if it is not a JSON object.
      - name: action
        description: The action. Null for a delivery outcome.
      - name: at
        description: Position in the event order. An invalid record without a time is placed at its ingestion.
      - name: fault
        description: Why the record itself is invalid, as struct(reason, detail). Null if it is valid.
