version: 2

models:
  - name: int_resequencer__publications
    description: >
      What can be published: every record that could be read and says when it came, as forwarding leaves it, with what its pipeline makes of it
      (resequencer__pipelines). One row is one message. What is asked for alone is made: readers of keys do not read bodies. Conditions on
      intake and place reach the files; others should be on what is there already, because Spark would write out with them all that decodes a record.
    config:
      meta: {key_tested_by: resequencer__spool}
    columns:
      - name: intake_cursor
        description: Ever-growing column by which new records are found, in its own type.
      - name: intake
        description: 'What it was taken in with: batch and file of the ingest, or the cursor of an existing table.'
      - name: place
        description: Place within the intake.
      - name: message_id
        description: Id of the message; a hash of its record and place where it has none.
      - name: message_uid
        description: Its uid (uidMessageID), made of its file and place, or of message_id (resequencer__message_identity).
      - name: entity
        description: Where it came from, its property entity; BizTalk's receive port.
      - name: pipeline
        description: 'Name of the pipeline that took it, the first that does; null: none, all its properties route.'
      - name: promoted
        description: >
          What routes: properties of the system (message_id, sequence_id, sequence_number, sequence_total, is_last, arrived_at, message_type, entity,
          file_path), and those properties that its pipeline promotes. All as text, arrived_at in UTC; what is null is not there. Names of the
          system are never those of properties.
      - name: context
        description: 'All its properties, promoted or only written. Empty: none.'
      - name: promoted_names
        description: Names of those properties of the context that route.
      - name: message_type
        description: Type of its body part, as its pipeline's expression or the column message_type says; null without a body part.
      - name: num_parts
        description: How many parts it has.
      - name: body_ordinal
        description: 'Which of them is the body, from 1; null: none.'
      - name: body_part_name
        description: Name of the body part; null without one.
      - name: parts
        description: >
          Its parts, in order: name, content, content_type, is_body. Without the column parts it is one, called body, with the column body. Of
          several of which none is flagged none is the body.
      - name: user_name
        description: User that published it, as resequencer__publisher says.
      - name: publishing_server
        description: Server that published it.
      - name: originator_sid
        description: Security id of who made it.
      - name: originator_pid
        description: Party id of who made it.
      - name: publisher
        description: 'Which service published it: receive_port, orchestration, solicit_response.'
      - name: arrived_at
        description: When it reached the resequencer (UTC).
      - name: raw_record
        description: The record as it landed; by it a record is found that has to be set aside.

unit_tests:
  - name: int_resequencer__publications__parts
    model: int_resequencer__publications
    description: >
      A flagged part is the body; a single one is, flagged or not; of several without a flag none is, and there is no message type; without
      parts the column body is the one part. What could not be read, or has no time, is not published.
    config: &enabled
      enabled: "{{ var('resequencer__subscriptions', none) is not none }}"
    overrides:
      vars: &files
        resequencer__landing: {format: json, path: seeds/landing}
        resequencer__arrivals_relation: null
        resequencer__arrivals_cursor: null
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
      The first pipeline that takes a message by its entity, else none. Its expression types the body part, what Spark raises over is null; without one the
      column does. Who published it, as settings say.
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
