models:
  - name: int_resequencer__box_deferred_messages
    description: Messages left for a later batch, one per row. They are later than the clock, or later than this batch of the run.
    columns:
      - name: at
        description: Position in the event order.
