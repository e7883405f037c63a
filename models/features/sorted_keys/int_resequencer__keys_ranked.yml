version: 2

models:
  - name: int_resequencer__keys_ranked
    description: >
      One row is one entry, with its position. Keys that are values (double, decimal, string, two parts) have no number of their own:
      their position is twice their rank among the keys of their sequence in this run. Where the order is descending, it is negative and goes down.
      All other positions stay as they are. Ranks mean nothing in the next run; there the values are carried.
    columns:
      - name: position
        description: Its place in the order of keys. Null if it has no key.
      - name: last
        description: >
          For a state, its last number as a position, with the moment at which it was announced.
          A last key that no entry of this run has stands between two, at an odd position. Null if none is known.

unit_tests:
  - name: int_resequencer__keys_ranked__ranks
    model: int_resequencer__keys_ranked
    description: >
      Equal keys have one rank. The last key of between, c, is no entry's key and stands between b and d; that of below is below all keys; that of equal is d.
      descending: the same, negative. numbers: what has no value keeps its position.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__rulesets: [{name: words, key_type: string, bake_time: 10s}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, order_group = 'descending' as is_descending
          from values ('words'), ('descending') as order_groups (order_group)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              kind, 1L as sequence_hash, name as sequence_id, case name when 'descending' then name else 'words' end as order_group,
              cast(position as bigint) as position, value as key_value, named_struct('last_key_value', last_value) as extras,
              case when last_value is not null then named_struct(
                  'position', cast(null as bigint), 'known_at', named_struct('us', 7L, 'ingest', 1L, 'arrived_us', 7L, 'intake', 1L, 'place', 7L)
              ) end as last
          from values
              ('between', 'state', null, 'a', 'c'),
              ('between', 'message', null, 'd', null),
              ('between', 'message', null, 'b', null),
              ('between', 'message', null, 'd', null),
              ('previous_accepted', 'state', null, 'p', 'o'),
              ('equal', 'state', null, 'd', 'd'),
              ('descending', 'state', null, 'e', 'c'),
              ('descending', 'message', null, 'b', null),
              ('numbers', 'message', 12, null, null)
              as entries (name, kind, position, value, last_value)
    expect:
      format: csv
      rows: |
        sequence_id,kind,key_value,position,last
        between,state,a,2,"struct(5, struct(7, 1, 7, 1, 7))"
        between,message,b,4,
        between,message,d,6,
        between,message,d,6,
        previous_accepted,state,p,2,"struct(1, struct(7, 1, 7, 1, 7))"
        equal,state,d,2,"struct(2, struct(7, 1, 7, 1, 7))"
        descending,state,e,-4,"struct(-3, struct(7, 1, 7, 1, 7))"
        descending,message,b,-2,
        numbers,message,,12,
