{% macro ruleset_sections() -%}
# The key types are the choices of a field. `sequence` has consecutive numbers, `arrival` has no key, and the others are only sorted.
#   wrong  the failure detail for a key that is not of the type
#   field  the ledger orders by a bigint; other types are ranked by their value, stored as a decimal, double or string
#   value  SQL for that value, with `{}` for the key's text, or null for an invalid key; without it, _key_part_value reads the key
# Infinity is invalid, because as a threshold it would make every later key late. -0 equals 0. Text is ordered by its UTF-8 bytes.
key_types: &key_types
  sequence: {wrong: not a whole number of 64 bits}
  long: {wrong: not a whole number of 64 bits}
  integer: {wrong: not a whole number of 32 bits}
  double:
    wrong: not a finite number of 64 bits
    field: double
    value: >-
      case when {} rlike '^\\s*[+-]?([0-9]+([.][0-9]*)?|[.][0-9]+)([eE][+-]?[0-9]+)?\\s*$'
      and abs(try_cast({} as double)) < double('infinity') then try_cast({} as double) + 0.0D end
  decimal: {wrong: not a decimal of at most 20 digits before the point and 18 after it, field: decimal}
  numeral: {wrong: not a whole number, field: string}
  string: {wrong: no text, field: string, value: "{}"}
  time: {wrong: "not a time in the form of time_pattern, or in a standard form", field: decimal}
  arrival: {wrong: no arrival time}

match: &match
  properties: &property_groups {kind: list, each: {kind: mapping, each: {kind: any}, filled: true}, default: [], never_null: true,
    example: "[{type: '^order$'}]", about: "Groups of `{property: regex}`. All patterns of one group must match."}
  not_properties: {<<: *property_groups, about: "Groups of `{property: regex}` that exclude a message."}
  body: &body_groups {kind: list, each: {kind: list, each: {kind: any}, filled: true}, default: [], never_null: true,
    example: "[[urgent]]", about: "Lists of regular expressions. All of one list must match the body."}
  not_body: {<<: *body_groups, about: "Lists of regular expressions that exclude a message by its body."}

restart: &restart
  backward: {kind: integer, least: 0, example: 100, about: "How far a number may be behind the highest of its epoch."}
  forward: {kind: integer, least: 0, example: 1000, about: "How far a number may be ahead of the highest of its epoch."}
  silence: {kind: duration, least: 1ms, example: 10m, about: "The pause that indicates a restart."}
  repeat: {kind: boolean, default: false, example: "true", about: "Whether a repeated number can indicate a restart."}
  declared_by: {kind: property, example: is_birth, about: "The property that is true in a message that declares a restart."}
  within: {kind: duration, least: 1ms, example: 5s, about: "How long a restart waits for confirmation."}

stand_in: &stand_in
  body: {kind: text, about: "The body. It may contain `##sequence_id##` and `##sequence_number##`."}
  properties: {kind: mapping, each: {kind: text}, filled: true, about: "The properties, which may contain the same."}

format: &format
  field: {kind: property, required: true, about: "`body`, `message_type` or the name of a property."}
  template: {kind: template, or_constant: true, about: "The template of the new value."}
  substitution: {kind: list, each: {kind: substitution}, or_one: true, default: [], as: substitutions,
    about: "`s/regex/replacement/`, or a list of them."}

outlets: &outlets
  released: {kind: name, default: released, about: "The name of the outlet for released messages."}
  bypass: {kind: name, default: bypass, about: "The name of the outlet for bypassed messages."}
  failure: {kind: name, default: failure, about: "The name of the outlet for failures."}
  nohit: {kind: name, default: nohit, about: "The name of the outlet for messages that no ruleset matches."}

