models:
  - name: int_resequencer__box_publish_times
    description: >
      Published messages and their publication times, one per row. A message is published once a run's clock reaches it. The time is its
      arrival or, if later, the clock of the run before the one that ingested it.
    columns:
      - name: intake
        description: The intake of the record.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: published_at
        description: Its effective arrival (UTC).
