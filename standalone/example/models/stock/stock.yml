models:
  - name: ordered_moves
    description: Each move of an item, with its final verdict.

  - name: stock
    description: The stock after each move, in the sender's order. It ends at 4, which is right.
    config: {meta: {print_by: "item, release_position", print_columns: [item, move, change, stock, is_low]}}

  - name: stock_by_arrival
    description: The stock after each move, in arrival order. It ends at 12, which is wrong.
    config: {meta: {print_by: "item, received_at", print_columns: [item, move, change, stock]}}
