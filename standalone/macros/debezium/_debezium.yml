macros:
  - name: debezium
    description: Debezium's change events for one table, as the input of latest_state or state_history.
    arguments:
      - {name: relation, type: relation, description: The events.}
      - {name: value, type: string, description: "The column with each event: JSON as text or bytes, or a struct."}
      - {name: table, type: any, description: "A name or a list of names, with or without the schema. * is a wildcard."}
      - {name: key, type: any, description: The column or columns of the primary key.}
      - {name: columns, type: "dict[string, string]", description: "The columns, with the database's own types."}
      - {name: connector, type: any, description: "The connector's settings for decimals, times and bytes, without credentials."}
      - {name: order_by, type: any, description: Input columns that order events without a known log position.}
      - {name: truncate_scope, type: "optional[string]", description: "own_table for partitions, or all_tables for a renamed table."}
      - {name: follow_all_loads, type: bool, description: Whether the cursor also passes the loads that have only other tables' events.}
