anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: int_resequencer__windows
    description: >
      The send window of each open sequence in the newest batch. One row per open sequence (its newest epoch). Numbers are mirrored
      (~number) if the sequence counts down.
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id]
          config: *unless_lean
    columns:
      - name: ruleset
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: buffer_size
        description: session_size, or null.
      - name: span
        description: How many numbers the window has, or null.
      - name: next_expected
        description: The number that is expected next, or null.
      - name: window_end
        description: The highest number that may be sent. Null if the limit is a message count.
      - name: room
        description: How many further messages may be sent, or null without session_size.
      - name: buffered
        description: Messages held.
      - name: highest_received
        description: Highest number received.
      - name: is_sequence
        description: Whether its keys are consecutive numbers.
      - name: is_descending
        description: "Whether it counts down."
      - name: step
        description: "Distance of consecutive numbers."
      - name: last_number
        description: The last number, mirrored if the sequence counts down.
      - name: updated_us
        description: Time of the latest arrival or release, in microseconds since 1970. Null if there was none.
      - name: left_threshold
        description: The highest number that has left the buffer, mirrored if the sequence counts down.
