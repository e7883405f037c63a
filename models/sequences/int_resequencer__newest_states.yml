version: 2

models:
  - name: int_resequencer__newest_states
    description: >
      The newest state of every sequence, of every epoch of it, open or closed. One row is one epoch of a sequence; times in microseconds
      since 1970.
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, epoch]
    columns:
      - name: ruleset
        description: Order group.
      - name: sequence_id
        description: Group.
      - name: epoch
        description: 1; one more each time the sequence started again (reopen, reset).
      - name: is_newest_epoch
        description: Whether the sequence has not started again since.
      - name: is_closed
        description: Whether it has ended.
      - name: unconfirmed_count
        description: Of the newest epoch, messages that may be a new beginning (restart) and stand in no epoch yet. They are in no other count.
      - name: unconfirmed_us
        description: When the newest of them came.
      - name: next_expected
        description: The highest that has left + step, or the start.
      - name: batch_id
        description: "Newest batch that something arrived for it in."
      - name: is_sequence
        description: "Whether its numbers have no gaps."
      - name: linked_by
        description: "Which of the two its messages say, span_to or previous; null: neither."
      - name: start_number
        description: "The number at which it begins; null with start auto, and where numbers may have gaps."
      - name: step
        description: "Distance of consecutive numbers."
      - name: is_descending
        description: "Whether it counts down."
      - name: clock_us
        description: "The clock of the newest batch."
      - name: threshold
        description: "The highest number that is ready, as it is ordered; null if none is."
      - name: left_threshold
        description: "The highest that has left, as it is ordered."
      - name: threshold_released_us
        description: "When the number at the threshold was released."
      - name: threshold_ids
        description: "Ids of the messages released at the threshold."
      - name: first_number
        description: "The first number: the start, or with start auto the lowest that was released."
      - name: lowest_held
        description: "The lowest number held; null if none is."
      - name: highest_received
        description: "The highest number that has come."
      - name: last_number
        description: "The last number, where it is known."
      - name: last_us
        description: "When the last number became known."
      - name: last_ingest
        description: "Ingest of the message that says which is the last."
      - name: last_arrived_us
        description: "Arrival of the message that says which is the last."
      - name: last_intake
        description: "Intake of that message."
      - name: last_place
        description: "Place of that message within its intake."
      - name: received_count
        description: "Messages that have arrived."
      - name: released_count
        description: "Messages released."
      - name: duplicate_count
        description: "Those that were duplicates."
      - name: late_count
        description: "Those that were late."
      - name: settled_numbers
        description: "Numbers that are settled."
      - name: pending_count
        description: "Messages held."
      - name: closed_us
        description: "When it was closed; null while it is open."
      - name: updated_us
        description: "When something last arrived or left."
      - name: newest_number
        description: "Of a counter that wraps, where it was last; of messages numbered as they come, the highest number given."
      - name: last_position
        description: "The last place in the order of release."
      - name: given_up_places
        description: "Places in the order of release that were given up; null: none."
      - name: suspended_at
        description: "The number since which it waits for a decision; null: it does not."
      - name: suspended_by
        description: "The number above the gap that suspends the sequence."
      - name: suspends_us
        description: "Since when it waits for a decision, or will."
      - name: begins_at
        description: "The number expected first, where an operator or a restart has said which."
      - name: first_us
        description: "When its first message came."
      - name: gate
        description: "What is carried of its deliveries (row delivery_state)."
      - name: reference
        description: "The highest number that later ones are compared with."
      - name: arrived_us
        description: "When a message arrived last."
      - name: restarted_us
        description: "When its sender began again; null if it did not."
      - name: bypassed_in_a_row
        description: "How many arrivals up to the last have been bypassed."
      - name: given_up_to
        description: "The highest number that was held as it ended, and did not leave."
      - name: pending_numbers
        description: "Where messages say what they follow, how many numbers they hold; null elsewhere."
      - name: skipped_count
        description: "Where messages say what they follow, how many numbers it has gone on without; null elsewhere."
