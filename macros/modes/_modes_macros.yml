version: 2

macros:
  - name: algorithms
    docs: {show: false}
    description: >-
      The algorithms that the rulesets need, of contiguous, linked, sorted and sessions. Entries that are not ordered go through the
      first.
  - name: as_held
    docs: {show: false}
    description: SQL for a waiting message or filled number (row held) in the fold of int_resequencer__restarts_folded.
    arguments:
      - name: of
        type: string
        description: The prefix, including its dot, of width, previous, deadline_us and body_hash. Empty for the current row.
      - name: number
        type: string
        description: SQL for its position, which is the extended number if the counter wraps.
      - name: came_us
        type: string
        description: SQL for its effective arrival, in microseconds since 1970.
  - name: expires_us
    docs: {show: false}
    description: >
      SQL for the time at which inactivity ends the epoch, in microseconds since 1970, in the folds that find epochs. Null if the sequence
      is suspended or never expires.
    arguments:
      - name: since_us
        type: string
        description: SQL for the start of the inactivity.
  - name: original_arrival
    docs: {show: false}
    description: >
      SQL for the moment at which an entry really arrived. It identifies the entry across runs, even if a restart moves its effective
      arrival.
    arguments:
      - name: of
        type: string
        description: The relation's name and a dot. It can be omitted if there is only one relation.
  - name: extended_number
    docs: {show: false}
    description: SQL that extends a wrapping counter to a position, relative to a reference position.
    arguments:
      - name: counter
        type: string
        description: SQL for the counter.
      - name: reference
        type: string
        description: 'SQL for the position it is compared with. Null: the counter is its own position.'
  - name: is_beyond
    docs: {show: false}
    description: "Whether a position is further ahead of another than a distance in numbers, as SQL."
    arguments:
      - name: number
        type: string
        description: SQL for the position.
      - name: reference
        type: string
        description: SQL for the other position. If it is null, the result is false.
      - name: distance
        type: string
        description: SQL for the distance in numbers. If it is null, the result is false.
  - name: has_action
    docs: {show: false}
    description: Whether this batch may contain an action of a given kind.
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
        description: SQL for the struct.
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
        description: A select list of the form `expression as field, ...`.
      - name: fields
        type: any
        description: "The names of all fields of the struct, in order."
  - name: cut_into_pieces
    docs: {show: false}
    description: "A query with one row per span of numbers and piece of it. No span begins or ends within a piece."
    arguments:
      - name: spans
        type: string
        description: "Name of the relation with the spans."
  - name: may_have_actions
    docs: {show: false}
    description: "Whether this batch may have an operator action, or a number that one has filled."
