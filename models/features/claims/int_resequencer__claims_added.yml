models:
  - name: int_resequencer__claims_added
    description: >
      One row per entry. A claim (type claim) gives two entries: the message, which goes to nohit, and a mark in the sequence (kind
      claim). A claim that is later than the clock has no mark yet, and an unreadable one never has. A claim without a key still
      counts for its id.
    columns:
      - name: kind
        description: Unchanged, or claim for a mark.

unit_tests:
  - name: int_resequencer__claims_added__marks
    model: int_resequencer__claims_added
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: The clock is 100. Shows which claims give a mark. The input also has an ordinary message and a carried mark.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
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
