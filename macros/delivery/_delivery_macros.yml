version: 2

macros:
  - name: after_reports
    docs: {show: false}
    description: >-
      The moment at which what waits for another moment is sent, as SQL: behind all that is reported of the same time, before what
      arrives then.
    arguments:
      - name: moment
        type: string
        description: "SQL of the moment that is waited for."
  - name: carried_moment
    docs: {show: false}
    description: "A moment before all of this run, as SQL: where a message stands that was sent in an earlier one."
    arguments:
      - name: attempt
        type: string
        description: "Name of what has its intake and place."
  - name: course
    docs: {show: false}
    description: "What becomes of one message that is sent, as SQL: an aggregate over what is reported of it and asked of it."
    arguments:
      - name: start
        type: string
        description: "SQL of how it has stood, or begins (row course)."
      - name: reports
        type: string
        description: "SQL of the array of what is reported of it (row report)."
      - name: actions
        type: string
        description: "SQL of the array of what is asked of it (row report)."
      - name: number
        type: string
        description: "SQL of its number, by which actions name it."
      - name: ended
        type: string
        description: "SQL of the moment at which its epoch is ended. Null: it is not."
      - name: until
        type: string
        description: "SQL of the moment up to which it is followed."
  - name: course_of_new
    docs: {show: false}
    description: "The course of a message that is sent for the first time, as SQL."
    arguments:
      - name: release_position
        type: string
        description: "SQL of its place in the order of release."
      - name: sent
        type: string
        description: "SQL of the moment at which it is sent."
  - name: fingerprint_of
    docs: {show: false}
    description: "What tells a delivery from others of its message, as SQL: outcome, time and attempt. One that comes again is a repeat."
    arguments:
      - name: input
        type: string
        description: "Name of the delivery (row input)."
  - name: first_end
    docs: {show: false}
    description: >-
      The first of what ends an epoch before its last number is settled, as SQL: struct(moment, release_position, ended_by), or null.
      Expects the columns of int_resequencer__sequence_ends.
    arguments:
      - name: epoch
        type: string
        description: "SQL of the epoch."
  - name: heard_by_the_clock
    docs: {show: false}
    description: >-
      What has been said of a message, whether it has been sent or not, by which a silence is judged, as SQL. Null where no sequence
      expires.
  - name: heard_next
    docs: {show: false}
    description: >-
      In a fold over what is reported of one message: what has been heard of it after the next report, as SQL over state and report.
    arguments:
      - name: fields
        type: list[string]
        description: "All fields of the state: those of row heard, and the caller's own."
      - name: skipped
        type: string
        description: "The caller's fields that change where a skip settles a failure, as a select list."
      - name: settled
        type: string
        description: "Those that change where an outcome settles the message."
      - name: failed
        type: string
        description: "Those that change where a failure leaves it unsettled."
  - name: sent_between
    docs: {show: false}
    description: >-
      When a message is sent, as SQL, given what holds up its sequence: once all before it are settled, or when it is ready, or at the
      end of the stop that falls into.
    arguments:
      - name: holds
        type: string
        description: "SQL of the array of what holds up its sequence (row hold)."
      - name: floor
        type: string
        description: "SQL of the moment at which it is sent at the earliest."
      - name: release_position
        type: string
        description: "SQL of its place in the order of release."
      - name: ends_before
        type: string
        description: "SQL of how many actions that end a sequence it arrived after."
  - name: late_ingests
    docs: {show: false}
    description: >-
      A query with one row per clock of an earlier run (clock_us), and the first ingest of messages after that run (from_ingest). For
      a rebuild.
    arguments:
      - name: batch
        type: dict[string, any]
        description: "The batch of this run (current_batch)."
