models:
  - name: int_resequencer__claims_matched
    description: >
      One row per entry, with whether its id was claimed before it arrived. For time_to_live after a claim, a message with that id
      is rejected on arrival. If an id is claimed several times, the latest claim counts.
    columns:
      - name: rejected_as
        description: claimed, or null.

unit_tests:
  - name: int_resequencer__claims_matched__time_to_live
    model: int_resequencer__claims_matched
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      time_to_live is 10. a is claimed at 5. That affects arrivals until 14, but not earlier messages or arrivals from 15 on. b is
      claimed at 5 and at 10, so its claim lasts until 19. Messages that have no id or are not orderable are never claimed.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: offers, key_type: long, bake_time: 10s}, {name: taken, order_group: offers, type: claim, key_type: long, bake_time: 10s}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select 'offers' as order_group, 10L as ttl_us
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              kind, name, is_orderable, 'offers' as order_group, 1L as sequence_hash, 'g' as sequence_id, 1L as epoch, cast(null as string) as rejected_as,
              named_struct('us', at) as arrival_moment, named_struct('claim', named_struct('id', id)) as extras
          from values
              ('message', 'before', true, 'a', 4),
              ('claim', 'claim', true, 'a', 5),
              ('message', 'in_time', true, 'a', 14),
              ('message', 'beside', false, 'a', 14),
              ('message', 'expired', true, 'a', 15),
              ('claim', 'claim_b', true, 'b', 5),
              ('claim', 'claim_b_again', true, 'b', 10),
              ('message', 'still_claimed', true, 'b', 19),
              ('message', 'other_id', true, 'c', 6),
              ('claim', 'no_id', true, '', 5),
              ('message', 'without_id', true, '', 6)
              as entries (kind, name, is_orderable, id, at)
    expect:
      format: csv
      rows: |
        name,rejected_as
        before,
        claim,
        in_time,claimed
        beside,
        expired,
        claim_b,
        claim_b_again,
        still_claimed,claimed
        other_id,
        no_id,
        without_id,
