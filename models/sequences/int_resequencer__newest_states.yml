anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: int_resequencer__newest_states
    description: >
      The newest state of every epoch of every sequence, open or closed. One row is one epoch of a sequence. Times are in
      microseconds since 1970.
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, epoch]
          config: *unless_lean
    columns:
      - name: ruleset
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: is_newest_epoch
        description: Whether this is the newest epoch of the sequence.
      - name: is_closed
        description: Whether the epoch has ended.
      - name: unconfirmed_count
        description: >
          For the newest epoch, the number of restart candidates. They belong to no epoch yet, and no other count includes them.
      - name: unconfirmed_us
        description: When the newest restart candidate arrived.
      - name: next_expected
        description: The highest released number plus the step, or the start.
      - name: batch_id
        description: The newest batch that wrote this state.
      - name: is_sequence
        description: Whether the numbers are expected to be consecutive.
      - name: linked_by
        description: "How the messages are linked: span_to or previous. Null if they are not linked."
      - name: start_number
        description: The number at which the sequence begins. Null with start auto, and if the numbers need not be consecutive.
      - name: step
        description: The distance between consecutive numbers.
      - name: is_descending
        description: Whether the sequence counts down.
      - name: clock_us
        description: "The clock of the newest batch."
      - name: threshold
        description: The highest ready number, mirrored if the sequence counts down. Null if none is ready.
      - name: left_threshold
        description: The highest released number, mirrored if the sequence counts down.
      - name: threshold_released_us
        description: "When the number at the threshold was released."
      - name: threshold_ids
        description: "Ids of the messages released at the threshold."
      - name: first_number
        description: "The first number: the start, or with start auto the lowest that was released."
      - name: lowest_held
        description: "The lowest number held; null if none is."
      - name: highest_received
        description: The highest number received.
      - name: last_number
        description: The last number, if it is known.
      - name: last_us
        description: "When the last number became known."
      - name: last_ingest
        description: The ingest of the message that announced the last number.
      - name: last_arrived_us
        description: The arrival time of the message that announced the last number.
      - name: last_intake
        description: "Intake of that message."
      - name: last_place
        description: "Place of that message within its intake."
      - name: received_count
        description: "Messages that have arrived."
      - name: released_count
        description: "Messages released."
      - name: duplicate_count
        description: Messages that were duplicates.
      - name: late_count
        description: Messages that were late.
      - name: settled_numbers
        description: How many numbers are settled.
      - name: pending_count
        description: "Messages held."
      - name: closed_us
        description: When the sequence closed. Null while it is open.
      - name: updated_us
        description: The time of the latest arrival or release.
      - name: newest_number
        description: With wrap_at, the latest value of the counter. With key_type arrival, the highest number assigned.
      - name: last_position
        description: The last release position used.
      - name: given_up_places
        description: How many release positions were given up. Null if none were.
      - name: suspended_at
        description: The first number of the gap that suspends the sequence. Null if there is no such gap.
      - name: suspended_by
        description: "The number above the gap that suspends the sequence."
      - name: suspends_us
        description: When the sequence was or will be suspended.
      - name: begins_at
        description: The first expected number, if an operator or a restart has set it.
      - name: first_us
        description: When the first message arrived.
      - name: gate
        description: The delivery state that the next batch reads (row delivery_state).
      - name: reference
        description: "The highest number that later ones are compared with."
      - name: arrived_us
        description: When the latest message arrived.
      - name: restarted_us
        description: When the sender restarted. Null if it did not.
      - name: bypassed_in_a_row
        description: How many of the latest arrivals were bypassed in a row.
      - name: given_up_to
        description: The highest number that was still held, and was not released, when the sequence ended.
      - name: pending_numbers
        description: With span_to or previous, how many numbers the held messages cover. Otherwise null.
      - name: skipped_count
        description: With span_to or previous, how many ranges the sequence has skipped. Otherwise null.
