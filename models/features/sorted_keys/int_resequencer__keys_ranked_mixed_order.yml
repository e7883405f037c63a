models:
  - name: int_resequencer__keys_ranked_mixed_order
    description: >
      One row per entry, with its position. If the two parts of a key sort in opposite directions (order is a list), the position is
      twice the key's rank in that order. int_resequencer__keys_ranked does the same for parts that sort in one direction. All other
      entries are unchanged.
    columns:
      - name: position
        description: Its place in the order of keys. Null if it has no key.
      - name: last
        description: >
          For a state, the position of its last key and the moment at which that was announced. A last key that no entry of this run
          has gets an odd position between two others. Null if the last key is unknown.

unit_tests:
  - name: int_resequencer__keys_ranked_mixed_order__ranks
    model: int_resequencer__keys_ranked_mixed_order
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      up_down: the first part ascends and the second descends: (1, 9), (1, 2), (2, 5). down_up: the reverse. between: the last key,
      (1, 5), belongs to no entry and falls between (1, 9) and (1, 2). same_way: keeps the position from
      int_resequencer__keys_ranked. keyless: an invalid key has no rank.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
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