# The fields of a ruleset.
#   shared       the rulesets of an order group must agree on the field's value, or on the keys that it gives
#   unordered    a ruleset with an outlink may have the field; with `inherited`, it also takes it from resequencer__ruleset_defaults
#   no_failover  an order group with this field, or with this value of it, cannot release messages early
#   tried        a policy may change the field; a mapping narrows its rule
#   untried      the reason why a policy may not
ruleset: &ruleset
  name: {kind: name, required: true, unordered: own, refused: {nohit: is reserved for messages that match no ruleset},
    about: "A unique name other than `nohit`."}
  match: {kind: mapping, fields: *match, default: {}, unordered: own, unset: every message, see: ordering-options#rulesets,
    about: "The patterns that select its messages."}
  group_by: {kind: template, or_blank: true, default: "##sequence_id##", never_null: true, untried: the stored sequences depend on it,
    about: "What identifies a sequence. An empty text puts all messages in one."}
  order_group: {kind: name, never_null: true, unset: the ruleset's name,
    about: "Rulesets with the same order group share their sequences."}
  key: {kind: list, each: {kind: template}, or_one: true, filled: true, default: "##sequence_number##", never_null: true,
    shared: true, gives: [mode.is_composite], untried: the stored keys depend on it, see: ordering-options#keys,
    about: "The sort key, or its two parts."}
  key_substitution: {kind: list, each: {kind: substitution, if_null: null}, or_one: true, untried: the stored keys depend on it,
    about: "`s/regex/replacement/`, applied to the key, or one for each of its parts."}
  key_type: {kind: choice, choices: *key_types, default: sequence, never_null: true, shared: true, tried: {},
    see: ordering-options#keys, about: "`sequence` has consecutive numbers, `arrival` is first in, first out, and the others are sorted."}
  time_pattern: {kind: words, example: "yyyy-MM-dd HH:mm:ss", unset: the usual forms, see: values#times,
    about: "A Spark datetime pattern for `key_type: time`."}
  planned_times: {kind: boolean, default: false, shared: true, see: ordering-options#sorted-keys,
    about: "Whether a time key after its own arrival starts its timer at once."}
  max_ahead: {kind: duration, as: max_ahead_us, unordered: own, untried: the stored arrival times depend on it, unset: no limit,
    see: ordering-options#arrival-times-in-the-future, about: "The clock replaces an `arrived_at` that is further ahead of it."}

  start: {kind: integer, choices: [auto], default: 1, never_null: true, shared: true, tried: {}, see: ordering-options#start,
    about: "The first number. If it is not set, a number 0 stops the first run."}
  start_after: {kind: duration, shared: true, gives: [mode.start_after_us], untried: it starts a sequence regardless of the bake time,
    unset: the bake time, about: "How long `start: auto` waits before it chooses the first number."}
  step: {kind: integer, least: 1, default: 1, never_null: true, shared: true, untried: the stored numbers depend on it,
    about: "The distance between consecutive numbers."}
  order: {kind: list, each: {kind: choice, choices: [ascending, descending]}, or_one: true, default: ascending, or_empty: true,
    shared: true, gives: [mode.is_descending, mode.differs_in_order], untried: the stored numbers depend on it,
    see: ordering-options#counting-down, about: "The sort order, or one for each part of the key."}
  bake_time: {kind: duration, choices: [auto], shared: true, gives: [mode.bake_us, mode.auto, mode.alarm_us], tried: {choices: []},
    unset: "forever for `sequence`, otherwise `0s`", see: advice#automatic-bake-time, about: "How long to wait for a missing number."}
  bake_time_min: {kind: duration, least: 1ms, default: 1s, shared: true, gives: [mode.auto],
    about: "The lower bound of `bake_time: auto`."}
  bake_time_max: {kind: duration, default: 1h, shared: true, gives: [mode.auto], about: "The upper bound of `bake_time: auto`."}
  bake_time_initial: {kind: duration, default: 1m, shared: true, gives: [mode.auto], about: "The first value of `bake_time: auto`."}
  on_gap: {kind: choice, choices: [wait, skip, stand_in, suspend], shared: true, gives: [mode.on_gap], no_failover: stand_in,
    tried: {choices: [wait, skip, suspend]}, unset: "`skip` with a bake time, otherwise `wait`", see: ordering-options#gaps,
    about: "What happens to a gap."}
  stand_in: {kind: mapping, fields: *stand_in, default: {}, example: "{body: lost, properties: {kind: stand_in}}",
    see: ordering-options#stand-ins, about: "The contents of stand-ins."}
  max_stand_ins: {kind: integer, least: 1, most: 1000000, default: 1000, shared: true, gives: [mode.max_stand_ins],
    about: "The largest gap that gets stand-ins."}
  duplicates: {kind: choice, choices: [bypass, release, replace], default: bypass, no_failover: replace, tried: {},
    shared: true, gives: [mode.releases_repeats, mode.replaces], see: ordering-options#duplicates, about: "What happens to duplicates."}
  unique_ids: {kind: duration, least: 1ms, shared: true, gives: [mode.unique_us],
    about: "A `message_id` that arrives again within this duration is a duplicate."}
  hold: {kind: choice, choices: [whole_sequence], shared: true, gives: [mode.holds_whole], no_failover: true,
    untried: it releases a sequence as a whole, see: ordering-options#whole-sequences,
    about: "Releases nothing until the sequence is complete."}
  partial_after: {kind: duration, least: 1ms, shared: true, gives: [mode.partial_us], unset: never,
    about: "With `hold`: releases an incomplete sequence this long after its first arrival."}
  session_timeout: {kind: duration, zero_is_none: true, shared: true, gives: [mode.session_us],
    untried: "it releases messages by session, not by their own times", see: ordering-options#session-windows,
    about: "Holds all messages, and releases them sorted when the session window ends. `0` means none."}
  session_window: {kind: choice, choices: [sliding, tumbling], default: sliding, shared: true, gives: [mode.is_tumbling],
    about: "The kind of session window."}
  heartbeat: {kind: duration, zero_is_none: true, shared: true, gives: [mode.heartbeat_us], tried: {}, see: ordering-options#heartbeat,
    about: "Releases messages only at multiples of this duration. `0` means none."}
  session_size: {kind: integer, least: 0, shared: true, gives: [mode.session_size], tried: {}, unset: no limit,
    see: ordering-options#buffer-limit, about: "How many messages a sequence may hold at the end of a run."}
  on_overflow: {kind: choice, choices: [release, bypass, fail], default: release, shared: true, gives: [mode.on_overflow],
    tried: {choices: [release, bypass]}, about: "What happens beyond `session_size`."}
  wrap_at: {kind: integer, least: 2, most: 4611686018427387904, shared: true, gives: [mode.wrap_at, mode.second_below],
    untried: the stored numbers depend on it, see: ordering-options#counters-that-wrap,
    about: "For a counter that wraps: its largest value plus 1."}
  wrap_to: {kind: integer, least: 0, default: 0, shared: true, gives: [mode.wrap_to], untried: the stored numbers depend on it,
    about: "The value that follows the largest."}
  reopen: {kind: boolean, default: false, shared: true, gives: [mode.reopens], no_failover: "true", see: ordering-options#reopening,
    about: "Lets a closed sequence start again."}
  reopen_after: {kind: duration, least: 1ms, shared: true, gives: [mode.reopen_after_us],
    about: "How long after a sequence closes a repeated number still counts as a duplicate."}
  max_gap: {kind: integer, least: 1, shared: true, gives: [mode.max_gap], no_failover: true, unset: no limit,
    see: ordering-options#numbers-too-far-ahead, about: "A number more than this above the highest is bypassed."}
  restart: {kind: mapping, fields: *restart, default: {}, example: "{backward: 100} or {silence: 10m}", shared: true, no_failover: true,
    gives: [mode.restarts, mode.backward, mode.forward, mode.silence_us, mode.within_us, mode.begins_by_repeat, mode.declared_by],
    see: ordering-options#restarts, about: "How to detect a sender restart."}
  previous: {kind: template, shared: true, gives: [mode.linked_by], no_failover: true, untried: the stored links depend on it,
    see: ordering-options#linked-messages, about: "The key of the previous message."}
  span_to: {kind: template, shared: true, gives: [mode.linked_by], no_failover: true, untried: the stored links depend on it,
    see: ordering-options#linked-messages, about: "The last number that a message covers."}
  type: {kind: choice, choices: [sort, claim], default: sort, never_null: true, gives: [claim.is_claim], see: ordering-options#claims,
    about: "Whether its messages are sorted, or claim other messages."}
  id: {kind: template, gives: [claim.id], unset: the key, about: "What matches a claim to a message."}
  time_to_live: {kind: duration, default: 10m, gives: [claim.time_to_live_us], about: "How long a claim is remembered."}

  outlink: {kind: text, never_null: true, unordered: own, example: bypass or nohit, see: ordering-options#outlets,
    about: "Sends messages straight to `bypass` or `nohit`. Their names in `outlets` work too."}
  outlets: {kind: mapping, fields: *outlets, default: {}, unordered: inherited, example: "{released: file, bypass: discarded}",
    unset: those names, about: "Other names for the outlets in `resequencer__handover`."}
  capacity: &per_outlet {kind: mapping, names: [released, bypass, failure, nohit], each: {kind: integer, least: 1, most: 1000000000},
    or_one: released, default: {}, unordered: inherited, unset: no limit, see: ordering-options#capacity,
    about: "How many messages an outlet hands over per run. One number applies to `released`."}
  partition: {<<: *per_outlet, unset: none, about: "This ruleset's reserved share of the capacity."}
  set_properties: {kind: mapping, each: {kind: template, or_constant: true}, default: {}, example: "{route: '##region##'}",
    see: ordering-options#formatting, about: "Properties to set on released messages, each with its template."}
  format: {kind: list, fields: *format, default: [], example: "[{field: region, substitution: s/ //g}]",
    see: ordering-options#formatting, about: "Operations to apply to released messages."}
  acknowledge: {kind: choice, choices: [on_hold, on_exit], default: on_exit, unordered: inherited,
    see: ordering-options#status-and-acknowledgement, about: "When the source may delete a message."}
  summary: {kind: list, each: {kind: property}, if_null: [], unordered: inherited, unset: all,
    about: "The properties to show in `resequencer__ruleset_status`."}
  mask: {kind: list, each: {kind: property}, default: [], unordered: inherited, about: "The properties to hide there."}
  delivery: {kind: choice, choices: [unacknowledged, acknowledged], default: unacknowledged, or_empty: true,
    shared: true, gives: [mode.is_acknowledged], see: deliveries, about: "Whether a message waits for the previous delivery."}
  on_failure: {kind: choice, choices: [suspend, dead_letter, park, terminate, fail], default: suspend, or_empty: true,
    shared: true, gives: [mode.on_failure], see: deliveries#failures-and-retries, about: "What happens after a failed delivery."}
  max_attempts: {kind: integer, least: 1, most: 1000, default: 1, shared: true, gives: [mode.max_attempts],
    about: "The number of automatic delivery attempts."}
  retry_after: {kind: duration, default: 0s, shared: true, gives: [mode.retry_us],
    about: "The first wait between attempts. It doubles each time."}
  expire_after: {kind: duration, least: 1ms, shared: true, gives: [mode.expire_us], unset: never, see: deliveries#how-a-sequence-ends,
    about: "Closes a sequence after this much inactivity. Its held messages fail."}
  target_late_rate: {kind: number, below: 1, default: 0.01, gives: [advice], see: advice,
    about: "The share of late messages that the advice aims for."}
  target_confidence: {kind: number, below: 1, default: 0.95, gives: [advice], about: "The confidence of meeting that share."}
  late_cost: {kind: number, gives: [advice], about: "The cost of one late message, if the advice is to minimize costs instead."}
  wait_cost: {kind: number, gives: [advice], about: "The cost of one second of waiting per message."}

# A policy also has the fields of a ruleset that are marked `tried`.
policy: &policy
  name: {kind: name, required: true, refused: {as_set: is reserved for the current rulesets}, about: "A unique name."}
  rulesets: {kind: list, each: {kind: name}, filled: true, never_null: true, about: "The rulesets that it changes."}
{%- endmacro %}
