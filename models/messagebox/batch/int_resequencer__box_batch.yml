version: 2

models:
  - name: int_resequencer__box_batch
    description: >
      One row: this batch, as a stretch of the order of events. A run is one batch, but for reroute and backfill, which each begin another.
    columns:
      - name: number
        description: Number of the batch.
      - name: previous
        description: Number of the batch whose open rows this one takes over; null of the first one and of a rebuild's first.
      - name: run
        description: Number of the run.
      - name: clock_us
        description: Clock of the run, in microseconds since 1970.
      - name: previous_clock_us
        description: Clock of the run before.
      - name: from_place
        description: 'From where on events are this batch''s; null: from the beginning.'
      - name: is_whole
        description: Whether it is the last batch of the run.
      - name: until_place
        description: Up to where, that place itself left out.
