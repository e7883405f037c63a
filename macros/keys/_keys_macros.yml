version: 2

macros:
  - name: announced_last
    docs: {show: false}
    description: "The last position that a message announces, by its flag or as a total, as SQL; null if it announces none."
    arguments:
      - name: of
        type: string
        description: "Prefix of the columns, such as entries. (with the dot); none by default."
  - name: as_published
    docs: {show: false}
    description: "A number as it is published, as SQL: where the order is descending, out of the mirror. Expects a column is_descending."
    arguments:
      - name: number
        type: string
        description: "SQL of the number as it is ordered."
      - name: of
        type: string
        description: "Prefix of is_descending, such as heads. (with the dot); none by default."
  - name: is_contradictory
    docs: {show: false}
    description: "Whether a message announces two last numbers, one by its flag and another as a total, as SQL."
    arguments:
      - name: of
        type: string
        description: "Prefix of the columns, such as entries. (with the dot); none by default."
  - name: number_at
    docs: {show: false}
    description: "The number at a position, as SQL: the inverse of position_of."
    arguments:
      - name: position
        type: string
        description: "SQL of the position."
      - name: step
        type: string
        description: "SQL of the distance of numbers."
      - name: start_number
        type: string
        description: "SQL of the number at which the sequences of the order group begin."
  - name: last_covered
    docs: {show: false}
    description: "The last number that a message covers (span_to), as SQL over a row beside its order group."
    arguments:
      - name: number
        type: string
        description: "SQL of the first number that it covers."
      - name: linked_number
        type: string
        description: "SQL of the number that it names."
  - name: position_of
    docs: {show: false}
    description: "The position of a number, as SQL: its place among the numbers of its step, so that neighbours differ by 1."
    arguments:
      - name: number
        type: string
        description: "SQL of the number."
      - name: step
        type: string
        description: "SQL of the distance of numbers."
  - name: suspension_of
    docs: {show: false}
    description: "The gap that suspends a sequence by its state of an earlier run, in positions (row suspension), as SQL. Null if none does, or where the order group stands in no more."
    arguments:
      - name: state
        type: string
        description: "SQL of the state (row sequence_state)."
      - name: order_group
        type: string
        description: "Alias of its order group (int_resequencer__order_groups)."
  - name: total_as_last
    docs: {show: false}
    description: "The last position by a total, as SQL: start position + total - 1; null without a total or a start, and beyond 64 bits."
    arguments:
      - name: of
        type: string
        description: "Prefix of the columns, such as entries. (with the dot); none by default."

  - name: body_hash
    docs: {show: false}
    description: The hash by which the bodies of duplicates are compared.
    arguments:
      - name: body
        type: string
        description: SQL of the body.
