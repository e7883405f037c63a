models:
  - name: int_resequencer__algorithms_assigned
    description: >
      One row per entry, with the algorithm that orders it.
    columns:
      - name: algorithm
        description: contiguous, linked, sorted or sessions. An entry that is not orderable takes the first one in use.
      - name: dedupe_id
        description: Distinguishes the messages of one key. Empty if a number belongs to only one message.
      - name: heeds_last_flag
        description: False for sessions.
      - name: heeds_total
        description: False for sessions, and with previous.

unit_tests:
  - name: int_resequencer__algorithms_assigned__by_order_group
    model: int_resequencer__algorithms_assigned
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: The id distinguishes messages with the same key. If duplicates are released, the place is used too.
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select * from values
              ('keys', 'sorted', string(null), false, false), ('visits', 'sessions', null, false, true)
              as order_groups (order_group, algorithm, linked_by, is_unique, releases_repeats)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              order_group, 'message' as kind, true as is_orderable, true as heeds_last_flag, true as heeds_total,
              named_struct('message_id', 'm') as message, named_struct('intake', 2, 'place', 3) as arrival_moment
          from values ('keys'), ('visits') as entries (order_group)
    expect:
      format: csv
      rows: |
        order_group,algorithm,dedupe_id,heeds_last_flag,heeds_total
        keys,sorted,m,true,true
        visits,sessions,m 2 3,false,false
