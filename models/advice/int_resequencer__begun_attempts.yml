models:
  - name: int_resequencer__begun_attempts
    description: >
      The start and end of delivery attempts, with one row per settled attempt. Start times come from the outcomes. If no outcome has one,
      each consumer is assumed to work on one message at a time. Built only if resequencer__advice is true, and resequencer__deliveries or
      resequencer__throughput is set.
    config:
      meta: {key_tested_by: resequencer__delivery_attempts}
    columns:
      - name: message_id
        description: "{{ doc('resequencer__message_id') }}"
      - name: sent_at
        description: >
          When the consumer began. If no outcome has a start time, the later of the send time and the consumer's previous outcome.
      - name: at
        description: Time of the outcome.
      - name: outcome
        description: delivered or failed.
      - name: consumer
        description: The consumer, or null if unknown. If no outcome has a start time, unknown consumers count as one and are empty.
