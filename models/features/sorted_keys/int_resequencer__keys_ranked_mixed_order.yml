version: 2

models:
  - name: int_resequencer__keys_ranked_mixed_order
    description: >
      One row is one entry, with its position. Where the two parts of a key are ordered one up and the other down (order is a list), the position is twice
      the rank of the key in that order, as in int_resequencer__keys_ranked for keys whose parts are ordered the same way. All others stay as they are.
    columns:
      - name: position
        description: Its place in the order of keys. Null if it has no key.
      - name: last
        description: >
          For a state, its last number as a position, with the moment at which it was announced.
          A last key that no entry of this run has stands between two, at an odd position. Null if none is known.

unit_tests:
  - name: int_resequencer__keys_ranked_mixed_order__ranks
    model: int_resequencer__keys_ranked_mixed_order
    description: >
      up_down: the first part counts up, the second down: (1, 9), (1, 2), (2, 5). down_up: the mirror of it. between: the last key, (1, 5), is no entry's, and
      stands between (1, 9) and (1, 2). same_way: what int_resequencer__keys_ranked has said. keyless: a key that is none has no rank.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__rulesets: [{name: up_down, key: ['##a##', '##b##'], key_type: long, bake_time: 10s, order: [ascending, descending]}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, order_group = 'down_up' as is_descending, order_group <> 'same_way' as differs_in_order
          from values ('up_down'), ('down_up'), ('same_way') as order_groups (order_group)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              kind, 1L as sequence_hash, name as sequence_id, case when name in ('between', 'keyless') then 'up_down' else name end as order_group, 77L as position,
              case when first is not null then named_struct('first', first, 'second', second) end as key_value,
              named_struct('last_key_value', case when last_second is not null then named_struct('first', 1, 'second', last_second) end) as extras,
              case when kind = 'state' then named_struct(
                  'position', cast(null as bigint), 'known_at', named_struct('us', 7L, 'ingest', 1L, 'arrived_us', 7L, 'intake', 1L, 'place', 7L)
              ) end as last
          from values
              ('up_down', 'message', 1, 2, null),
              ('up_down', 'message', 2, 5, null),
              ('up_down', 'message', 1, 9, null),
              ('down_up', 'message', 1, 2, null),
              ('down_up', 'message', 2, 5, null),
              ('down_up', 'message', 1, 9, null),
              ('between', 'state', 1, 9, 5),
              ('between', 'message', 1, 2, null),
              ('same_way', 'message', 1, 2, null),
              ('keyless', 'range', null, null, null)
              as entries (name, kind, first, second, last_second)
    expect:
      format: csv
      rows: |
        sequence_id,kind,key_value,position,last
        up_down,message,"struct(1, 9)",2,
        up_down,message,"struct(1, 2)",4,
        up_down,message,"struct(2, 5)",6,
        down_up,message,"struct(1, 9)",-2,
        down_up,message,"struct(1, 2)",-4,
        down_up,message,"struct(2, 5)",-6,
        between,state,"struct(1, 9)",2,"struct(3, struct(7, 1, 7, 1, 7))"
        between,message,"struct(1, 2)",4,
        same_way,message,"struct(1, 2)",77,
        keyless,range,,77,
