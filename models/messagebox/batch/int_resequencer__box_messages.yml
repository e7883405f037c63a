models:
  - name: int_resequencer__box_messages
    description: All messages ingested so far. One row per message, with the run that ingested it.
    columns:
      - name: promoted
        description: Its promoted properties. Those that no subscription reads may be missing.
      - name: run
        description: Number of the run that ingested the message.
      - name: clock_before
        description: Clock of the run before that, in microseconds since 1970. Null for the first run.
