version: 2

macros:
  - name: extras_with
    docs: {show: false}
    description: SQL for an entry's extras with the named fields changed, such as extras_with(ends_at='null').
  - name: capped
    docs: {show: false}
    description: SQL that caps a number at a maximum. Null stays null.
    arguments:
      - name: number
        type: string
        description: SQL for the number.
      - name: most
        type: string
        description: SQL for the maximum. Null means no limit.
  - name: event
    docs: {show: false}
    description: "One event that the fold in int_resequencer__restarts_folded reads (row event), as SQL."
    arguments:
      - name: arrival_moment
        type: string
        description: SQL for its effective moment.
      - name: action
        type: string
        description: >
          SQL for what it is: message, fill, drop, terminate, close, reset or clock; or asked, failing or settled
          (int_resequencer__activity_events).
      - name: position
        type: string
        description: SQL for its position, or for its counter value if the counter wraps.
      - name: deadline_us
        type: string
        description: SQL for its deadline.
      - name: is_last
        type: string
        description: 'SQL condition: it is the last.'
      - name: total
        type: string
        description: SQL for its sequence_total.
      - name: body_hash
        type: string
        description: SQL for a hash of its body.
      - name: to_position
        type: string
        description: SQL for the position up to which an operator drops waiting messages.
      - name: width
        type: string
        description: SQL for how many numbers it covers after its own (span_to).
      - name: previous
        type: string
        description: SQL for the position of the message that it names as the one before it (previous).
      - name: of_message
        type: string
        description: SQL for which message is failing, or settled.
      - name: judged_as
        type: string
        description: "SQL for an earlier run's finding about it: candidate, or null."
  - name: initial_state
    docs: {show: false}
    description: "The state of a sequence for which nothing has arrived yet, as SQL."
    arguments:
      - name: begins_at
        type: string
        description: SQL for the number that it expects first. Other fields are given by name.
  - name: ledger_row
    docs: {show: false}
    description: "The select list of a row of the ledger."
    arguments:
      - name: values
        type: dict[string, any]
        description: "Column -> SQL expression. Other columns are null."
      - name: batch_group
        type: optional[string]
        description: SQL for the batch whose partition holds the row. The default is its own batch.
  - name: message_struct
    docs: {show: false}
    description: "The contents of a message, which the ordering does not look at, as one struct column, SQL."
    arguments:
      - name: arrived_us
        type: string
        description: SQL for arrived_at in microseconds since 1970.
      - name: detail
        type: string
        description: SQL for what is wrong with a message that was rejected.
      - name: is_stored
        type: bool
        description: Whether the columns are those of a ledger row.

  - name: moment_after
    docs: {show: false}
    description: "The moment after everything that happens at a time, as SQL."
    arguments:
      - name: us
        type: string
        description: SQL for the time, in microseconds since 1970.
  - name: moment_of_timer
    docs: {show: false}
    description: "The moment at which a timer ends, as SQL: before everything that arrives at that time. Null for null."
    arguments:
      - name: us
        type: string
        description: SQL for the time in microseconds since 1970.
  - name: row_fields
    docs: {show: false}
    description: >
      All row types, as row -> field -> type.

      `moment` is a position in the order of all events: effective arrival (us), ingest number, arrived_at (arrived_us), file or cursor
      (intake), and place in the file. A report sorts before or after the arrivals of its time, and a timer before all of them.

      `key_value` is a key that is not a bigint. It has one or two parts (key_part), each in the field for its type.

      `claim` holds the identity of a message for claims, and whether the message is a claim.

      `skipped_range` covers numbers below the threshold that have not arrived. state is skipped, filled, stood_in, unasked (below the first
      release of start: auto) or forgotten (older than max_skipped_ranges, so everything below its end counts as skipped).

      `input` is an outcome or action as it arrived, with all fields as text.

      `report` is a validated outcome or action. Its moment comes first, so reports sort by it. what is the outcome or action. fingerprint
      identifies an outcome among those of its message. from_number and to_number are the numbers that an action names.

      `heard` summarises the reports for a message, sent or not: the number of attempts, whether the last is a failure that leaves it
      unsettled, whether it is finished, and whether it was resent after that.

      `course` is the delivery state of a message. release_position is its position in the release order. attempt and sent are the newest
      attempt and its send moment (null if not sent yet). is_open: its outcome is awaited. is_settled: nothing waits for it any more.
      is_failed: its failure blocks the sequence. due is the time of its next automatic attempt. final_at is when its last failure ended the
      sequence (on_failure: terminate). ended is when its epoch was ended before its last number. waiting holds outcomes that wait for the
      message to be sent, or failures that wait for an attempt to end. counted holds the fingerprints of applied and waiting outcomes.

      `hold` is the period in which a message blocks later ones: until it is settled if deliveries are acknowledged, and otherwise from its
      first failure. acted holds the moments of the actions on it. ends_before is the number of sequence-ending actions before its arrival,
      because such an end releases the holds of earlier messages.

      `attempt` is one delivery attempt or another delivery fact. fact is flight (sent, outcome awaited), course (tracked, no attempt in
      flight), attempt (settled or replaced), dead_letter, applied or rejected (an outcome or action, with reason and detail), or input
      (later than the clock). input, input_intake and input_place identify the input that ended it or was rejected.

      `followed` is a tracked item other than the run's entries. kind is reported (one report for a message), carried (a message of an
      earlier run), asked (one action on a sequence) or aside (later than the clock or rejected: the fact aside, with its raw_record).

      `delivery_state` is the carried delivery state of a sequence. waiting counts the ready messages that wait. awaited is the number of
      the message whose outcome they wait for, and is_awaiting says whether there is one. stops lists the failed messages that block it,
      lowest first. ended says when it was ended before its last number, at which message's failure (release_position) and how (ended_by).
      passed is the highest position that had left by then.

      `sequence_state` is the carried state of a sequence, apart from its messages and ranges. threshold is the highest ready number, and
      left_threshold the highest that has left. last_position is the last release position. newest_number is the latest value of a wrapping
      counter, or the highest number assigned in arrival order. suspended_at is the number at which it waits for a decision, suspended_by
      the number above that gap, and suspends_us the past or future start of the suspension. begins_at is the first expected number if an
      operator or a restart set it. first_us is the arrival of its first message. gate is its delivery state. reference is the highest
      number that later ones are compared with. arrived_us is its latest arrival, and restarted_us the time of its sender's restart.
      bypassed_in_a_row counts the most recent consecutive bypassed arrivals. given_up_to is the highest number that was still held when it
      ended, and never left.

      `extras` holds the fields of an entry that a new message does not have. For a number that will never come, filled_by is skip or
      gap_fill, and was_met says whether it came anyway. ready_moment and release_position belong to a message that was ready in an earlier
      run. session_end_us belongs to a message that is held in a session or awaits confirmation. baking_since_us is the start of its
      number's bake time if it replaced another message. removed_at is when it was dropped, or was replaced by a message that was later
      dropped. original_arrival is the real arrival of a message whose effective arrival a restart moved. compared_with is the highest
      position of its epoch after this batch, from the restart fold. is_first_of_id: its id has not been seen within unique_ids.
      is_candidate: an earlier run left it awaiting confirmation. ends_at is when a restart of its sender ends its epoch, and closes_at is
      the same for a message that leaves then at the latest. resumes_at is the end of a suspension, for a message whose deadline falls then.

      The drop fold has five rows. `waiting` is a message that is not ready yet, and its field others holds its duplicates or the messages
      that it replaced. `removed` is a message taken out of the ordering, with the reason. `suspension` is the gap that suspends a sequence,
      from its first position to the waiting one above it. `resumed` says when a suspension ended, and from which position and time the
      sequence had waited. `reached` is the fold's threshold, and the gap that stops it.

      `event` is an input of the fold in int_resequencer__restarts_folded: a message, a filled number, an operator action, an outcome or the
      clock. The fold fills in stands_at (its effective moment), judged_as (refuted or opens for a candidate, confirmed for a message of the
      epoch that just began) and opens (why it opens an epoch).

      `comparison` is a sequence's state in that fold. ended_us is when its epoch ended. came, came_up_to and missing record the numbers
      that have arrived. candidate awaits confirmation until stops_us at the latest. subject is the event being judged. last_us is the start
      of the inactivity. failing lists the messages with unsettled failed deliveries.

      `held` is a message or filled number that waits in that fold. It covers the positions from first to position, and follows once
      everything below follows_from is ready (null means at once). body_hash and came_us are null for a filled number.

      `link` belongs to a message that names what it follows. It holds the setting (linked_by: span_to or previous), the first number that
      it covers, and the number up to which everything must have left or been given up (needs). int_resequencer__linked_ready_times
      adds why it is bypassed (reason), how many numbers it settles, how many only it covers, and on the anchor entry the ranges that were
      given up (ranges).

      `batch` describes one run: its clock, the previous run's clock, its input bounds (from is exclusive, to inclusive), whether sequences
      have been reset (begins_anew), its order groups as JSON, the kind of ingest position (macro arrivals_by), and the newest commit of a
      Delta arrivals table at its start (arrivals_version).

      `ledger` lists the ledger's columns, with the partition columns last. epoch is null for unordered messages. key_value is a message's
      key or a state's threshold, and last_key_value is a state's last key. waits_until and is_ready say when a pending message becomes
      ready, and whether it is. A ready message is final, and leaves at due_at. batch_group is the newest of the batches that share the
      row's partition.
  - name: row_type
    docs: {show: false}
    description: "The type of a row, as SQL."
    arguments:
      - name: row
        type: string
        description: "Name of the row in row_fields."
      - name: rows_
        type: dict[string, any]
        description: Rows as row_fields returns them. The default is row_fields itself.
  - name: row_with
    docs: {show: false}
    description: SQL for a row with the named fields changed, such as row_with('event', fields, number='1').
    arguments:
      - name: of
        type: string
        description: SQL for the row.
      - name: fields
        type: any
        description: "The names of its fields, in order."
  - name: _row_fields
    docs: {show: false}
    description: Builds the result of row_fields.
    arguments:
      - name: with_subscriptions
        type: bool
        description: Whether the ledger's input comes from the MessageBox.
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
        description: SQL for the moment.
  - name: fold_in_parts
    docs: {show: false}
    description: "SQL for a fold whose results are not copied at every step. The call block holds the lambda of one step."
    arguments:
      - name: items
        type: string
        description: "SQL for the array."
      - name: start
        type: string
        description: "SQL for the first state."
      - name: fields
        type: any
        description: "The fields of the state, in order."
      - name: finished
        type: any
        description: "For each growing array of the state, SQL for whether its element `result` is no longer needed."
  - name: _slices
    docs: {show: false}
    description: "SQL that splits an array into arrays of one size."
    arguments:
      - name: items
        type: string
        description: "SQL for the array."
      - name: size
        type: integer
        description: "The size."
  - name: with_large_value
    docs: {show: false}
    description: "Like with_value, for a result that is too large to copy."
    arguments:
      - name: name
        type: string
        description: "The name of the value."
      - name: value
        type: string
        description: "SQL for the value."
      - name: result
        type: string
        description: "SQL that uses the name."
