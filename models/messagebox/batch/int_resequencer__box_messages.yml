version: 2

models:
  - name: int_resequencer__box_messages
    description: >
      Messages that have come up to now, with the run that took them in. One row is a message.
    columns:
      - name: run
        description: 'Number of the run that took it in.'
      - name: clock_before
        description: 'Clock of the run before that, microseconds since 1970; null: there was none.'
