version: 2

macros:
  - name: after_reports
    docs: {show: false}
    description: >
      SQL for the send moment of a message that waits for another moment. It is after all reports of that time, and before its arrivals.
    arguments:
      - name: moment
        type: string
        description: SQL for the moment that is waited for.
  - name: carried_moment
    docs: {show: false}
    description: SQL for a moment before everything in this run. It places a message that was sent in an earlier run.
    arguments:
      - name: attempt
        type: string
        description: Name of the struct that has its intake and place.
  - name: course
    docs: {show: false}
    description: SQL that folds the outcomes and actions of one sent message into its delivery state.
    arguments:
      - name: start
        type: string
        description: SQL for its initial state (row course).
      - name: reports
        type: string
        description: SQL for the array of its outcomes (row report).
      - name: actions
        type: string
        description: SQL for the array of actions on it (row report).
      - name: number
        type: string
        description: SQL for its number, by which actions name it.
      - name: ended
        type: string
        description: SQL for the moment at which its epoch ends, or null.
      - name: until
        type: string
        description: SQL for the moment at which the fold stops.
  - name: course_of_new
    docs: {show: false}
    description: "The course of a message that is sent for the first time, as SQL."
    arguments:
      - name: release_position
        type: string
        description: SQL for its place in the order of release.
      - name: sent
        type: string
        description: SQL for the moment at which it is sent.
  - name: fingerprint_of
    docs: {show: false}
    description: >
      SQL that identifies an outcome among those of its message: outcome, time and attempt. Outcomes with equal fingerprints are duplicates.
    arguments:
      - name: input
        type: string
        description: "Name of the delivery (row input)."
  - name: first_end
    docs: {show: false}
    description: >
      SQL for the first event that ends an epoch before its last number is settled: struct(moment, release_position, ended_by), or null. It
      reads the columns of int_resequencer__sequence_ends.
    arguments:
      - name: epoch
        type: string
        description: SQL for the epoch.
  - name: heard_by_the_clock
    docs: {show: false}
    description: SQL for the outcomes and actions of a message, sent or not, that count as activity for expiry. Null if no sequence expires.
  - name: heard_next
    docs: {show: false}
    description: >
      SQL for one step of a fold over a message's reports: the state (row heard) after the next report. It reads state and report.
    arguments:
      - name: fields
        type: list[string]
        description: "All fields of the state: those of row heard, and the caller's own."
      - name: skipped
        type: string
        description: The caller's fields that change if a skip settles a failure, as a select list.
      - name: settled
        type: string
        description: The fields that change if an outcome settles the message.
      - name: failed
        type: string
        description: The fields that change if a failure leaves it unsettled.
  - name: sent_between
    docs: {show: false}
    description: >
      SQL for the moment at which a message is sent: once it is ready and all earlier messages are settled. If that moment falls into a stop
      of its sequence, it is the end of the stop.
    arguments:
      - name: holds
        type: string
        description: SQL for the array of periods that block its sequence (row hold).
      - name: floor
        type: string
        description: SQL for the moment at which it is sent at the earliest.
      - name: release_position
        type: string
        description: SQL for its place in the order of release.
      - name: ends_before
        type: string
        description: SQL for the number of sequence-ending actions that preceded its arrival.
  - name: next_ingest
    docs: {show: false}
    description: SQL for the first ingest of the messages that land after a batch.
    arguments:
      - name: number
        type: string
        description: SQL for the batch's number.
      - name: arrivals_to
        type: string
        description: SQL for the highest intake that the batch has read.

  - name: late_ingests
    docs: {show: false}
    description: A query for rebuilds, with one row per earlier run's clock (clock_us) and the first ingest after that run (from_ingest).
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch of this run (current_batch)."
  - name: assigned_outcomes
    docs: {show: false}
    description: "A query of the messages that earlier runs gave their outcomes to."
  - name: last_batch_before
    docs: {show: false}
    description: "SQL for the last batch that ran before any message now in flight was sent."
    arguments:
      - name: since_us
        type: string
        description: "SQL for the time that counts for one such message."
  - name: has_assigned_outcomes
    docs: {show: false}
    description: "Whether this run rebuilds a ledger whose outcomes it can read."
  - name: outcome_identity
    docs: {show: false}
    description: "SQL for the fields that an outcome shares with its duplicates."
    arguments:
      - name: input
        type: string
        description: "SQL for the outcome (row input)."
