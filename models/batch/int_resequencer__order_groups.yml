models:
  - name: int_resequencer__order_groups
    description: >
      One row per order group, with the ordering settings that its rulesets share. Durations are in microseconds. If a group counts
      down, its numbers are mirrored (~number) so that they count up.
    columns:
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: algorithm
        description: >
          How ready times are computed: contiguous (consecutive numbers), sorted (keys that only have an order), linked (span_to or
          previous) or sessions.
      - name: is_sequence
        description: Whether the numbers are expected to be consecutive.
      - name: is_session
        description: Whether its messages are released in session windows.
      - name: is_tumbling
        description: Whether its session windows are tumbling. Otherwise they are sliding.
      - name: is_unique
        description: Whether a number belongs to one message only.
      - name: is_ranked
        description: Whether its keys are not integers, so that their ranks serve as positions.
      - name: is_descending
        description: Whether the sequence counts down.
      - name: start_number
        description: >
          The number at which its sequences begin, mirrored if it counts down. Null with start auto, and if the numbers need not be
          consecutive.
      - name: start_position
        description: The same as a position.
      - name: step
        description: The distance between consecutive numbers.
      - name: bake_us
        description: The bake time. Null if it never ends.
      - name: alarm_us
        description: The bake time after which a gap suspends the sequence (on_gap suspend). Null if none does.
      - name: alarms
        description: Whether alarm_us is set.
      - name: session_us
        description: session_timeout. Null without sessions.
      - name: heartbeat_us
        description: The heartbeat. Null without one.
      - name: max_stand_ins
        description: The largest gap that gets stand-ins. Null without stand-ins.
      - name: session_size
        description: How many messages of a sequence may be held. Null if there is no limit.
      - name: on_overflow
        description: "What happens above that limit: release, bypass or fail."
      - name: wrap_at
        description: The number after the largest of a counter. Null if it does not wrap.
      - name: wrap_to
        description: The number that follows the largest of a counter that wraps.
      - name: start_after_us
        description: >
          The time from the first arrival of a sequence until its start is chosen. Null if that is one bake time, or if the start is
          given.
      - name: differs_in_order
        description: Whether the two parts of its keys sort in opposite directions. is_descending applies to the first part.
      - name: ttl_us
        description: How long a claim is remembered. Null without claims.
      - name: holds_whole
        description: Whether a sequence is held until it is complete (hold).
      - name: reopens
        description: Whether a sequence can reopen after it has ended.
      - name: replaces
        description: "Whether the newest copy of a waiting number replaces the older ones (duplicates: replace)."
      - name: partial_us
        description: The time from the first arrival until an incomplete held sequence is released (partial_after). Null for never.
      - name: releases_repeats
        description: "Whether a duplicate is released like a new message (duplicates: release)."
      - name: delivers
        description: Whether deliveries or operator actions are tracked.
      - name: is_reported
        description: Whether delivery outcomes are read.
      - name: is_acknowledged
        description: Whether each message waits until the one before is settled.
      - name: on_failure
        description: What a failed delivery does to its sequence.
      - name: expire_us
        description: The time of inactivity after which a sequence ends. Null for never.

unit_tests:
  - name: int_resequencer__order_groups__of_rulesets
    model: int_resequencer__order_groups
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The rulesets of one order group give one row, and rulesets with an outlink give none. tens: start 10 in steps of 10 is
      position 1. down: counts down from 8, which is mirrored to -9. Times are in microseconds.
    overrides:
      macros:
        current_batch: {}
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: waits}
          - {name: bakes, order_group: waits_too, bake_time: 2s, start: auto}
          - {name: bakes_too, order_group: waits_too, bake_time: 2s, start: auto}
          - {name: tens, start: 10, step: 10}
          - {name: down, order: descending, start: 8}
          - {name: readings, key_type: long, bake_time: 10s, heartbeat: 1s}
          - {name: reads, order_group: readings, type: claim, key_type: long, bake_time: 10s, heartbeat: 1s, time_to_live: 3s}
          - {name: words, key_type: string}
          - {name: visits, key_type: long, session_timeout: 1s, session_window: tumbling}
          - {name: extras, outlink: bypass}
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 1L as number
    expect:
      format: csv
      rows: |
        order_group,algorithm,is_unique,is_ranked,is_descending,is_tumbling,start_number,start_position,step,bake_us,session_us,heartbeat_us,ttl_us
        waits,contiguous,true,false,false,false,1,1,1,,,,
        waits_too,contiguous,true,false,false,false,,,1,2000000,,,
        tens,contiguous,true,false,false,false,10,1,10,,,,
        down,contiguous,true,false,true,false,-9,-9,1,,,,
        readings,sorted,false,false,false,false,,,1,10000000,,1000000,3000000
        words,sorted,false,true,false,false,,,1,0,,,
        visits,sessions,false,false,false,true,,,1,,1000000,,
