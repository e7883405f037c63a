version: 2

models:
  - name: int_resequencer__box_run
    description: >
      One row: this run of the MessageBox, asked once all that it looks at has been taken in (macro messagebox_run).
    columns:
      - name: number
        description: Number of the run.
      - name: clock_us
        description: Its clock, in microseconds since 1970.
