models:
  - name: int_resequencer__box_new_messages_ordered
    description: >
      The messages that this run may route, with their position in the event order. One row per new message or message that waited for the
      clock.
    columns:
      - name: arrived_us
        description: When it arrived, in microseconds since 1970.
      - name: promoted
        description: 'The properties by which it is routed: name -> value.'
      - name: at
        description: Position in the event order.
