version: 2

models:
  - name: int_resequencer__box_new_messages_ordered
    description: >
      Messages that are published, among those that this run reads. One row is a message that has come since, or has waited for the clock.
    columns:
      - name: arrived_us
        description: When it arrived, in microseconds since 1970.
      - name: promoted
        description: 'The properties by which it is routed: name -> value.'
      - name: at
        description: Place in the order of events.
