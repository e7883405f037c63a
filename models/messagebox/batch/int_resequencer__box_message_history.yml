models:
  - name: int_resequencer__box_message_history
    description: >
      All messages ingested so far, for reroute and backfill. One row per message, with the run that ingested it. It is read only for those
      actions.
    columns:
      - name: run
        description: Number of the run that ingested the message.
      - name: clock_before
        description: Clock of the run before that, in microseconds since 1970. Null for the first run.
