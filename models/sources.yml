sources:
  - name: resequencer_landing
    description: >
      The places where input lands. They are files or topics, not tables of the lake, so dbt does not query them. They are declared
      only for the lineage graph.
    # The target schema always exists, so dbt does not look for another one.
    schema: "{{ target.schema }}"
    tables:
      - name: messages
        description: Messages, as files or a Kafka topic (resequencer__landing, docs/settings.md).
      - name: deliveries
        description: Outcomes of deliveries, as files or a table (resequencer__deliveries, docs/deliveries.md).
      - name: actions
        description: Actions of operators, as files or a table (resequencer__actions, docs/deliveries.md).
