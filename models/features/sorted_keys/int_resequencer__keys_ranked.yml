models:
  - name: int_resequencer__keys_ranked
    description: >
      One row per entry, with its position. For keys that are not integers (double, decimal, string, two parts), the position is
      twice the key's rank in its sequence in this run. It is negated if the order is descending. All other positions are unchanged.
      Ranks are valid in this run only, so the ledger stores the keys.
    columns:
      - name: position
        description: Its place in the order of keys. Null if it has no key.
      - name: last
        description: >
          For a state, the position of its last key and the moment at which that was announced. A last key that no entry of this run
          has gets an odd position between two others. Null if the last key is unknown.

unit_tests:
  - name: int_resequencer__keys_ranked__ranks
    model: int_resequencer__keys_ranked
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Equal keys have one rank. between: the last key, c, belongs to no entry and falls between b and d. below: the last key is
      below all keys. equal: the last key is d. descending: the same, negated. numbers: an entry without a key value keeps its
      position.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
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
