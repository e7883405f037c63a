models:
  - name: int_resequencer__arrivals_numbered
    description: >
      One row per entry, with its number. With key_type: arrival, the messages of a sequence are numbered 1, 2, 3 … in order of
      arrival (effective arrival, ingest, arrived_at, place), regardless of their later verdict. The numbers continue across runs
      and epochs. A message later than the clock has no number yet. Entries of other sequences are unchanged.
    columns:
      - name: position
        description: The number as a position. The two are the same.
      - name: sequence_number
        description: The number as it is published.

unit_tests:
  - name: int_resequencer__arrivals_numbered__counts_what_comes
    model: int_resequencer__arrivals_numbered
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      new: numbered by arrival, with ties broken by place. carried: the sequence had assigned 7, and holds one message. later: later
      than the clock. keyed: has its own keys. A rejected message (refused) gets no number, and neither does a duplicate id (place
      3).
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: fifo, key_type: arrival}, {name: keyed, match: {body: [[x]]}}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, order_group = 'fifo' as counts_arrivals
          from values ('fifo'), ('keyed') as order_groups (order_group)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              kind, is_orderable, is_new, xxhash64(name) as sequence_hash, name as sequence_id, case name when 'keyed' then name else 'fifo' end as order_group,
              cast(number as bigint) as sequence_number, cast(number as bigint) as position, case place when 3 then 'duplicate' end as rejected_as,
              case when at is not null then named_struct('us', at, 'place', place) end as arrival_moment,
              case when kind = 'state' then named_struct('state', named_struct('newest_number', 7L)) end as extras
          from values
              ('new', 'message', true, true, 0, 5, 2),
              ('new', 'message', true, true, 0, 5, 1),
              ('new', 'message', true, true, 0, 4, 9),
              ('new', 'message', true, true, 0, 4, 3),
              ('carried', 'state', true, false, 6, null, null),
              ('carried', 'message', true, false, 7, 1, 1),
              ('carried', 'message', true, true, 0, 3, 1),
              ('carried', 'message', true, true, 0, 2, 1),
              ('later', 'message', false, true, 0, 99, 1),
              ('refused', 'message', false, true, null, 1, 1),
              ('keyed', 'message', true, true, 99, 1, 1)
              as entries (name, kind, is_orderable, is_new, number, at, place)
    expect:
      format: csv
      rows: |
        sequence_id,kind,arrival_moment,sequence_number
        new,message,"struct(4, 3)",
        new,message,"struct(4, 9)",1
        new,message,"struct(5, 1)",2
        new,message,"struct(5, 2)",3
        carried,state,,6
        carried,message,"struct(1, 1)",7
        carried,message,"struct(2, 1)",8
        carried,message,"struct(3, 1)",9
        later,message,"struct(99, 1)",
        refused,message,"struct(1, 1)",
        keyed,message,"struct(1, 1)",99
