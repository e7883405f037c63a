models:
  - name: int_resequencer__ids_at_threshold
    description: >
      One row per key of a sequence whose keys only have an order, with the ids of its ready messages. At the threshold, these ids
      distinguish a duplicate from another message with the same key. The model is empty if no order group needs them.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: position
        description: The key, as a position.
      - name: message_ids
        description: The ids, in no particular order.

unit_tests:
  - name: int_resequencer__ids_at_threshold__of_ready_messages
    model: int_resequencer__ids_at_threshold
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: Only ready messages of the sorted algorithm count, and each id counts once.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: readings, key_type: long, bake_time: 10s}]
    given:
      - input: ref('int_resequencer__verdicts_with_gaps')
        format: sql
        rows: |
          select 1L as sequence_hash, 'g' as sequence_id, 1L as epoch, algorithm, kind, cast(position as bigint) as position, is_ready, named_struct('message_id', id) as message
          from values
              ('sorted', 'message', 4, true, 'a'),
              ('sorted', 'message', 4, true, 'a'),
              ('sorted', 'message', 4, false, 'b'),
              ('sorted', 'message', 5, true, 'c'),
              ('sorted', 'claim', 5, true, 'd'),
              ('contiguous', 'message', 6, true, 'e')
              as verdicts (algorithm, kind, position, is_ready, id)
    expect:
      format: csv
      rows: |
        sequence_hash,sequence_id,epoch,position,message_ids
        1,g,1,4,"array(""a"")"
        1,g,1,5,"array(""c"")"
