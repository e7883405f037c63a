models:
  - name: int_resequencer__release_positions_offset
    description: >
      One row per entry, with its release position in the whole sequence. The count continues across epochs: release_position = the
      position within the epoch + the positions that all earlier epochs have used.
    columns:
      - name: release_position
        description: >-
          {{ doc('resequencer__release_position') }}
          It counts across all epochs. A position assigned in an earlier run is kept.

unit_tests:
  - name: int_resequencer__release_positions_offset__epochs
    model: int_resequencer__release_positions_offset
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Epoch 1 had used four positions and uses three more: one for a message and two for its stand-ins. Waiting messages use none.
      Epoch 2 begins at 8, and epoch 3 after the one message of epoch 2. A message keeps a position that it got earlier. whole: only
      released messages count.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: reopens, reopen: true}]
    given:
      - input: ref('int_resequencer__entries_release_times')
        format: sql
        rows: |
          select
              1L as sequence_hash, name as sequence_id, cast(epoch as bigint) as epoch, kind, id, is_ready, is_released, name = 'whole' as holds_whole,
              cast(stand_ins as bigint) as stand_ins, cast(place as bigint) as release_position, named_struct('us', 9L) as release_moment,
              named_struct(
                  'ends_at', case when id = 'gives_way' then named_struct('us', 8L) end,
                  'state', case when kind = 'state' then named_struct('last_position', 4L) end,
                  'ready_moment', case when given_place is not null then named_struct('us', 1L) end, 'release_position', cast(given_place as bigint)
              ) as extras
          from values
              ('each', 1, 'state', 'state', false, false, 0, 4, null),
              ('each', 1, 'message', 'waits_for_tick', true, false, 0, 3, 3),
              ('each', 1, 'message', 'ready', true, true, 2, 7, null),
              ('each', 1, 'message', 'waits', false, false, 0, 8, null),
              ('each', 2, 'message', 'ready_2', true, true, 0, 1, null),
              ('each', 3, 'message', 'ready_3', true, true, 0, 1, null),
              ('each', 3, 'message', 'given_a_place', true, false, 0, 6, 6),
              ('whole', 1, 'message', 'released', true, true, 0, 1, null),
              ('whole', 1, 'message', 'ready', true, false, 0, 2, null),
              ('whole', 1, 'message', 'gives_way', true, true, 0, 3, null),
              ('whole', 2, 'message', 'first', true, true, 0, 1, null)
              as entries (name, epoch, kind, id, is_ready, is_released, stand_ins, place, given_place)
    expect:
      format: csv
      rows: |
        sequence_id,epoch,id,release_position
        each,1,state,4
        each,1,waits_for_tick,3
        each,1,ready,7
        each,1,waits,8
        each,2,ready_2,8
        each,3,ready_3,9
        each,3,given_a_place,6
        whole,1,released,1
        whole,1,ready,2
        whole,1,gives_way,3
        whole,2,first,2
