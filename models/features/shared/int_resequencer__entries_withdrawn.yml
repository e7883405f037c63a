models:
  - name: int_resequencer__entries_withdrawn
    description: >
      One row per entry. Claimed messages, and overtaken ones of a sequence that is held as a whole, are not released.
    columns:
      - name: is_queued
        description: False for these messages.
      - name: is_released
        description: False for these messages.
      - name: is_ready
        description: False for a claimed message.

unit_tests:
  - name: int_resequencer__entries_withdrawn__claimed_or_overtaken
    model: int_resequencer__entries_withdrawn
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: Without this step all three would be released.
    given:
      - input: ref('int_resequencer__entries_release_times')
        format: sql
        rows: |
          select *, true as is_queued, true as is_ready, true as is_released, named_struct('ready_moment', int(null)) as extras
          from values ('claimed', true, false, false), ('whole', false, true, true), ('other', false, true, false)
              as entries (name, is_claimed, is_overtaken, holds_whole)
    expect:
      format: csv
      rows: |
        name,is_queued,is_ready,is_released
        claimed,false,false,false
        whole,false,true,false
        other,true,true,true
