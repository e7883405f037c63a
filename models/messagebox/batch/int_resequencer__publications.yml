models:
  - name: int_resequencer__publications
    description: >
      The publishable messages, one per row: all readable records with an arrival time, after forwarding and their pipeline
      (resequencer__pipelines). Only selected columns are computed, so reading keys does not read bodies. Filters on intake and place are
      pushed down to the files. Apply other filters only to materialized results, because Spark would inline the whole decoder into them.
    config:
      meta: {key_tested_by: resequencer__spool}
    columns:
      - name: intake_cursor
        description: The increasing column by which new records are found, in its original type.
      - name: intake
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: message_id
        description: "{{ doc('resequencer__message_id') }}"
      - name: message_uid
        description: Its uid (uidMessageID), derived from its file and place, or from message_id (resequencer__message_identity).
      - name: entity
        description: The source of the message, from its property entity. It corresponds to BizTalk's receive port.
      - name: pipeline
        description: Name of the first pipeline that accepts the message. If null, all its properties are used for routing.
      - name: promoted
        description: >
          The routing properties: those that its pipeline promotes, and the system properties (message_id, sequence_id, sequence_number,
          sequence_total, is_last, arrived_at, message_type, entity, file_path). Values are text, arrived_at is in UTC, and nulls are
          omitted. A message's own property never overrides a system name.
      - name: context
        description: All its properties, promoted or not. May be empty.
      - name: promoted_names
        description: Names of the context properties that are used for routing.
      - name: message_type
        description: Type of its body part, from its pipeline's expression or the column message_type. Null without a body part.
      - name: num_parts
        description: How many parts it has.
      - name: body_ordinal
        description: Position of the body among the parts, from 1. Null without a body part.
      - name: body_part_name
        description: Name of the body part; null without one.
      - name: parts
        description: >
          Its parts in order, each with name, content, content_type and is_body. Without a parts column, the body column is the only part
          and is named body. If there are several parts and none is flagged, there is no body part.
      - name: user_name
        description: User that published it, from resequencer__publisher.
      - name: publishing_server
        description: Server that published it.
      - name: originator_sid
        description: Security id of its originator.
      - name: originator_pid
        description: Party id of its originator.
      - name: publisher
        description: 'Which service published it: receive_port, orchestration, solicit_response.'
      - name: arrived_at
        description: "{{ doc('resequencer__arrived_at') }}"
      - name: raw_record
        description: The record as it landed. It identifies a record that has to be set aside.
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id__of_record') }} Forwarding has been applied."
      - name: sequence_number
        description: Its sequence number, as text.
      - name: sequence_total
        description: The number of messages that it announces for its sequence.
      - name: is_last
        description: "{{ doc('resequencer__is_last') }}"
      - name: file_path
        description: The file that it landed in. Null for a table that is read in place.

