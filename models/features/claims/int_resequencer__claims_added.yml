version: 2

models:
  - name: int_resequencer__claims_added
    description: >
      One row is one thing that takes part. A claim (type claim) is two: the message, which goes to nohit, and a mark in the sequence (kind claim).
      One that is later than the clock is no mark yet, and one that could not be read is none at all; without a key it still counts for its id.
    columns:
      - name: kind
        description: As before, or claim for a mark.

unit_tests:
  - name: int_resequencer__claims_added__marks
    model: int_resequencer__claims_added
    description: Clock 100. Which claims leave a mark, beside a message that claims nothing and a mark that was carried.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__rulesets: [{name: offers, key_type: long, bake_time: 10s}, {name: taken, order_group: offers, type: claim, key_type: long, bake_time: 10s}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__entries_unioned')
        format: sql
        rows: |
          select
              id, kind, named_struct('us', at) as arrival_moment, outlet as rejection_outlet, named_struct('rejection_reason', reason) as message,
              named_struct('claim', named_struct('is_claim', is_claim)) as extras
          from values
              ('claims', 'message', 100, 'nohit', null, true),
              ('later', 'message', 101, 'nohit', null, true),
              ('without_key', 'message', 100, 'failure', 'missing_key', true),
              ('unreadable', 'message', 100, 'failure', 'undecodable', true),
              ('may_be_claimed', 'message', 100, 'nohit', null, false),
              ('remembered', 'claim', 50, null, null, true)
              as entries (id, kind, at, outlet, reason, is_claim)
    expect:
      format: csv
      rows: |
        id,kind
        claims,message
        claims,claim
        later,message
        without_key,message
        without_key,claim
        unreadable,message
        may_be_claimed,message
        remembered,claim
