version: 2

macros:
  - name: extras_with
    docs: {show: false}
    description: "What an entry brings along, as SQL: all its fields, of which those that are given by name change. extras_with(ends_at='null')."
  - name: capped
    docs: {show: false}
    description: "A number, or the most that it may be, as SQL. Null stays null."
    arguments:
      - name: number
        type: string
        description: "SQL of the number."
      - name: most
        type: string
        description: "SQL of the most that it may be. Null: any."
  - name: event
    docs: {show: false}
    description: "One event that the fold in int_resequencer__restarts_folded reads (row event), as SQL."
    arguments:
      - name: arrival_moment
        type: string
        description: "SQL of the moment at which it counts."
      - name: action
        type: string
        description: "SQL of what it is: message, fill, drop, terminate, close, reset or clock; or asked, failing or settled (int_resequencer__activity_events)."
      - name: position
        type: string
        description: "SQL of its position, or of its counter where that wraps."
      - name: deadline_us
        type: string
        description: "SQL of when it has baked."
      - name: is_last
        type: string
        description: "SQL of whether it is the last."
      - name: total
        type: string
        description: "SQL of its sequence_total."
      - name: body_hash
        type: string
        description: "SQL of a hash of its body."
      - name: to_position
        type: string
        description: "SQL of up to which position operators drop what waits."
      - name: width
        type: string
        description: "SQL of how many numbers it covers behind its own (span_to)."
      - name: previous
        type: string
        description: "SQL of the position of the message that it names as the one before it (previous)."
      - name: of_message
        type: string
        description: "SQL of which message is failing, or settled."
      - name: judged_as
        type: string
        description: "SQL of what an earlier run has found of it: candidate, or null."
  - name: initial_state
    docs: {show: false}
    description: "The state of a sequence for which nothing has arrived yet, as SQL."
    arguments:
      - name: begins_at
        type: string
        description: "SQL of the number that it expects first. Other fields are given by name."
  - name: ledger_row
    docs: {show: false}
    description: "The select list of a row of the ledger."
    arguments:
      - name: values
        type: dict[string, any]
        description: "Column -> SQL expression. Other columns are null."
      - name: batch_group
        type: optional[string]
        description: "SQL of the batch with which the row lies together. None: its own."
  - name: message_struct
    docs: {show: false}
    description: "The contents of a message, which the ordering does not look at, as one struct column, SQL."
    arguments:
      - name: arrived_us
        type: string
        description: "SQL of arrived_at in microseconds since 1970."
      - name: detail
        type: string
        description: "SQL of what is wrong with a message that was rejected."
      - name: is_stored
        type: bool
        description: Whether the columns are those of a ledger row.

  - name: moment_after
    docs: {show: false}
    description: "The moment after everything that happens at a time, as SQL."
    arguments:
      - name: us
        type: string
        description: "SQL of the time, in microseconds since 1970."
  - name: moment_of_timer
    docs: {show: false}
    description: "The moment at which a timer ends, as SQL: before everything that arrives at that time. Null for null."
    arguments:
      - name: us
        type: string
        description: "SQL of the time in microseconds since 1970."
  - name: row_fields
    docs: {show: false}
    description: |
      Every row type that is written out, once: row -> field -> type.

      moment: where something stands among all that counts: effective arrival (us), number of the ingest, arrived_at (arrived_us), file or
      cursor (intake), place in the file.
      A report stands before or behind what arrives at its time, a timer before all of it.

      key_value: a key that has no bigint of its own, by its one part or its two (key_part), each in the field that its type has.

      claim: what identifies a message to claims, and whether it is one.

      skipped_range: numbers below the threshold that have not arrived. state: skipped, filled or stood_in; unasked (below the first release
      of start: auto); forgotten (older than max_skipped_ranges: all below its end counts as skipped).

      input: a delivery or an action as it came, all of it text.

      report: a delivery or an action as it counts, the moment first, so that reports sort by it. what: the outcome or the action.
      fingerprint: what tells a delivery from others of its message. from_number, to_number: the numbers that an action names.

      heard: what has been reported of a message, whether it has been sent or not: how many attempts that makes, whether it ends with a
      failure that leaves the message unsettled, whether all has been said, and whether it was sent again after that.

      course: how a message that is followed stands. release_position: its place in the order of release. attempt, sent: the newest attempt,
      and the moment at which it was sent (null: not yet). is_open: its outcome is awaited. is_settled: nothing waits for the message any more.
      is_failed: a failure stops its sequence. due: when its next attempt is sent by itself. final_at: when its last failure ended the
      sequence (on_failure: terminate). ended: when its epoch was ended before its last number. waiting: outcomes that are reported and
      wait, for the sending or, as failures, for an attempt to end. counted: fingerprints of the outcomes that count or wait.

      hold: a message that holds up those behind it, from when until when: where deliveries are acknowledged until it is settled, else
      from its first failure on. acted: moments of the actions that did something about it. ends_before: after how many actions that end
      a sequence it arrived, since such an end lets go of what came before it.

      attempt: one attempt at the delivery of a message, or what else happens to it. fact: flight (handed on, outcome still to come),
      course (followed, no attempt in flight), attempt (settled, or replaced by another one), dead_letter, applied or rejected (a delivery
      or an action: reason, detail), input (later than the clock). input, input_intake, input_place: what ended it, or could not be taken.

      followed: what is followed besides the entries of a run. kind: reported (one report of a message), carried (a message of an earlier
      run), asked (one action about a sequence), aside (later than the clock, or could not be taken: the fact aside, with its raw_record).

      delivery_state: what is carried of the deliveries of a sequence. waiting: how many messages are ready and wait; awaited: the number of
      the message whose outcome they wait for, is_awaiting: whether there is one. stops: failed messages that stop it, the lowest first.
      ended: when it was ended before its last number, at the failure of which message (release_position), and how (ended_by); passed: the
      highest position that had left then.

      sequence_state: what is carried of a sequence besides its messages and ranges. threshold: the highest number that is ready;
      left_threshold: the highest that has left. last_position: the last place in the order of release. newest_number: of a counter that
      wraps, where it was last; of messages numbered as they come, the highest number given. suspended_at: the number since which it waits
      for a decision; suspended_by: the number above the gap for which it does; suspends_us: since when it does, or will. begins_at: the number expected first, where an operator or a restart has
      said which. first_us: when its first message came. gate: of its deliveries. reference: the highest number that later ones are
      compared with; arrived_us: when a message arrived last; restarted_us: when its sender has begun again; bypassed_in_a_row: how many
      arrivals up to the last have been bypassed. given_up_to: the highest number that was held as it ended, and did not leave.

      extras: what an entry brings along that a new message does not have. filled_by, was_met: of a number that will not come, skip or
      gap_fill, and whether it came all the same. ready_moment, release_position: of a message that was ready in an earlier run.
      session_end_us: of a message held in a session, or waiting to be confirmed. baking_since_us: since when its number bakes, where it
      took the place of another. removed_at: when it was dropped, or when another took its place that was dropped later. original_arrival: of a
      message that counts as having come later (restart), the moment at which it arrived. compared_with: the highest position of its epoch
      after this batch, as the fold of restarts has found it. is_first_of_id: its id has not come for unique_ids. is_candidate: an earlier run left it waiting to be confirmed. ends_at: when its epoch ends because its sender begins again; closes_at:
      likewise, of what leaves then at the latest. resumes_at: of what bakes as a suspension ends, when that does.

      waiting: a message that is not ready yet, in the fold of what operators drop; others: what repeated it, or what it replaced.
      removed: what that fold takes out of the ordering, and why. suspension: the gap that suspends a sequence, from its first position to
      the one that waits above it. resumed: when a suspension ended, from where on the sequence had waited, and since when. reached: how far
      the threshold has come in that fold, and the gap that stops it there.

      event: what the fold in int_resequencer__restarts_folded reads: a message, a number that is filled, what an operator does, an outcome, the clock. Of what
      the fold finds out: stands_at: when it counts; judged_as: refuted or opens of a candidate, confirmed of what is of the epoch that has
      just begun; opens: by what it opens an epoch.

      comparison: how a sequence stands in that fold. ended_us: when its epoch ended. came, came_up_to, missing: which numbers have come.
      candidate, stops_us: what waits to be confirmed, and until when at the longest. subject: what is judged. last_us: when the silence began.
      failing: the messages whose failed deliveries are not settled.

      held: a message, or a filled number, that waits in that fold. It covers the positions from first to position, and follows once all below
      follows_from is ready (null: at once). body_hash, came_us: null of a filled number.

      link: of a message that says what it follows (span_to, previous): which of the two (linked_by); the first number that it covers; the number
      up to which all has to have left or been given up (needs); and of what the fold in int_resequencer__links_folded finds out why it is bypassed
      (reason), how many numbers it settles, how many it covers that nothing below it does, and beside the anchor the ranges given up (ranges).

      linked: how a sequence stands in that fold. threshold, threshold_us: the highest number that is ready, and since when. follows_to: up to where
      things follow. held: linked_message, what waits. findings: what is to be said of single messages (row finding; was_held: it was held before it was
      found to be a repeat). by_clock: what was given up by the clock.

      batch: one run: its clock, that of the run before, what it took in (after from, up to to), whether sequences have been reset
      (begins_anew), its order groups as JSON, what ingest positions count (macro arrivals_by), and the commit of a Delta table of arrivals that was the newest
      as it began (arrivals_version).

      ledger: the ledger's columns, the partition columns last. epoch: null of what is not ordered. key_value, last_key_value: of a message
      its key, of a state its threshold and last key. waits_until, is_ready: of a pending message, when it is ready, and whether it is: then
      nothing about it is decided any more, and it leaves at due_at. batch_group: the newest batch of those whose rows lie together.
  - name: row_type
    docs: {show: false}
    description: "The type of a row, as SQL."
    arguments:
      - name: row
        type: string
        description: "Name of the row in row_fields."
      - name: rows_
        type: dict[string, any]
        description: "Rows as row_fields returns them; none: its own."
  - name: row_with
    docs: {show: false}
    description: "A row as SQL: all its fields, of which those that are given by name change. row_with('event', fields, number='1')."
    arguments:
      - name: of
        type: string
        description: "SQL of the row."
      - name: fields
        type: any
        description: "The names of its fields, in order."
  - name: _row_fields
    docs: {show: false}
    description: "What row_fields returns, put together."
    arguments:
      - name: with_subscriptions
        type: bool
        description: "Whether runs are of routed messages."
      - name: with_passthrough
        type: bool
        description: Whether the ledger ends with the column passthrough.
  - name: row_of
    docs: {show: false}
    description: "A new row of a type, as SQL: the fields that are given by name, null elsewhere. row_of('extras', filled_by='filled_by')."
    arguments:
      - name: row
        type: string
        description: "The name of the row type (row_fields)."

  - name: deadline_moment
    docs: {show: false}
    description: An entry's deadline as a moment.

  - name: carried_extras
    docs: {show: false}
    description: The extras of an entry that comes from a ledger row.

  - name: new_extras
    docs: {show: false}
    description: The extras of a new message.

  - name: occupies_number
    docs: {show: false}
    description: Whether an entry takes a number's place in the sequence.

  - name: is_unjudged
    docs: {show: false}
    description: Whether a ledger row is a held message that no run has judged.

  - name: waiting_since_us
    docs: {show: false}
    description: When a message's bake time begins.

  - name: never
    docs: {show: false}
    description: A moment after all others.

  - name: unless_never
    docs: {show: false}
    description: A moment, or null in place of never().
    arguments:
      - name: moment
        type: string
        description: SQL of the moment.
