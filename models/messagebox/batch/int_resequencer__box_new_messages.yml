models:
  - name: int_resequencer__box_new_messages
    description: >
      The messages that this run reads: new ones, and those that waited for the clock. One row per message, with the run that ingested it.
    columns:
      - name: message_id
        description: "{{ doc('resequencer__message_id') }} Null unless outcomes can name it or uids are derived from it."
      - name: promoted
        description: 'The properties by which it is routed: name -> value.'
      - name: run
        description: Number of the run that ingested the message.
      - name: clock_before
        description: Clock of the run before that, in microseconds since 1970. Null for the first run.
