version: 2

macros:
  - name: asked_once
    docs: {show: false}
    description: Caches the result of a macro that queries the lake, once per invocation.
    arguments:
      - name: name
        type: string
        description: "Name under which the answer is kept."
      - name: ask
        type: any
        description: The macro to call, without arguments.
  - name: box_input_fault
    docs: {show: false}
    description: >
      SQL for why a MessageBox outcome or action is itself invalid: struct(reason, detail), or null. It reads the columns of
      int_resequencer__box_outcomes_and_actions.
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
    description: >
      All row types of the MessageBox, as {row: {field: type}}. Names that end in _us are microseconds since 1970.

      `place` is an event's position in the event order. us is its effective time, and own_us its stated time. is_late is 1 if own_us is at
      or before the previous run's clock. us is then that clock, and run is the run that ingested it (0 for timely events). rank is 0 for
      settings, 1 for outcomes, 2 for actions, 3 for messages and -1 for the end of a run. intake and place say where it was read. turn
      numbers the messages of one reroute or backfill.

      `founder` is the creator of an instance: a message (intake, place, message_id) that a subscription received, or a host that chose the
      uid (given).

      `spell` is a period in which an instance waits for the values of a convoy or an instance subscription. Its end is null while it lasts.
      instance is the instance's key. correlation holds the values as a JSON list in the order of correlate.

      `instance` is an instance that has not ended. Its key, instance, is m<intake>/<place>/<subscription> from the message that created it,
      or h<uid> if a host chose the uid. state is 1, 2, 4, 8, 32, 64 or 256, and reason explains 4 and 32. reference_count includes
      references that are done. version is the subscription version that created it.

      `reference` is a message that a subscription receives. version is the matching subscription version, and matched_group its lowest
      matching group, from 1. instance and founder identify the target instance (instance is '' for an ordered subscription). status_code is
      1, 2 or 8 from routing, and at_us is the routing time. queue is Q, QS (suspended) or done, and reason explains QS. settled_us is when
      it was done. is_new means that this batch created it. routed_with is the number of subscriptions that matched the message.

      `event` is an event of a component. what is message, delivered, failed, start or unenlist (of its subscription), or an action on an
      instance. mode is plain, line, listen or ordered (int_resequencer__box_match_pairs). is_stopped, is_once and is_acknowledged describe
      the subscription at that position. is_resumable belongs to suspend. said_by is the action, delivery (an outcome) or settings.
      input_intake and input_place identify the outcome or action, and are otherwise null.

      `step` is a change of an instance's state. changed_by is an action, settings, routing or delivery.

      `answer` is the result of an outcome or action (intake, place). problem is why it was rejected, or null.

      `life` is the state of a component: its instances, references and spells, and its steps and answers in this batch.

      `status` is a subscription's status from a position on: started, stopped, unenlisted or removed. wanted is the status in the settings.
      starts means that messages suspended by a stop are freed. ends means that its instances end (on_unenlist: terminate).

      `input` is an outcome or action as it arrived, with all fields as text.

      `predicate` is a condition on one property. operands are the values to compare with, each with its type (text, number, boolean, time).
      in and not_in have several.

      `definition` is a checked subscription with its defaults. groups are OR groups of AND predicates. is_unrouted means match: unrouted.

      `batch` describes one commit. A run has several batches if it contains a reroute or backfill. last_clock_us is the clock of the newest
      run, which may have had nothing to route. previous_clock_us is the clock of the run before the batch. arrivals_from, arrivals_to,
      inputs_from and inputs_to bound the run's input (from is exclusive, to inclusive). from_place and until_place bound the batch's
      events. is_whole marks the last batch of a run. Otherwise the run's next batch reads from open_arrivals_from and open_inputs_from.

      `messagebox` lists the columns of resequencer__messagebox, with the partition columns last.
  - name: box_with
    docs: {show: false}
    description: "A row of the MessageBox with other values in some of its fields, as SQL."
    arguments:
      - name: row
        type: string
        description: "Name of the row in box_types."
      - name: name
        type: string
        description: SQL for the original row.
      - name: values
        type: dict[string, any]
        description: "Field -> SQL expression. Other fields stay."
  - name: check_messagebox
    docs: {show: false}
    description: >
      Stops the run if it would lose or fail to recognize routed messages. The causes are a changed resequencer__message_identity, or table
      rows that were added at the previous run's newest position.
    arguments:
      - name: last
        type: optional[dict[string, any]]
        description: "The newest batch of the MessageBox; none before the first."
      - name: is_rebuild
        type: bool
        description: "Whether this run routes all messages again."
  - name: check_ordered_subscriptions
    docs: {show: false}
    description: >
      Stops the run if a subscription that has received messages becomes ordered or unordered, or is removed before the ledger has read its
      messages.
    arguments:
      - name: last
        type: optional[dict[string, any]]
        description: "The newest batch of the MessageBox; none before the first."
      - name: routed_to
        type: optional[int]
        description: The newest MessageBox batch that the ledger has read, or none.
  - name: columns_of_filters
    docs: {show: false}
    description: SQL for the columns that a Service Bus filter can read, derived from a message's promoted properties.
    arguments:
      - name: promoted
        type: string
        description: SQL for the promoted properties, a map.
  - name: comparable_types
    docs: {show: false}
    description: 'The types in which predicates compare values, as a list: text, number, boolean, and time if a predicate uses it.'
  - name: compared_as
    docs: {show: false}
    description: SQL that converts a text to a comparison type. Null if it is not of that type.
    arguments:
      - name: type
        type: string
        description: "text, number, boolean or time."
      - name: value
        type: string
        description: SQL for the text.
  - name: correlation_of
    docs: {show: false}
    description: 'SQL for the text that identifies a convoy or waiting instance: the named values as JSON, in the order of the names.'
    arguments:
      - name: names
        type: string
        description: SQL for an array of names.
      - name: values_
        type: string
        description: SQL for a map of texts that has all of them.
  - name: definition_rows
    docs: {show: false}
    description: "The subscriptions of the settings as a query: subscription, definition (JSON), content_hash."
  - name: explain_match
    description: >
      A query for `dbt show --inline` that explains why a message matches the current subscriptions or not. It has one row per predicate,
      with its result. A subscription matches if all predicates of one group are true. `match: all` is one true row, and `match: unrouted`
      one row with a null result.
    arguments:
      - name: message_id
        type: string
        description: "Id of the message."
      - name: subscription
        type: string
        description: "Name of the subscription; none: all of them."
  - name: entered_as
    docs: {show: false}
    description: >
      SQL for an integer that orders events of the same time. The ledger uses it to order the queue entries of ordered subscriptions.
    arguments:
      - name: at
        type: string
        description: SQL for the event's place (row place).
  - name: filed_by
    docs: {show: false}
    description: >
      SQL for the lookup keys of a predicate group: array<struct(operator, property, type, keys)>. Empty if the group is evaluated for every
      message.
    arguments:
      - name: predicates
        type: string
        description: SQL for the group's predicates, an array (row predicate).
  - name: filters_in_use
    docs: {show: false}
    description: >
      The Service Bus filters that subscriptions use instead of predicates, as a list of {text, sql}. Each is a condition over
      columns_of_filters, and is evaluated for every message.
  - name: forget_unused_versions
    docs: {show: false}
    description: Deletes subscription versions that no batch has used because their run was interrupted (pre-hook).
  - name: founder_message_uid
    docs: {show: false}
    description: SQL for a message's uid from its intake, place and id. It needs founders_join.
    arguments:
      - name: founder
        type: string
        description: A relation or struct (row founder) with intake, place and message_id.
  - name: founders_join
    docs: {show: false}
    description: The join that adds each message's file, for founder_message_uid. Empty if uids are not derived from files.
    arguments:
      - name: founder
        type: string
        description: A relation or struct (row founder) with intake and place.
  - name: instance_uid
    docs: {show: false}
    description: SQL for the uid of an instance that a message created. It needs founders_join.
    arguments:
      - name: founder
        type: string
        description: SQL for its creator (row founder).
  - name: keeps_message_ids
    docs: {show: false}
    description: Whether references store their message's id. They do if outcomes can name it, or uids are derived from it.
  - name: lacks_correlation
    docs: {show: false}
    description: "Whether a message lacks one of the values that a subscription correlates by, as SQL."
    arguments:
      - name: correlate
        type: string
        description: SQL for the names of these properties, an array.
      - name: promoted
        type: string
        description: SQL for the message's properties, a map.
  - name: life_after
    docs: {show: false}
    description: >
      SQL for a component's state after an event (row life): its instances, references and spells, each computed from the previous state.
  - name: lookup_text
    docs: {show: false}
    description: SQL for the lookup text of a value. Two values of a type are equal if their lookup texts are.
    arguments:
      - name: type
        type: string
        description: SQL for the type, one of comparable_types.
      - name: value
        type: string
        description: SQL for the value, a text.
  - name: lookup_text_of
    docs: {show: false}
    description: Like lookup_text for a type known at compile time, or the bucket of a number.
    arguments:
      - name: type
        type: string
        description: "The type, one of comparable_types; or `pieces of <length>`."
      - name: value
        type: string
        description: SQL for the value, a text.
  - name: make_messagebox
    docs: {show: false}
    description: Creates the empty table resequencer__messagebox before the first run, because the batch steps read it.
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
    description: >
      This MessageBox run as a dict, looked up once per invocation. Unit tests override it.

      number is the run's number. clock_us and previous_clock_us are the clocks of this run and the previous one (or none), in microseconds
      since 1970. last is the newest batch's number, or none before the first.

      arrivals_from (exclusive, none for no bound) and arrivals_to (inclusive, none if there are no arrivals) bound the arrivals to read.
      inputs_from and inputs_to do the same for outcomes and actions. This run ingested everything after arrivals_new and inputs_new.
      waiting lists the intakes of deferred messages that the clock has now reached.

      asks_again: there are reroute or backfill actions, each of which starts a batch. names_instances: there are actions or outcomes that
      name instances. names_messages: there are outcomes that name a message by its uid. is_idle: there is nothing to route and no new
      report. is_rebuild: --full-refresh. is_continued: the previous run was interrupted between two batches.
  - name: newest_box_batch
    docs: {show: false}
    description: "Number of the newest batch of the MessageBox, as a subquery."
  - name: ordered_instance_uid
    docs: {show: false}
    description: 'SQL for the uid of an instance of an ordered subscription: the subscription, the group and the epoch.'
    arguments:
      - name: rows_
        type: string
        description: "Alias of rows with order_group, sequence_id and epoch."
  - name: piece_of
    docs: {show: false}
    description: SQL for the integer index of the bucket that contains a number. The index never decreases as the number grows.
    arguments:
      - name: number
        type: string
        description: SQL for the number.
      - name: length
        type: string
        description: SQL for the length of a bucket.
  - name: place_of_event
    docs: {show: false}
    description: >
      SQL for an event's position in the event order (row place). An event at or before the previous run's clock is late, and gets that
      clock as its time.
    arguments:
      - name: own_us
        type: string
        description: SQL for its own time, in microseconds since 1970.
      - name: rank
        type: string
        description: 'SQL for its rank: 0 settings, 1 deliveries, 2 actions, 3 messages.'
      - name: intake
        type: string
        description: SQL for its intake.
      - name: place
        type: string
        description: SQL for its place in the intake.
      - name: clock_before
        type: string
        description: SQL for the clock of the run before the one that ingested it. The default is the column clock_before.
      - name: run
        type: string
        description: SQL for the run that ingested it. The default is the column run.
      - name: turn
        type: string
        description: SQL for its index among the messages of one action. The default is 0.
  - name: numbers_of
    docs: {show: false}
    description: SQL for a map of a message's properties as decimals. Non-numeric values are null.
    arguments:
      - name: properties
        type: string
        description: SQL for the message's properties, a map.
      - name: names
        type: string
        description: SQL for an array of the property names.
  - name: predicate_holds
    docs: {show: false}
    description: >
      SQL condition: a message satisfies a predicate. It is never null. A missing or null property satisfies only exists: false. A value of
      the wrong type satisfies only exists.
    arguments:
      - name: predicate
        type: string
        description: SQL for the predicate (row predicate), its operands read by read_operands.
      - name: properties
        type: string
        description: SQL for the message's properties, a map.
      - name: numbers
        type: string
        description: SQL for those of its properties that are numbers, a map (numbers_of).
  - name: read_operands
    docs: {show: false}
    description: 'SQL for predicates whose operands are converted for comparison: struct(type, ignore_case, text, number, boolean, us).'
    arguments:
      - name: predicates
        type: string
        description: SQL for the predicates, an array (row predicate).
  - name: rejection_detail
    docs: {show: false}
    description: SQL for the explanation of a rejected action or outcome.
    arguments:
      - name: problem
        type: string
        description: SQL for the problem, as resequencer__rejected_inputs has it in reason.
      - name: record
        type: string
        description: SQL for the record (row input of box_types).
  - name: route_on
    docs: {show: false}
    description: Runs the remaining batches after a batch that stopped before a reroute or backfill. Each is a separate commit.
  - name: routing_failure_advice
    docs: {show: false}
    description: SQL for advice on what to check if no subscription received a message.
    arguments:
      - name: reason
        type: string
        description: 'SQL for the reason: no_subscription, no_match, missing_correlation or no_live_instance.'
  - name: rows_at_cursor
    docs: {show: false}
    description: The number of rows of an existing table at a cursor position. None for landed files.
    arguments:
      - name: position
        type: optional[int]
        description: The position, or none.
  - name: runs_join
    docs: {show: false}
    description: >
      SQL for the join that adds the run that ingested each row (runs.run), and the clock of the run before it (runs.clock_before).
    arguments:
      - name: rows_
        type: string
        description: "Name of the relation whose rows it is joined to, by their intake."
      - name: taken
        type: string
        description: "arrivals or inputs."
  - name: sign_of_operand
    docs: {show: false}
    description: >
      SQL that compares a property with an operand: -1, 0 or 1, or null if the value has the wrong type. For prefix, suffix, contains,
      pattern and bits, 0 means a match.
    arguments:
      - name: value
        type: string
        description: SQL for the property's value, a text.
      - name: operand
        type: string
        description: SQL for the operand, as read_operands gives it.
      - name: operator
        type: string
        description: SQL for the operator.
      - name: number
        type: string
        description: SQL for the property's value as a number. Null if it is not a number.
  - name: signature_of
    docs: {show: false}
    description: >
      SQL for a group's signature: its lookup properties as a JSON list of {property, type}. It is '' if the group is evaluated for every
      message.
    arguments:
      - name: parts
        type: string
        description: SQL for its lookup keys (filed_by).
  - name: signatures
    docs: {show: false}
    description: >
      The 32 most frequent signatures, by which messages look up candidates, as a list of {text, parts: [{property, type}]}. Groups with
      other signatures are evaluated for every message.
  - name: state_name
    docs: {show: false}
    description: "A state of an instance in words, as SQL."
    arguments:
      - name: state
        type: string
        description: SQL for the state.
  - name: status_after
    docs: {show: false}
    description: >
      SQL for a subscription's status (state) after a change of settings or a valid action (event). New settings change the status only if
      their own status field changes.
  - name: new_reference
    docs: {show: false}
    description: SQL for a message's new reference to an instance (row reference), with its status code and queue.
    arguments:
      - name: event
        type: string
        description: SQL for the message's event (row event).
      - name: target
        type: string
        description: 'SQL for the instance: its key (instance), its state (held_in; null if the message makes it) and its founder.'
      - name: founds
        type: string
        description: 'SQL condition: the message makes the instance.'
  - name: life_with_followers
    docs: {show: false}
    description: SQL for a convoy's state (row life) after messages that only follow their predecessor.
    arguments:
      - name: state
        type: string
        description: SQL for its life before them (row life).
      - name: leader
        type: string
        description: SQL for the message before them (row event). Its reference is the last of the state.
      - name: followers
        type: string
        description: SQL for the array of messages. It may be empty.
  - name: log_routing
    docs: {show: false}
    description: Logs what this run has routed, and the results of outcomes and actions.
  - name: warn_of_repeated_ids
    docs: {show: false}
    description: >
      Warns of a new message whose id another message has, if messages are identified by their ids (resequencer__message_identity).
  - name: within_wave
    docs: {show: false}
    description: 'SQL condition: an event belongs to the batch. It reads int_resequencer__box_batch as wave.'
    arguments:
      - name: at
        type: string
        description: SQL for its place in the order of events (row place).
  - name: _asked_comparable_types
    docs: {show: false}
    description: Queries the subscription versions for the result of comparable_types.
  - name: _asked_filters
    docs: {show: false}
    description: Queries the subscription versions for the result of filters_in_use.
  - name: _asked_messagebox_run
    docs: {show: false}
    description: Queries the lake for the result of messagebox_run.
  - name: _asked_signatures
    docs: {show: false}
    description: Queries the subscription versions for the result of signatures.
  - name: _box_types
    docs: {show: false}
    description: The result of box_types, with its types resolved.
  - name: _filed_by_interval
    docs: {show: false}
    description: >
      SQL for the lookup keys (as in filed_by) of a group that bounds a number on both sides: the buckets that the interval overlaps.
    arguments:
      - name: predicates
        type: string
        description: SQL for the group's predicates, an array (row predicate).
  - name: writing_tasks
    docs: {show: false}
    description: The maximum number of tasks that write a MessageBox batch.
  - name: with_carried_life
    docs: {show: false}
    description: "A query that adds its state from the previous batch to each component."
    arguments:
      - name: components
        type: string
        description: "Name of the relation with one row per component."
      - name: carried
        type: string
        description: "Name of the relation with the previous batch's open rows."
  - name: life_with_deliveries
    docs: {show: false}
    description: "SQL for a convoy's state after `delivered` outcomes of different messages."
    arguments:
      - name: state
        type: string
        description: "SQL for its life before them (row life)."
      - name: deliveries
        type: string
        description: "SQL for the array of outcomes."
  - name: life_with_progress
    docs: {show: false}
    description: "SQL for a convoy's state after actions that only report progress."
    arguments:
      - name: state
        type: string
        description: "SQL for its life before them (row life)."
      - name: actions
        type: string
        description: "SQL for the array of actions, in order."
  - name: state_of_progress
    docs: {show: false}
    description: "SQL for an instance's state after ready, begin, dehydrate or break."
    arguments:
      - name: action
        type: string
        description: "SQL for the name of the action."
  - name: replays_outcomes
    docs: {show: false}
    description: "Whether this run may meet outcomes that earlier runs have judged by the same subscriptions."
  - name: instance_step
    docs: {show: false}
    description: "A model of the instance fold, or a query with no rows if this run has no instance events."
    arguments:
      - name: name
        type: string
        description: "The model's name."
  - name: has_instance_events
    docs: {show: false}
    description: "Whether this run needs the instance fold."
  - name: properties_to_match
    docs: {show: false}
    description: "SQL for a map of the promoted properties that subscriptions match or correlate by. A value can be null."
  - name: life_in_rows
    docs: {show: false}
    description: "Splits the state of a component into rows that fit into memory."
    arguments:
      - name: life
        type: string
        description: "SQL for the state (row life)."
