models:
  - name: int_resequencer__resend_requests
    description: >
      The state behind resequencer__resend_requests. One row per request, plus one row without a request_id for the newest run. Requests
      with the disposition open still have missing numbers, and runs read only those. The table is left unchanged without
      resequencer__resend, and in a full refresh.
    config:
      meta: {key_tested_by: resequencer__resend_requests}
    columns:
      - name: request_id
        description: Id of the request. Null in the run's row.
      - name: range_start
        description: First requested number, mirrored if the sequence counts down.
      - name: run_number
        description: "In the run's row: its number, from 1."
      - name: ledger_batch
        description: "In the run's row: the ledger's newest batch at that time."
      - name: settled_us
        description: "When the request was answered or given up, in microseconds since 1970. In the run's row: its clock."
      - name: run_group
        description: The run that settled the request, or the newest run of a compacted group (resequencer__tidy_every). 0 while it is open.
      - name: ruleset
        description: Ruleset of the sequence.
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: range_end
        description: Last requested number.
      - name: attempt
        description: How many times the range has been requested.
      - name: status
        description: >
          requested: no delivery of the newest attempt has been reported. sent: one has been reported. answered: no number is missing any
          more. given_up: the attempts are used up, or the missing numbers were skipped or replaced by stand-ins.
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: attempted_us
        description: Time of the latest attempt, in microseconds since 1970.
      - name: disposition
        description: open or settled. The run's row is open.
      - name: is_descending
        description: 'Whether the sequence counts down: range_start and range_end then are mirrored.'
      - name: next_attempt_us
        description: When the next attempt is due, or null.
      - name: requested_us
        description: Time of the first attempt, in microseconds since 1970.
      - name: sent_us
        description: 'When a delivery of the newest attempt was reported; null: none was.'
