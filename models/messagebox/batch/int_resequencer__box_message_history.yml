version: 2

models:
  - name: int_resequencer__box_message_history
    description: >
      All messages that have come up to now, for reroute and backfill, with the run that took them in. One row is a message; without such
      actions it is not asked.
    columns:
      - name: run
        description: Number of the run that took it in.
      - name: clock_before
        description: Clock of the run before that, in microseconds since 1970; null of the first.
