version: 2

macros:
  - name: algorithms
    docs: {show: false}
    description: >-
      The algorithms that the rulesets need, of contiguous, linked, sorted and sessions. Entries that are not ordered go through the
      first.
  - name: less_the_covered
    docs: {show: false}
    description: "Skipped ranges less some numbers, as SQL."
    arguments:
      - name: ranges
        type: string
        description: "SQL of the ranges, an array of skipped_range."
      - name: first
        type: string
        description: "SQL of the first number."
      - name: last
        type: string
        description: "SQL of the last number."
  - name: count_of_covered
    docs: {show: false}
    description: "How many of some numbers lie in skipped ranges, as SQL."
    arguments:
      - name: ranges
        type: string
        description: "SQL of the ranges, an array of skipped_range."
      - name: first
        type: string
        description: "SQL of the first number."
      - name: last
        type: string
        description: "SQL of the last number."
  - name: with_finding
    docs: {show: false}
    description: "In the fold of int_resequencer__links_folded, its findings and one more, as SQL."
    arguments:
      - name: findings
        type: string
        description: "SQL of its findings so far."
      - name: message
        type: string
        description: "SQL of the message (row linked_message)."
      - name: ready_moment
        type: string
        description: "SQL of the moment at which it is ready; null: it is not."
      - name: reason
        type: string
        description: "SQL of why it is bypassed; null: it is not."
      - name: settles
        type: string
        description: "SQL of how many numbers it settles."
      - name: was_held
        type: string
        description: "SQL condition: it was held before it was bypassed."
  - name: as_held
    docs: {show: false}
    description: "For the fold of int_resequencer__restarts_folded, a message or a filled number as it waits (row held), as SQL."
    arguments:
      - name: of
        type: string
        description: "What has its width, previous, deadline_us and body_hash, with its point; empty: the row at hand."
      - name: number
        type: string
        description: "SQL of its position; of a counter that wraps the extended one."
      - name: came_us
        type: string
        description: "SQL of when it counts as having come, in microseconds since 1970."
  - name: expires_us
    docs: {show: false}
    description: >-
      In the folds that find epochs, when a silence ends the epoch, in microseconds since 1970, as SQL. Null: the sequence is
      suspended, or never expires.
    arguments:
      - name: since_us
        type: string
        description: "SQL of when the silence began."
  - name: original_arrival
    docs: {show: false}
    description: >-
      The moment at which an entry arrived, as SQL: its identity from run to run, where it may count as having come later (restart).
    arguments:
      - name: of
        type: string
        description: "The relation it is taken of, with its point; none: of the only one."
  - name: extended_number
    docs: {show: false}
    description: "Where a counter that wraps has got to, counted round from another position, as SQL."
    arguments:
      - name: counter
        type: string
        description: "SQL of the counter."
      - name: reference
        type: string
        description: "SQL of the position it is compared with. Null: the counter is its own position."
  - name: is_beyond
    docs: {show: false}
    description: "Whether a position is further ahead of another than a distance in numbers, as SQL."
    arguments:
      - name: number
        type: string
        description: "SQL of the position."
      - name: reference
        type: string
        description: "SQL of the other one. Null: it is not."
      - name: distance
        type: string
        description: "SQL of the distance in numbers. Null: it is not."
  - name: has_action
    docs: {show: false}
    description: "Whether operators may ask for an action in this batch."
    arguments:
      - name: action
        type: string
        description: "resend, drop, or reset, which also counts if a batch before had it."
  - name: updated
    docs: {show: false}
    description: "A copy of a struct with some fields changed, as SQL. A call block lists them: `expression as field, ...`."
    arguments:
      - name: of
        type: string
        description: "SQL of the struct."
      - name: fields
        type: any
        description: "The names of all fields of the struct, in order."
      - name: changes
        type: optional[string]
        description: "The select list, if there is no call block."
  - name: updated_extras
    docs: {show: false}
    description: "The column extras with the changes that a call block lists, as SQL."
  - name: new_row
    docs: {show: false}
    description: "A new struct with the fields that a call block lists, as SQL. The other fields are null."
    arguments:
      - name: row
        type: string
        description: "The name of its type in row_fields."
  - name: fields_of_select
    docs: {show: false}
    description: "Splits a select list into a mapping from field to SQL. An unknown, repeated or missing name is an error."
    arguments:
      - name: select_list
        type: string
        description: "SQL of the form `expression as field, ...`."
      - name: fields
        type: any
        description: "The names of all fields of the struct, in order."
