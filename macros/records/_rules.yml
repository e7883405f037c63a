macros:
  - name: generated_message_id
    description: The id of a message whose record has none. A project can override it (docs/ledger/customizing.md).
    arguments:
      - {name: identity, type: string, description: "SQL expressions, separated by commas, that together identify the record."}
