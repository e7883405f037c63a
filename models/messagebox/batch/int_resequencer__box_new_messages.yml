version: 2

models:
  - name: int_resequencer__box_new_messages
    description: >
      Messages that this run reads, with the run that took them in. One row is one that has come since, or has waited for the clock.
    columns:
      - name: message_id
        description: Its id, where outcomes may name it, or uids are made of it; else null.
      - name: promoted
        description: 'The properties by which it is routed: name -> value.'
      - name: run
        description: Number of the run that took it in.
      - name: clock_before
        description: Clock of the run before that, in microseconds since 1970; null of the first.
