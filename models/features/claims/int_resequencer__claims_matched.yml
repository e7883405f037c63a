version: 2

models:
  - name: int_resequencer__claims_matched
    description: >
      One row is one entry, and whether it was claimed by its id before it arrived: for time_to_live after a claim,
      a message with the claimed id is claimed at once. If an id is claimed several times, the latest claim counts.
    columns:
      - name: rejected_as
        description: claimed, or null.

unit_tests:
  - name: int_resequencer__claims_matched__time_to_live
    model: int_resequencer__claims_matched
    description: >
      time_to_live 10. a is claimed at 5: not what is there already, what arrives until 14, and not from 15 on. b is claimed at 5 and at 10, so it is claimed
      until 19. Without an id, or beside all sequences, nothing is claimed.
    overrides:
      vars:
        resequencer__policies: []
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