unit_tests:
  - name: int_resequencer__publications__parts
    model: int_resequencer__publications
    description: >
      A flagged part is the body, and so is a single part. Several parts without a flag have no body and no message type. Without parts, the
      body column is the only part. Unreadable records and those without a time are not published.
    config: &enabled
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    overrides:
      vars: &files
        resequencer__landing: {format: json, path: seeds/landing}
        resequencer__arrivals_relation: null
        resequencer__arrivals_cursor: null
        resequencer__arrivals_cursor_by: null
        resequencer__arrivals_lookback: null
        resequencer__pipelines: null
        resequencer__publisher: null
        resequencer__message_identity: null
    given:
      - input: ref('int_resequencer__forwarded')
        format: sql
        rows: |
          select
              intake as intake_cursor, intake, intake as place, '/lake/in/orders.json' as file_path, message_id, cast(null as string) as sequence_id,
              cast(null as string) as sequence_number, cast(null as bigint) as sequence_total, false as is_last, cast(null as string) as entity,
              timestamp_seconds(at) as arrived_at, 't' as message_type, cast(null as map<string, string>) as properties, 'text' as body, '{}' as raw_record,
              from_json(parts, 'array<struct<name:string,content:string,content_type:string,is_body:boolean>>') as parts, undecodable
          from values
              (0L, 'no_parts', null, 1, null),
              (1L, 'flagged', '[{"name": "pdf", "is_body": false}, {"name": "order", "is_body": true}]', 1, null),
              (2L, 'single', '[{"name": "a", "is_body": false}]', 1, null),
              (3L, 'several', '[{"name": "a", "is_body": false}, {"name": "a", "is_body": false}]', 1, null),
              (4L, 'unreadable', null, 1, 'no record'),
              (5L, 'no_time', null, null, null)
              as records (intake, message_id, parts, at, undecodable)
    expect:
      format: dict
      rows:
        - {message_id: no_parts, num_parts: 1, body_ordinal: 1, body_part_name: body, message_type: t, message_uid: b95e4874-e64b-58db-b3fb-dc616fd267c7}
        - {message_id: flagged, num_parts: 2, body_ordinal: 2, body_part_name: order, message_type: t, message_uid: eaf97ec9-0cea-5105-9168-002c41fe06cb}
        - {message_id: single, num_parts: 1, body_ordinal: 1, body_part_name: a, message_type: t, message_uid: 552b4dca-18c4-5fbe-a098-4560e8a738c5}
        - {message_id: several, num_parts: 2, body_ordinal: null, body_part_name: null, message_type: null, message_uid: 298784ef-4a2b-5eb6-a6df-f64b9e6c0eca}

  - name: int_resequencer__publications__pipelines
    model: int_resequencer__publications
    description: >
      The first pipeline that matches a message's entity applies, if any. Its expression gives the body part's type, or null on a Spark
      error. Without an expression, the column gives the type. The publisher columns follow the settings.
    config: *enabled
    overrides:
      vars:
        <<: *files
        resequencer__pipelines:
          - {name: edi, from: [edi, as2], promote: [amount], message_type: "split_part(body, ':', cast(properties['part'] as int))"}
          - {name: ftp, from: [ftp, edi], promote: none}
          - {name: others, message_type: "concat('o-', message_type)"}
        resequencer__publisher: {user_name: "upper(properties['who'])", publishing_server: "1 / cast(properties['part'] as int)"}
    given:
      - input: ref('int_resequencer__forwarded')
        format: sql
        rows: |
          select
              0L as intake_cursor, 0L as intake, 0L as place, '/lake/in/orders.json' as file_path, message_id, cast(null as string) as sequence_id,
              cast(null as string) as sequence_number, cast(null as bigint) as sequence_total, false as is_last, entity,
              timestamp_seconds(1) as arrived_at, 't' as message_type, properties, 'a:b' as body, '{}' as raw_record,
              cast(null as array<struct<name:string,content:string,content_type:string,is_body:boolean>>) as parts, cast(null as string) as undecodable
          from values
              ('edi', 'edi', map('part', '2', 'who', 'me')),
              ('raises', 'as2', map('part', '0', 'publisher', 'orchestration')),
              ('ftp', 'ftp', map('part', '1')),
              ('nowhere', null, null)
              as records (message_id, entity, properties)
    expect:
      format: dict
      rows:
        - {message_id: edi, pipeline: edi, message_type: b, user_name: ME, publishing_server: '0.5', originator_pid: s-1-5-7, publisher: receive_port}
        - {message_id: raises, pipeline: edi, message_type: null, user_name: null, publishing_server: null, originator_pid: s-1-5-7, publisher: orchestration}
        - {message_id: ftp, pipeline: ftp, message_type: t, user_name: null, publishing_server: '1.0', originator_pid: s-1-5-7, publisher: receive_port}
        - {message_id: nowhere, pipeline: others, message_type: o-t, user_name: null, publishing_server: null, originator_pid: s-1-5-7, publisher: receive_port}
