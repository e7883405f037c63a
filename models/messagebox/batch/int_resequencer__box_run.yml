models:
  - name: int_resequencer__box_run
    description: One row for this MessageBox run, computed after all its inputs have been ingested (macro messagebox_run).
    columns:
      - name: number
        description: Number of the run.
      - name: clock_us
        description: Its clock, in microseconds since 1970.
