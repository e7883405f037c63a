models:
  - name: int_resequencer__new_messages
    description: >
      One row per message that this batch reads, with its effective arrival. That is the later of arrived_at and the clock of the
      run before the one that first read the message, because that run's decisions are final. If arrived_at is more than max_ahead
      after the clock of the run that read the message, that clock is used instead.
    columns:
      - name: arrived_us
        description: arrived_at in microseconds since 1970. Null if it has no arrival time.
      - name: arrival_moment
        description: >
          The moment of its arrival: effective arrival (us, null without an arrival time), ingest, arrived_us, file (intake) and place in the file.

unit_tests:
  - name: int_resequencer__new_messages__effective_arrival
    model: int_resequencer__new_messages
    config: &only_here {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The previous clock is 50 (microseconds). The batch reads the intakes above 16777216 and up to 33554432. The upper bits of an
      intake are the ingest number. late: arrived at 40, and counts from 50. timeless: has no arrival time.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 16777216, arrivals_to: 33554432, inputs_from: null, inputs_to: null,
          begins_anew: false, is_idle: false, is_rebuild: false, has_closed: false}
      vars:
        resequencer__arrivals_cursor: null
        resequencer__arrivals_cursor_by: null
        resequencer__arrivals_lookback: null
        resequencer__arrivals_relation: null
        resequencer__landing: {format: json, path: seeds/landing}
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number
      - input: ref('int_resequencer__routed')
        format: sql
        rows: |
          select id, cast(intake as bigint) as intake, cast(intake as bigint) as intake_cursor, 3L as place, 's' as group_key, timestamp_micros(at) as arrived_at, cast(null as bigint) as found_by
          from values
              ('before', 16777216, 60),
              ('late', 16777217, 40),
              ('in_time', 33554432, 60),
              ('timeless', 33554432, null),
              ('after', 33554433, 60)
              as routed (id, intake, at)
    expect:
      format: csv
      rows: |
        id,arrived_us,arrival_moment
        late,40,"struct(50, 1, 40, 16777217, 3)"
        in_time,60,"struct(60, 2, 60, 33554432, 3)"
        timeless,,"struct(null, 2, null, 33554432, 3)"

  - name: int_resequencer__new_messages__rebuild
    model: int_resequencer__new_messages
    config: *only_here
    description: >
      In a rebuild, each message gets the clock of the run before the one that first read it. The ledger's batches supply these
      clocks: none for the first batch, 50 for the second, and 70 for the messages that are new in this run. found: batch 7 found
      the row late. found_now: this run finds it.
    overrides:
      macros:
        current_batch:
          {number: 8, clock_us: 100, previous: null, previous_clock_us: 70, arrivals_from: 20, arrivals_to: 30, inputs_from: null, inputs_to: null,
          begins_anew: false, is_idle: false, is_rebuild: true, looks_back: true, has_closed: false}
        ledger_relation: >
          (
              select 'batch' as disposition, named_struct('number', cast(number as bigint), 'arrivals_from', cast(from as bigint), 'arrivals_to', cast(to as bigint),
                  'previous_clock', timestamp_micros(clock), 'clock', timestamp_micros(70)) as batch
              from values (6, null, 10, null), (7, 10, 20, 50) as batches (number, from, to, clock)
          )
      vars:
        resequencer__arrivals_cursor: null
        resequencer__arrivals_cursor_by: null
        resequencer__arrivals_lookback: null
        resequencer__arrivals_relation: null
        resequencer__landing: {format: json, path: seeds/landing}
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 8L as number
      - input: ref('int_resequencer__routed')
        format: sql
        rows: |
          select
              id, cast(intake as bigint) as intake, cast(intake as bigint) as intake_cursor, 3L as place, 's' as group_key, timestamp_micros(40) as arrived_at,
              cast(found_by as bigint) as found_by
          from values ('first', 10, null), ('second', 11, null), ('new', 21, null), ('found', 9, 7), ('found_now', 9, 8) as routed (id, intake, found_by)
    expect:
      format: csv
      rows: |
        id,arrival_moment
        first,"struct(40, 0, 40, 10, 3)"
        second,"struct(50, 0, 40, 11, 3)"
        new,"struct(70, 0, 40, 21, 3)"
        found,"struct(50, 0, 40, 9, 3)"
        found_now,"struct(70, 0, 40, 9, 3)"

  - name: int_resequencer__new_messages__far_ahead
    model: int_resequencer__new_messages
    config: *only_here
    description: >
      The clock is 100 (microseconds), and arrival times may be up to 1 ms ahead of it. within: exactly 1 ms ahead. beyond: the
      clock replaces its arrival time. unbounded: its ruleset has no max_ahead.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 10, arrivals_to: 20, inputs_from: null, inputs_to: null,
          begins_anew: false, is_idle: false, is_rebuild: false, has_closed: false}
      vars:
        resequencer__arrivals_cursor: null
        resequencer__arrivals_cursor_by: null
        resequencer__arrivals_lookback: null
        resequencer__arrivals_relation: null
        resequencer__landing: {format: json, path: seeds/landing}
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders, max_ahead: 1ms}, {name: any}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number
      - input: ref('int_resequencer__routed')
        format: sql
        rows: |
          select id, ruleset, 11L as intake, 11L as intake_cursor, 3L as place, 's' as group_key, timestamp_micros(at) as arrived_at, cast(null as bigint) as found_by
          from values ('within', 'orders', 1100), ('beyond', 'orders', 1101), ('late', 'orders', 40), ('unbounded', 'any', 1101), ('nohit', null, 1101)
              as routed (id, ruleset, at)
    expect:
      format: csv
      rows: |
        id,arrival_moment
        within,"struct(1100, 0, 1100, 11, 3)"
        beyond,"struct(100, 0, 1101, 11, 3)"
        late,"struct(50, 0, 40, 11, 3)"
        unbounded,"struct(1101, 0, 1101, 11, 3)"
        nohit,"struct(1101, 0, 1101, 11, 3)"
