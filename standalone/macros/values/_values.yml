macros:
  - name: parse_time
    description: The timestamp that a text stands for, or null. A project can override it (docs/ledger/customizing.md).
    arguments:
      - {name: text, type: string, description: SQL for the text.}
