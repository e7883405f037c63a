unit_tests:
  - name: stg_resequencer__records__reads_records
    model: stg_resequencer__records
    # The test is disabled if the input is a table, because the model then does not read resequencer__arrivals.
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none and var('resequencer__arrivals_cursor') is none }}"}
    description: >
      Decodes times with a zone, without one (UTC) and as a date, and rejects invalid times. Reads 64-bit integers, also when
      written as 12.0. A missing message_id becomes a hash of record, intake and place. A line must hold exactly one JSON object.
    overrides:
      macros:
        # The fixture is not a table, so its record_schema cannot be queried.
        load_relation: null
        set_aside_hashes: {}
      vars:
        resequencer__landing: {format: json, path: seeds/landing}
        resequencer__arrivals_relation: null
        resequencer__arrivals_cursor: null
        resequencer__columns: {}
    given:
      - input: ref('resequencer__arrivals')
        format: sql
        rows: |
          select
              *, 'a.json' as file_path, cast(null as string) as record_json, cast(null as string) as fault,
              cast(null as timestamp) as file_modified_at, cast(null as timestamp) as ingested_at, false as is_timed_by_file
          from (
          select
              cast(16777217 as bigint) as intake, cast(place as bigint) as place,
              to_json(named_struct('message_id', message_id, 'arrived_at', arrived_at, 'sequence_total', sequence_total)) as raw_record,
              'record' as kind
          from values
              (1, 'utc', '2025-03-14T08:01:23.879Z', null),
              (2, 'microseconds', '2025-03-14T08:01:23.123456Z', null),
              (3, 'plus_two', '2025-03-14T10:01:23+02:00', null),
              (4, 'minus_half', '2025-03-14T04:31:23-0330', null),
              (5, 'minus_eight', '2025-03-14 00:01:23-08', null),
              (6, 'named_zone', '2025-07-14 10:01:23 Europe/Paris', null),
              (7, 'fixed_zone', '2025-03-14 03:01:23 Etc/GMT+5', null),
              (8, 'utc_named', '2025-03-14 08:01:23 UTC', null),
              (9, 'no_zone', '2025-03-14T08:01:23', null),
              (10, 'no_zone_blanks', ' 2025-03-14 08:01:23.5 ', null),
              (11, 'date_only', '2025-03-14', null),
              (12, 'short_date', ' 2025-3-4 ', null),
              (13, 'no_such_day', '2025-02-30T08:01:23Z', null),
              (14, 'no_such_zone', '2025-03-14 08:01:23 Nowhere/Land', null),
              (15, 'time_only', '08:01:23', null),
              (16, 'time_only_with_zone', 'T08:01:23Z', null),
              (17, 'word', 'yesterday', null),
              (18, 'keyword', 'now', null),
              (19, 'epoch_number', '1741939283', null),
              (20, 'empty', '', null),
              (21, 'missing', null, null),
              (22, 'total', null, '12'),
              (23, 'total_of_a_double', null, '12.0'),
              (24, 'total_largest', null, '9223372036854775807'),
              (25, 'total_fraction', null, '12.5'),
              (26, 'total_too_large', null, '9223372036854775808'),
              (27, 'total_word', null, 'twelve'),
              (28, 'total_zero', null, '0')
              as records (place, message_id, arrived_at, sequence_total)
          union all
          select cast(16777217 as bigint), cast(place as bigint), raw_record, 'record'
          from values
              (29, '{"message_id": "numbers", "sequence_number": 9007199254740993, "is_last": true, "properties": {"a": 1}}'),
              (30, '{"message_id": "texts", "sequence_number": "012.0", "is_last": "TRUE", "properties": {}}'),
              (31, '{"message_id": "perhaps", "is_last": "perhaps"}'),
              (32, '{"body": "no id"}'),
              (33, '{"message_id": "", "body": "empty id"}'),
              (34, 'no record'),
              (35, '{"message_id": "one"}, {"message_id": "two"}'),
              (36, '{"message_id": "rubbish"} and more')
              as records (place, raw_record)
          union all
          select 16777217, null, null, 'file'
          )
    expect:
      format: csv
      rows: |
        message_id,sequence_number,sequence_total,is_last,arrived_at,undecodable
        utc,,,false,2025-03-14 08:01:23.879,
        microseconds,,,false,2025-03-14 08:01:23.123456,
        plus_two,,,false,2025-03-14 08:01:23,
        minus_half,,,false,2025-03-14 08:01:23,
        minus_eight,,,false,2025-03-14 08:01:23,
        named_zone,,,false,2025-07-14 08:01:23,
        fixed_zone,,,false,2025-03-14 08:01:23,
        utc_named,,,false,2025-03-14 08:01:23,
        no_zone,,,false,2025-03-14 08:01:23,
        no_zone_blanks,,,false,2025-03-14 08:01:23.5,
        date_only,,,false,2025-03-14 00:00:00,
        short_date,,,false,2025-03-04 00:00:00,
        no_such_day,,,false,,
        no_such_zone,,,false,,
        time_only,,,false,,
        time_only_with_zone,,,false,,
        word,,,false,,
        keyword,,,false,,
        epoch_number,,,false,,
        empty,,,false,,
        missing,,,false,,
        total,,12,false,,
        total_of_a_double,,12,false,,
        total_largest,,9223372036854775807,false,,
        total_fraction,,,false,,sequence_total is not a positive whole number of 64 bits: 12.5
        total_too_large,,,false,,sequence_total is not a positive whole number of 64 bits: 9223372036854775808
        total_word,,,false,,sequence_total is not a positive whole number of 64 bits: twelve
        total_zero,,,false,,
        numbers,9007199254740993,,true,,
        texts,012.0,,true,,
        perhaps,,,false,,is_last is neither true nor false: perhaps
        d3596b6968e66e00d6447d342b90f1df,,,false,,
        697d343e5a6a193f80b2b094f96405e0,,,false,,
        d08e9d753a6f0340edb7d6bf68f3901f,,,false,,the record cannot be read as json (file a.json)
        704d9fc85430d3f7005517fc33131c6b,,,false,,the record cannot be read as json (file a.json)
        c6b87e9aa9eafa2f490b9f85ba0851e6,,,false,,the record cannot be read as json (file a.json)
