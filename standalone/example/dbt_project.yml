name: example
profile: example
flags: {send_anonymous_usage_stats: false}

seeds:
  example:
    +file_format: parquet

models:
  example:
    +materialized: table
    +file_format: delta

on-run-end: "{{ print_results(results) }}"
