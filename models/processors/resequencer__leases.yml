version: 2

models:
  - name: resequencer__leases
    description: >
      Which processor has which session, and until when. One row is one session that is leased, or was within
      the last day. Written by processors only (docs/processors.md); not rebuilt by --full-refresh. Only where
      outcomes come in (resequencer__deliveries).
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id]
    columns:
      - name: ruleset
        data_type: string
        description: Ruleset that took the session's messages.
        data_tests:
          - not_null
      - name: sequence_id
        data_type: string
        description: "Group the messages are ordered in; '' where a ruleset has one group for all."
        data_tests:
          - not_null
      - name: processor
        data_type: string
        description: Name of the processor that has the session, or had it last.
      - name: token
        data_type: bigint
        description: 'Grows each time the session is leased again (fencing token): microseconds since 1970 of that moment, or one more than the last.'
        data_tests:
          - not_null
      - name: leased_at
        data_type: timestamp
        description: Since when that processor has it (UTC).
      - name: renewed_at
        data_type: timestamp
        description: When the lease was last renewed; leased_at before the first time; expires_at once it is given back with all outcomes written (UTC).
      - name: expires_at
        data_type: timestamp
        description: 'When the lease ends unless it is renewed; of one given back, when that was (UTC). From then on the session is free.'
