models:
  - name: int_resequencer__numbers_unwrapped
    description: >
      One row per entry, with its extended number. A wrapping counter (wrap_at) is assumed to move by less than half its range
      between two arrivals, forwards or backwards (serial number arithmetic, RFC 1982). So move = (number − previous + range / 2)
      mod range − range / 2, where range = wrap_at − wrap_to. The moves add up to a number that does not wrap. Entries of other
      sequences, and those extended in an earlier run, are unchanged.
    columns:
      - name: position
        description: The extended number as a position. The two are the same, since only sequences of step 1 wrap.
      - name: sequence_number
        description: The extended number as it is published.

unit_tests:
  - name: int_resequencer__numbers_unwrapped__wraps
    model: int_resequencer__numbers_unwrapped
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      wrap_at is 16. starts_anywhere: the arrivals are 14, 1 (past 15), 15, 0, 7 and 2. 7 is a duplicate and does not count.
      from_the_start: 15 is one below the start 0, and a move of half the range counts as backwards. from_one: 1 follows 16.
      carried: the sequence had reached 35, and holds a message that was extended earlier. plain: no wrapping counter. beside: not
      orderable.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: wraps, start: 0, wrap_at: 16}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, case order_group when 'wraps' then 16L when 'from_one' then 17L end as wrap_at, case order_group when 'from_one' then 1L else 0L end as wrap_to, false as follows
          from values ('wraps'), ('from_one'), ('plain') as order_groups (order_group)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              kind, is_orderable, is_new, 1L as sequence_hash, name as sequence_id, case when name in ('plain', 'from_one') then name else 'wraps' end as order_group,
              case when name not in ('starts_anywhere', 'from_one') then 0L end as start_position, cast(number as bigint) as sequence_number, cast(number as bigint) as position, case when at = 5 then 'duplicate' end as rejected_as,
              case when at is not null then named_struct('us', at) end as arrival_moment, case when kind = 'state' then named_struct('state', named_struct('newest_number', 35L)) end as extras
          from values
              ('starts_anywhere', 'message', true, true, 14, 1),
              ('starts_anywhere', 'message', true, true, 1, 2),
              ('starts_anywhere', 'message', true, true, 15, 3),
              ('starts_anywhere', 'message', true, true, 0, 4),
              ('starts_anywhere', 'message', true, true, 7, 5),
              ('starts_anywhere', 'message', true, true, 2, 6),
              ('from_the_start', 'message', true, true, 15, 1),
              ('from_the_start', 'message', true, true, 7, 2),
              ('from_the_start', 'message', true, true, 15, 3),
              ('carried', 'state', true, false, 34, null),
              ('carried', 'message', true, false, 35, 1),
              ('carried', 'message', true, true, 5, 2),
              ('from_one', 'message', true, true, 16, 1),
              ('from_one', 'message', true, true, 1, 2),
              ('from_one', 'message', true, true, 15, 3),
              ('plain', 'message', true, true, 99, 1),
              ('beside', 'message', false, true, 99, 1)
              as entries (name, kind, is_orderable, is_new, number, at)
    expect:
      format: csv
      rows: |
        sequence_id,kind,arrival_moment,position,sequence_number
        starts_anywhere,message,struct(1),14,14
        starts_anywhere,message,struct(2),17,17
        starts_anywhere,message,struct(3),15,15
        starts_anywhere,message,struct(4),16,16
        starts_anywhere,message,struct(5),7,7
        starts_anywhere,message,struct(6),18,18
        from_the_start,message,struct(1),-1,-1
        from_the_start,message,struct(2),-9,-9
        from_the_start,message,struct(3),-17,-17
        carried,state,,34,34
        carried,message,struct(1),35,35
        carried,message,struct(2),37,37
        from_one,message,struct(1),16,16
        from_one,message,struct(2),17,17
        from_one,message,struct(3),15,15
        plain,message,struct(1),99,99
        beside,message,struct(1),99,99
