version: 2

models:
  - name: resequencer__counter
    description: >
      A counter (resequencer__counter, docs/counter.md): one row is one message of a table, with its columns, and with the next number of its sequence: 1, 2, 3 …
      without a gap, and none twice, however runs end. What has been numbered keeps its number; a full refresh does not number again.
    data_tests:
      - unique_together:
          arguments:
            columns: ["{{ (var('resequencer__counter', none) or {}).get('by', 'counting_run') }}", sequence_number]
    columns:
      - name: sequence_number
        description: The number, from 1 on within the sequence, in the order in which messages were loaded, and within a load as order_by says.
        data_tests:
          - not_null
      - name: counting_run
        description: 1, 2, 3 …, one for each run that found messages to number.
        data_tests:
          - not_null
