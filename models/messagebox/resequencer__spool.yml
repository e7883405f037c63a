anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__spool
    description: >
      All published messages with their context and body part, as in BizTalk's table Spool. One row per message. It is a view of
      resequencer__arrivals, which stores the contents once. Messages are immutable: a changed message is published as a new one. Built only
      with resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: message_uid
        data_type: string
        description: Uid of the message (Spool.uidMessageID).
        data_tests:
          - unique: {config: *unless_lean}
          - not_null: {config: *unless_lean}
          - relationships:
              arguments: {to: ref('resequencer__message_parts'), field: message_uid}
              config: *unless_lean
      - name: user_name
        data_type: string
        description: >
          User of the host instance that published it (Spool.UserName). It comes from resequencer__publisher, by default the property
          UserName.
      - name: publishing_server
        data_type: string
        description: Server that published it (Spool.PublishingServer), by default its property PublishingServer.
      - name: originator_sid
        data_type: string
        description: Security id of its originator (Spool.OriginatorSID), by default its property OriginatorSID.
      - name: originator_pid
        data_type: string
        description: Party id of its originator (Spool.OriginatorPID), by default its property OriginatorPID, or else s-1-5-7.
      - name: message_type
        data_type: string
        description: >
          Type of its body part (Spool.nvcMessageType), from its pipeline's expression or the column message_type. Null without a body part.
      - name: num_parts
        data_type: int
        description: How many parts it has (Spool.nNumParts).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: body_part_uid
        data_type: string
        description: Uid of its body part (Spool.uidBodyPartID); null without one.
        data_tests:
          - relationships:
              arguments: {to: ref('resequencer__parts'), field: part_uid}
              config: *unless_lean
      - name: body_part_name
        data_type: string
        description: Name of its body part (Spool.nvcBodyPartName).
      - name: counter
        data_type: int
        description: Number of parts present (Spool.nCounter). This is always all of them, because they arrive with the message.
      - name: context
        data_type: map<string,string>
        description: 'Its context (Spool.imgContext): all properties, promoted or not.'
        data_tests:
          - not_null: {config: *unless_lean}
      - name: promoted
        data_type: array<string>
        description: Names of the context properties that its pipeline promotes for routing.
      - name: message_id
        data_type: string
        description: "{{ doc('resequencer__message_id') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: publisher
        data_type: string
        description: 'Which service published it, by default its property publisher: receive_port (the default), orchestration, solicit_response.'
      - name: arrived_at
        data_type: timestamp
        description: "{{ doc('resequencer__arrived_at') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: published_at
        data_type: timestamp
        description: >
          Its effective arrival (UTC), at which it is routed. This is arrived_at, unless it landed after a run's clock had passed that time.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: intake
        data_type: bigint
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        data_type: bigint
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: parent_message_id
        data_type: string
        description: Id of the message that it is a changed copy of, from its property parent_message_id. May be null.
