version: 2

models:
  - name: int_resequencer__box_deferred_messages
    description: >
      Messages that wait for a later batch. One row is one whose time the clock has not reached, or that comes after this batch of the run.
    columns:
      - name: at
        description: Place in the order of events.
