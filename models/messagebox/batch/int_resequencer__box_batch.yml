models:
  - name: int_resequencer__box_batch
    description: >
      One row with this batch's number and its range in the event order. A run is one batch, except that each reroute or backfill starts
      another.
    columns:
      - name: number
        description: Number of the batch.
      - name: previous
        description: The batch whose open rows this batch takes over. Null for the first batch, also of a rebuild.
      - name: run
        description: Number of the run.
      - name: clock_us
        description: Clock of the run, in microseconds since 1970.
      - name: previous_clock_us
        description: Clock of the run before.
      - name: from_place
        description: Start of the batch in the event order. Null means the beginning.
      - name: is_whole
        description: Whether it is the last batch of the run.
      - name: until_place
        description: End of the batch in the event order (exclusive).
