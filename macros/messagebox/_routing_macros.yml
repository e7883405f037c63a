version: 2

macros:
  - name: asked_once
    docs: {show: false}
    description: "What a macro finds in the lake, asked once an invocation."
    arguments:
      - name: name
        type: string
        description: "Name under which the answer is kept."
      - name: ask
        type: any
        description: "The macro that asks; it has no arguments."
  - name: box_input_fault
    docs: {show: false}
    description: "What is wrong with a delivery or an action of the MessageBox in itself, as SQL over the columns of int_resequencer__box_outcomes_and_actions: struct(reason, detail), null where nothing is."
  - name: box_struct
    docs: {show: false}
    description: "A row of the MessageBox as a struct, SQL."
    arguments:
      - name: row
        type: string
        description: "Name of the row in box_types."
      - name: values
        type: dict[string, any]
        description: "Field -> SQL expression. Other fields are null."
  - name: box_type
    docs: {show: false}
    description: "The type of a row of the MessageBox, as SQL."
    arguments:
      - name: row
        type: string
        description: "Name of the row in box_types."
  - name: box_types
    docs: {show: false}
    description: |
      Every row type of the MessageBox, once, as {row: {field: type}}. Names that end in _us are microseconds
      since 1970.

      place: where an event stands in the one order of all events. us: the time that counts. is_late: 1 where its own time lies at or before
      the clock of the run before; then us is that clock, and run is the run that took it in (0 of what is in time). rank: 0 settings,
      1 deliveries, 2 actions, 3 messages; -1 where a run ends. own_us: its own time. intake, place: where it was read. turn: of several that
      one reroute or backfill asks for.

      founder: who made an instance: a message (intake, place, message_id) that a subscription got, or a host, which gives the uid (given).

      spell: that an instance waits for the values of a convoy or of an instance subscription, from when until when (null: it still does).
      instance: the key of the instance. correlation: the values, as a JSON list in the order of correlate.

      instance: an instance that has not ended. instance: its key in this table: m<intake>/<place>/<subscription> of the message that made it, or
      h<uid> where a host gives the uid. state: 1, 2, 4, 8, 32, 64, 256. reason: why it is in 4 or 32. reference_count: how many references
      it has got, those that are done included. version: of its subscription, as that was when it made the instance.

      reference: a message that a subscription gets. version: that of the subscription which matched. matched_group: its lowest group that holds,
      from 1. instance: the key of the instance that it goes to; '' of an ordered subscription. founder: who made that. status_code: 1, 2 or 8,
      as routing gave it. at_us: when it was routed. queue: Q, QS (suspended) or done, as it stands; reason: why it is in QS. settled_us: when
      it was done. is_new: whether it was made by the batch. routed_with: how many subscriptions matched the message.

      event: what happens to a component. what: message, delivered, failed, start or unenlist (of its subscription), or the action of an
      instance. mode: how a message goes to its subscription: plain, line, listen or ordered (int_resequencer__box_match_pairs). is_stopped, is_once,
      is_acknowledged: of the subscription at that place. is_resumable: of suspend. said_by: the action, delivery (an outcome) or settings. input_intake, input_place: the
      delivery or action; null of all else.

      step: a change of an instance's state. changed_by: an action, settings, routing or delivery.

      answer: what became of a delivery or an action (intake, place). problem: why it could not be taken; null: it was.

      life: all there is of a component: its instances, references and spells, and what has happened to it in this batch (steps, answers).

      status: how a subscription stands from a place on. status: started, stopped, unenlisted or removed. wanted: what the settings say.
      starts: whether what its stop had suspended is freed. ends: whether all that is its own ends (on_unenlist: terminate).

      input: a delivery or an action as it came, all of it text.

      predicate: a condition on one property. operands: what the property is compared with, each with how (text, number, boolean, time);
      several of in and not_in.

      definition: a subscription as it is set, checked and with its defaults. groups: OR groups of AND predicates. is_unrouted:
      match: unrouted.

      batch: what one commit has taken. run: of a reroute or backfill one run is several batches. last_clock_us: the clock of the newest run, which may have
      had nothing to route; previous_clock_us: that of the run before the batch. arrivals_from, arrivals_to, inputs_from, inputs_to: what the
      run took in (after from, up to to). from_place, until_place: which events are the batch's. is_whole: whether it is the last of its run.
      open_arrivals_from, open_inputs_from: from where the run's next batch reads, if it is not.

      messagebox: the columns of resequencer__messagebox, the partition columns last.
  - name: box_with
    docs: {show: false}
    description: "A row of the MessageBox with other values in some of its fields, as SQL."
    arguments:
      - name: row
        type: string
        description: "Name of the row in box_types."
      - name: name
        type: string
        description: "SQL of the row as it stands."
      - name: values
        type: dict[string, any]
        description: "Field -> SQL expression. Other fields stay."
  - name: check_messagebox
    docs: {show: false}
    description: "Stops the run where it would lose messages, or not know them again, that earlier runs have routed: another resequencer__message_identity, or rows of a table that have come at the newest position of the run before."
    arguments:
      - name: last
        type: optional[dict[string, any]]
        description: "The newest batch of the MessageBox; none before the first."
      - name: is_rebuild
        type: bool
        description: "Whether this run routes all messages again."
  - name: check_ordered_subscriptions
    docs: {show: false}
    description: "Stops the run where a subscription that has got messages becomes ordered, or is so no more, or is gone before the ledger has taken what it has got."
    arguments:
      - name: last
        type: optional[dict[string, any]]
        description: "The newest batch of the MessageBox; none before the first."
      - name: routed_to
        type: optional[int]
        description: "The newest of its batches that the ledger has taken; none: it has taken none."
  - name: columns_of_filters
    docs: {show: false}
    description: "What a filter of Service Bus knows of a message, out of its promoted properties, as columns, SQL."
    arguments:
      - name: promoted
        type: string
        description: "SQL of the promoted properties, a map."
  - name: comparable_types
    docs: {show: false}
    description: "What values of predicates are compared as: text, number, boolean, and time where a predicate has one, as a list."
  - name: compared_as
    docs: {show: false}
    description: "A text as what it is compared as, SQL. Null where it is none of the kind."
    arguments:
      - name: type
        type: string
        description: "text, number, boolean or time."
      - name: value
        type: string
        description: "SQL of the text."
  - name: correlation_of
    docs: {show: false}
    description: "Values by their names, as SQL of the text that convoys and instances are found by: JSON, in the order of the names."
    arguments:
      - name: names
        type: string
        description: "SQL of an array of names."
      - name: values_
        type: string
        description: "SQL of a map of texts that has all of them."
  - name: definition_rows
    docs: {show: false}
    description: "The subscriptions of the settings as a query: subscription, definition (JSON), content_hash."
  - name: explain_match
    description: >
      A query, for `dbt show --inline`: each predicate of subscriptions, as they are defined now, for a message, and whether it holds. One row is a
      predicate; in a group all have to hold, and one group has to. `match: all` is a row that holds, `match: unrouted` one of which that is null.
    arguments:
      - name: message_id
        type: string
        description: "Id of the message."
      - name: subscription
        type: string
        description: "Name of the subscription; none: all of them."
  - name: entered_as
    docs: {show: false}
    description: "The place of an event among those of the same time, as SQL of a whole number: orders what entered queues of ordered subscriptions as arrivals of the ledger."
    arguments:
      - name: at
        type: string
        description: "SQL of the event's place (row place)."
  - name: filed_by
    docs: {show: false}
    description: "What messages look a group of predicates up by, as SQL: array<struct(operator, property, type, keys)>. Empty where it is tried on every message."
    arguments:
      - name: predicates
        type: string
        description: "SQL of the group's predicates, an array (row predicate)."
  - name: filters_in_use
    docs: {show: false}
    description: "The filters of Service Bus that subscriptions have instead of predicates, as a list of {text, sql}: conditions over the columns of columns_of_filters. Each is tried on every message."
  - name: forget_unused_versions
    docs: {show: false}
    description: "Deletes versions of subscriptions that no batch has used, since their run was cut short (pre-hook)."
  - name: founder_message_uid
    docs: {show: false}
    description: "The uid of a message by its intake, place and id, as SQL, beside founders_join."
    arguments:
      - name: founder
        type: string
        description: "What has the columns intake, place and message_id: a relation or a struct (row founder)."
  - name: founders_join
    docs: {show: false}
    description: "The join that gives messages the file they came in, for founder_message_uid. Empty where uids are made of something else."
    arguments:
      - name: founder
        type: string
        description: "What has the columns intake and place: a relation or a struct (row founder)."
  - name: instance_uid
    docs: {show: false}
    description: "The uid of an instance that a message has made, as SQL, beside founders_join."
    arguments:
      - name: founder
        type: string
        description: "SQL of who made it (row founder)."
  - name: keeps_message_ids
    docs: {show: false}
    description: "Whether references keep the id of their message: where outcomes may name it, or uids are made of it."
  - name: lacks_correlation
    docs: {show: false}
    description: "Whether a message lacks one of the values that a subscription correlates by, as SQL."
    arguments:
      - name: correlate
        type: string
        description: "SQL of the names of these properties, an array."
      - name: promoted
        type: string
        description: "SQL of the message's properties, a map."
  - name: life_after
    docs: {show: false}
    description: "The life of a component after an event, as SQL (row life): what becomes of its instances, references and spells, each from what they were before."
    arguments:
      - name: state
        type: string
        description: "SQL of its life before (row life)."
      - name: event
        type: string
        description: "SQL of the event (row event)."
  - name: lived
    docs: {show: false}
    description: "The lives of components through a batch, as a query: component, life. One row is a component that something happens to."
    arguments:
      - name: events
        type: string
        description: "Name of the relation that has the events: component, event."
      - name: carried
        type: string
        description: "Name of the relation that has what the batch before left of components, as int_resequencer__box_carried_forward."
  - name: lookup_text
    docs: {show: false}
    description: "A value as messages look it up, as SQL: two values of a type are equal where these texts are."
    arguments:
      - name: type
        type: string
        description: "SQL of the type, one of comparable_types."
      - name: value
        type: string
        description: "SQL of the value, a text."
  - name: lookup_text_of
    docs: {show: false}
    description: "As lookup_text, of a type that is known; or the piece in which a number lies."
    arguments:
      - name: type
        type: string
        description: "The type, one of comparable_types; or `pieces of <length>`."
      - name: value
        type: string
        description: "SQL of the value, a text."
  - name: make_messagebox
    docs: {show: false}
    description: "Before the first run: makes the empty table resequencer__messagebox, which the steps of its batches read."
  - name: messagebox_relation
    docs: {show: false}
    description: "The table resequencer__messagebox, for steps that come before it and so may not ref() it."
  - name: messagebox_row
    docs: {show: false}
    description: "The select list of a row of resequencer__messagebox."
    arguments:
      - name: values
        type: dict[string, any]
        description: "Column -> SQL expression. batch_id and batch_group are by default those of the batch; other columns are null."
  - name: messagebox_run
    docs: {show: false}
    description: |
      What this run of the MessageBox is about, asked once an invocation, as a dict. Unit tests override it.

      number: of this run. clock_us, previous_clock_us: its clock and that of the run before, in microseconds since 1970 (none: there is
      none). last: number of the newest batch, none before the first. arrivals_from, arrivals_to: the arrivals among which new ones are:
      after from, up to to (none: no bound, none there). inputs_from, inputs_to: the deliveries and actions, likewise. arrivals_new,
      inputs_new: what lies after these, this run has taken in. waiting: intakes of messages that waited for the clock, and have been reached
      by it. asks_again: there are reroute and backfill actions, each of which begins a batch. names_instances: there are actions of
      instances, or outcomes that name them. names_messages: there are outcomes that name a message by its uid. is_idle: nothing to route, and nothing reported. is_rebuild: --full-refresh. is_continued: the
      run before was cut short between two batches.
  - name: newest_box_batch
    docs: {show: false}
    description: "Number of the newest batch of the MessageBox, as a subquery."
  - name: ordered_instance_uid
    docs: {show: false}
    description: "SQL of the uid of an instance of an ordered subscription: the subscription, the group and the epoch."
    arguments:
      - name: rows_
        type: string
        description: "Alias of rows with order_group, sequence_id and epoch."
  - name: piece_of
    docs: {show: false}
    description: "In which piece of the number line a number lies, as SQL of a whole number; greater numbers in no lower one."
    arguments:
      - name: number
        type: string
        description: "SQL of the number."
      - name: length
        type: string
        description: "SQL of the length of a piece."
  - name: place_of_event
    docs: {show: false}
    description: "Where an event stands in the one order of all events, as SQL (row place). What lies at or before the clock of the run before is late; its time is then that clock."
    arguments:
      - name: own_us
        type: string
        description: "SQL of its own time, in microseconds since 1970."
      - name: rank
        type: string
        description: "SQL of its rank: 0 settings, 1 deliveries, 2 actions, 3 messages."
      - name: intake
        type: string
        description: "SQL of its intake."
      - name: place
        type: string
        description: "SQL of its place in the intake."
      - name: clock_before
        type: string
        description: "SQL of the clock of the run before the one that took it in; by default the column clock_before."
      - name: run
        type: string
        description: "SQL of the run that took it in; by default the column run."
      - name: turn
        type: string
        description: "SQL of which it is of several that one action asks for; by default 0."
  - name: numbers_of
    docs: {show: false}
    description: "Those of a message's properties that are numbers, as SQL of a map of decimals; null for any other."
    arguments:
      - name: properties
        type: string
        description: "SQL of the message's properties, a map."
      - name: names
        type: string
        description: "SQL of the names of those that are asked for, an array."
  - name: predicate_holds
    docs: {show: false}
    description: "Whether a message meets a predicate, as SQL that is never null. For a missing property and for null only exists: false holds; a value that is none of the predicate's kind meets none but exists."
    arguments:
      - name: predicate
        type: string
        description: "SQL of the predicate (row predicate), its operands read by read_operands."
      - name: properties
        type: string
        description: "SQL of the message's properties, a map."
      - name: numbers
        type: string
        description: "SQL of those of its properties that are numbers, a map (numbers_of)."
  - name: read_operands
    docs: {show: false}
    description: "Predicates with their operands as what messages are compared with, as SQL: struct(type, ignore_case, text, number, boolean, us)."
    arguments:
      - name: predicates
        type: string
        description: "SQL of the predicates, an array (row predicate)."
  - name: rejection_detail
    docs: {show: false}
    description: "What is wrong with an action or outcome that cannot be taken, as SQL: words."
    arguments:
      - name: problem
        type: string
        description: "SQL of the problem, as resequencer__rejected_inputs has it in reason."
      - name: record
        type: string
        description: "SQL of the record (row input of box_types)."
  - name: route_on
    docs: {show: false}
    description: "After a batch that stopped before a reroute or backfill: makes the next batches of the run, each a commit of its own."
  - name: routing_failure_advice
    docs: {show: false}
    description: "What to look at where no subscription got a message, as SQL."
    arguments:
      - name: reason
        type: string
        description: "SQL of the reason: no_subscription, no_match, missing_correlation or no_live_instance."
  - name: rows_at_cursor
    docs: {show: false}
    description: "How many rows an existing table has at a position of its cursor; none of what lands in files."
    arguments:
      - name: position
        type: optional[int]
        description: "The position; none: there is none."
  - name: runs_join
    docs: {show: false}
    description: "The join that gives each row the run that took it in (runs.run) and the clock of the run before that (runs.clock_before), as SQL."
    arguments:
      - name: rows_
        type: string
        description: "Name of the relation whose rows it is joined to, by their intake."
      - name: taken
        type: string
        description: "arrivals or inputs."
  - name: sign_of_operand
    docs: {show: false}
    description: "How a property compares with an operand, as SQL: -1, 0, 1; null where it is none of the operand's kind. For prefix, suffix, contains, pattern and bits 0 says that it holds."
    arguments:
      - name: value
        type: string
        description: "SQL of the property's value, a text."
      - name: operand
        type: string
        description: "SQL of the operand, as read_operands gives it."
      - name: operator
        type: string
        description: "SQL of the operator."
      - name: number
        type: string
        description: "SQL of the property's value as a number; null where it is none."
  - name: signature_of
    docs: {show: false}
    description: "What a group is filed by, without the values, as SQL: a JSON list of {property, type}; '' where it is tried on every message."
    arguments:
      - name: parts
        type: string
        description: "SQL of what it is filed by (filed_by)."
  - name: signatures
    docs: {show: false}
    description: "The signatures by which messages look up their candidates, as a list of {text, parts: [{property, type}]}: at most 32, the most frequent. A group with another one is tried on every message."
  - name: state_name
    docs: {show: false}
    description: "A state of an instance in words, as SQL."
    arguments:
      - name: state
        type: string
        description: "SQL of the state."
  - name: status_after
    docs: {show: false}
    description: "The status of a subscription (state) after a change of the settings or an action that is possible (event), as SQL. Settings change a status only where they themselves change."
  - name: new_reference
    docs: {show: false}
    description: "The reference that a message gets to an instance, as SQL (row reference): with its status code, and in which queue it is."
    arguments:
      - name: event
        type: string
        description: "SQL of the event (row event) that the message is."
      - name: target
        type: string
        description: "SQL of the instance: its key (instance), its state (held_in; null where the message makes it) and its founder."
      - name: founds
        type: string
        description: "SQL of whether the message makes the instance."
  - name: life_with_followers
    docs: {show: false}
    description: "The life of a convoy after messages that only follow the one before them, as SQL (row life)."
    arguments:
      - name: state
        type: string
        description: "SQL of its life before them (row life)."
      - name: followers
        type: string
        description: "SQL of the messages, an array of rows event; it may be empty."
  - name: log_routing
    docs: {show: false}
    description: "Says what this run has routed, and what became of outcomes and actions."
  - name: warn_of_repeated_ids
    docs: {show: false}
    description: "After a run that knows messages by their ids (resequencer__message_identity): warns of ids that several messages have, of which one is new."
  - name: within_wave
    docs: {show: false}
    description: "Whether an event happens in the batch, as SQL beside int_resequencer__box_batch (wave)."
    arguments:
      - name: at
        type: string
        description: "SQL of its place in the order of events (row place)."
  - name: _asked_comparable_types
    docs: {show: false}
    description: "The types of comparable_types, asked of the versions of subscriptions."
  - name: _asked_filters
    docs: {show: false}
    description: "The filters of filters_in_use, asked of the versions of subscriptions."
  - name: _asked_messagebox_run
    docs: {show: false}
    description: "The run of messagebox_run, asked of the lake."
  - name: _asked_signatures
    docs: {show: false}
    description: "The signatures of signatures, asked of the versions of subscriptions."
  - name: _box_types
    docs: {show: false}
    description: "What box_types returns, its types resolved."
  - name: _filed_by_interval
    docs: {show: false}
    description: "What a group is looked up by that has two bounds of one number, as SQL (as filed_by): pieces of the number line."
    arguments:
      - name: predicates
        type: string
        description: "SQL of the group's predicates, an array (row predicate)."
  - name: writing_tasks
    docs: {show: false}
    description: "How many tasks write a batch of the MessageBox at most."
