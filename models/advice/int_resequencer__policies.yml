version: 2

models:
  - name: int_resequencer__policies
    description: >
      What the models about history ask of the settings, as a table that Python models can read: the rulesets as
      they are set, and as each policy of resequencer__policies would have them. One row is one policy and ruleset
      that orders messages; durations are in microseconds. Only where resequencer__advice and
      resequencer__python_models are true.
    data_tests:
      - unique_together:
          arguments:
            columns: [policy, ruleset]
    columns:
      - name: policy
        description: 'Name of the policy; as_set: the rulesets as they are.'
        data_tests:
          - not_null
      - name: ruleset
        description: Ruleset.
        data_tests:
          - not_null
      - name: order_group
        description: What it is ordered together with.
      - name: target_late_rate
        description: Share of messages that may be late, where the advice is by a target.
      - name: target_confidence
        description: How sure the advice is to be of that, 0 to 1.
      - name: late_cost
        description: What a late message costs; null where the advice is by a target.
      - name: wait_cost
        description: What a message costs for each second it waits, likewise.
      - name: is_sequence
        description: Whether its numbers are without gaps.
      - name: bake_us
        description: 'Bake time; null: for ever.'
      - name: start_number
        description: 'First number, mirrored where it counts down; null: auto, or only order is known.'
      - name: step
        description: Distance of consecutive numbers.
      - name: heartbeat_us
        description: Ticks at which messages leave, or null.
      - name: is_closed_form
        description: >
          Whether the closed form alone says when messages leave: no session_timeout, hold, session_size, on_gap: stand_in,
          reopen or claims.
      - name: is_tried
        description: 'Whether what-if judges it: as is_closed_form, or with session_size (without heartbeat, on_overflow: fail).'
      - name: releases_repeats
        description: 'Whether a message that comes again is another one (duplicates: release).'
      - name: session_size
        description: At most so many of a sequence are held at the clock, or null.
      - name: from_us
        description: Begin of the stretch of history that what-if is about, microseconds since 1970 (resequencer__what_if_from), or null.
      - name: to_us
        description: Its end (resequencer__what_if_to), or null.
      - name: sequence_class
        description: SQL that tells the class of a message's sequence (resequencer__sequence_class), or null.
      - name: slice_us
        description: 'How long the slices of history are (resequencer__advice_slice); null: auto.'
      - name: alarm_us
        description: 'How long a gap is open before it suspends the sequence (on_gap: suspend); null: it does not.'
      - name: alarms
        description: 'Whether gaps suspend the sequence.'
      - name: delivers
        description: 'Whether deliveries, actions or ends by time (expire_after, partial_after) have a part in what leaves.'
      - name: differs_in_order
        description: 'Whether the second part of its keys is ordered the other way than the first.'
      - name: expire_us
        description: 'How long a sequence may be silent before it expires; null: for ever.'
      - name: holds_whole
        description: 'Whether a sequence leaves only once it is whole (hold).'
      - name: is_acknowledged
        description: 'Whether a message leaves only once the one before it is delivered.'
      - name: is_descending
        description: 'Whether it counts down.'
      - name: is_ranked
        description: 'Whether its keys have an order, and no numbers.'
      - name: is_reported
        description: 'Whether outcomes of deliveries are taken.'
      - name: is_session
        description: 'Whether a silence, in place of a last number, ends what is ordered together.'
      - name: is_tumbling
        description: 'Whether the session is a stretch of time of fixed length.'
      - name: is_unique
        description: 'Whether a number is one message''s.'
      - name: algorithm
        description: 'Which formula says when a message is ready: contiguous, sorted, sessions or linked.'
      - name: max_attempts
        description: 'How often a message is handed on in all before on_failure counts; null: it counts at once.'
      - name: max_stand_ins
        description: 'At most so many placeholders a gap (on_gap: stand_in); null: it has none.'
      - name: counts_arrivals
        description: 'Whether messages are numbered as they arrive (key_type: arrival).'
      - name: follows
        description: 'Whether each number is compared with those before it, as restart and max_gap need.'
      - name: max_gap
        description: 'How far a number may be ahead of the highest so far; null: any distance.'
      - name: on_failure
        description: 'What a failed delivery does to the messages after it.'
      - name: on_overflow
        description: 'What becomes of a sequence that holds more than session_size.'
      - name: partial_us
        description: 'How long a sequence held whole is waited for before it leaves in part (partial_after); null: for ever.'
      - name: reopens
        description: 'Whether what comes behind an end begins the sequence again (reopen).'
      - name: replaces
        description: 'Whether a message that comes again takes the place of the one before it while that is held.'
      - name: retry_us
        description: 'How long after a failure the next attempt is made (retry_after); null: at once.'
      - name: session_us
        description: 'Length of the silence that ends a session, or of its stretch; null: it has no sessions.'
      - name: start_after_us
        description: 'How long the first number of a sequence is waited for; null: as start says.'
      - name: ttl_us
        description: 'How long a claim is remembered.'
      - name: wrap_at
        description: 'The counter after which numbers begin again at wrap_to; null: they do not.'
      - name: wrap_to
        description: 'The lowest counter.'
