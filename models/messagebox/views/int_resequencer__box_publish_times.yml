version: 2

models:
  - name: int_resequencer__box_publish_times
    description: >
      Which messages are published, and since when. One row is one message. Published is what a run's clock has reached: at its arrival, or at
      the clock of the run before the one that took it in, if that is later.
    columns:
      - name: intake
        description: What it was taken in with.
      - name: place
        description: Place within the intake.
      - name: published_at
        description: Its effective arrival (UTC).
