models:
  - name: int_resequencer__published_states
    description: >
      The rows of int_resequencer__newest_states with the numbers that the public models show. One row is one epoch of a sequence.
      For key_type time the numbers are microseconds since 1970.
    columns:
      - name: first_number
        description: The first number. For key_type time it is null with resequencer__retain.
      - name: left_threshold
        description: The highest released number.
      - name: highest_received
        description: The highest number received. For key_type time it is null if the order group has claims.
      - name: last_number
        description: The last number, once it is announced.
