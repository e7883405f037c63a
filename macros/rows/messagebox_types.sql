{% macro messagebox_row_types(input_fields) -%}
    {#-
        The row types of the MessageBox. In row_fields their names begin with box_. A type in braces is a row defined above it.
        Names that end in _us are microseconds since 1970.
          place       An event's position in the event order (event_position). `us` is its effective time, and own_us is its stated time.
                      is_late is 1 if own_us is at or before the previous run's clock, and `us` is then that clock. `run` is the run that
                      ingested a late event, and otherwise 0. `rank` is 0 for settings, 1 for outcomes, 2 for actions, 3 for messages and -1
                      for the end of a run. intake and place are where it was read. `turn` numbers the messages of one reroute or backfill.
          founder     The creator of an instance: a message that a subscription received, or a host that chose the uid (given).
          spell       A period in which an instance waits for the values of a convoy or an instance subscription. until_place is null while
                      it lasts. `correlation` holds the values as a JSON list, in the order of correlate.
          instance    An instance that has not ended. Its key, `instance`, is m<intake>/<place>/<subscription> from the message that created
                      it, or h<uid> if a host chose the uid. `state` is 1, 2, 4, 8, 32, 64 or 256 (instance_state_name), and `reason`
                      explains 4 and 32. reference_count includes references that are done. `version` is the subscription version that
                      created it.
          reference   A message that a subscription receives. `version` is the matching subscription version, and matched_group is its
                      lowest matching group, from 1. `instance` and `founder` identify the target instance (`instance` is '' for an ordered
                      subscription). status_code is the result of routing, at at_us: 1 (active), 2 (subscription stopped) or 8 (instance
                      suspended). `queue` is Q, QS (suspended) or done, and `reason` explains QS. settled_us is when it was done. is_new:
                      this batch created it. routed_with counts the subscriptions that matched the message.
          event       An event of a component. `what` is message, delivered, failed, start or unenlist (of its subscription), or an action
                      on an instance. `mode` is plain, line, listen or ordered (int_resequencer__box_match_pairs). is_stopped, is_once and
                      is_acknowledged describe the subscription at that position. is_resumable belongs to suspend. said_by is the action,
                      delivery (an outcome) or settings. input_intake and input_place identify the outcome or action, and are otherwise
                      null.
          step        A change of an instance's state. changed_by is an action, settings, routing or delivery.
          answer      The result of an outcome or action (intake, place). `problem` is why it was rejected, or null.
          life        The state of a component: its instances, references and spells, and its steps and answers in this batch.
          status      A subscription's status from a position on: started, stopped, unenlisted or removed. `wanted` is the status in the
                      settings. starts: messages that a stop suspended are freed. ends: its instances end (on_unenlist: terminate).
          input       An outcome or action as it arrived, with all fields as text.
          predicate   A condition on one property (predicates_setting). An operand's type is text, number, boolean or time.
          definition  A checked subscription with its defaults. `groups` are OR groups of AND predicates. is_unrouted means match: unrouted.
          batch       One commit. A run has several batches if it contains a reroute or backfill. last_clock_us is the clock of the newest
                      run, which may have had nothing to route. previous_clock_us is the clock of the run before the batch. The bounds of
                      the run's arrivals and inputs exclude _from and include _to. from_place and until_place bound the batch's events.
                      is_whole marks the last batch of a run. After any other batch, the next one reads from open_arrivals_from and
                      open_inputs_from.
          messagebox  The columns of resequencer__messagebox, with the partition columns last.
    -#}
    {%- do return(resolve_row_types({
        'place': {
            'us': 'bigint', 'is_late': 'int', 'run': 'bigint', 'rank': 'int', 'own_us': 'bigint', 'intake': 'bigint', 'place': 'bigint',
            'turn': 'bigint'
        },

        'founder': {'intake': 'bigint', 'place': 'bigint', 'message_id': 'string', 'subscription': 'string', 'given': 'string'},

        'spell': {
            'instance': 'string', 'subscription': 'string', 'correlation': 'string', 'from_place': '{place}', 'until_place': '{place}'
        },

        'instance': {
            'instance': 'string', 'founder': '{founder}', 'subscription': 'string', 'state': 'int', 'reason': 'string',
            'created_us': 'bigint',
            'changed_us': 'bigint', 'process_id': 'string', 'error_code': 'string', 'error_description': 'string',
            'reference_count': 'bigint',
            'version': 'bigint',
        },

        'reference': {
            'intake': 'bigint', 'place': 'bigint', 'message_id': 'string', 'arrived_us': 'bigint', 'subscription': 'string',
            'version': 'bigint',
            'matched_group': 'int', 'instance': 'string', 'founder': '{founder}', 'status_code': 'int', 'at_us': 'bigint',
            'queue': 'string',
            'reason': 'string', 'is_resumable': 'boolean', 'enqueued_us': 'bigint', 'suspended_us': 'bigint', 'settled_us': 'bigint',
            'error_code': 'string', 'error_description': 'string', 'is_acknowledged': 'boolean', 'is_new': 'boolean',
            'routed_with': 'bigint',
            'entered_as': 'bigint',
        },

        'event': {
            'at': '{place}', 'what': 'string', 'subscription': 'string', 'correlation': 'string', 'instance': 'string',
            'founder': '{founder}',
            'intake': 'bigint', 'place': 'bigint', 'message_id': 'string', 'arrived_us': 'bigint', 'version': 'bigint',
            'matched_group': 'int',
            'mode': 'string', 'is_stopped': 'boolean', 'is_acknowledged': 'boolean', 'is_once': 'boolean', 'is_resumable': 'boolean',
            'process_id': 'string', 'error_code': 'string', 'error_description': 'string', 'said_by': 'string', 'input_intake': 'bigint',
            'input_place': 'bigint', 'routed_with': 'bigint',
        },

        'step': {
            'instance': 'string', 'founder': '{founder}', 'subscription': 'string', 'state': 'int', 'at_us': 'bigint',
            'changed_by': 'string'
        },

        'answer': {'intake': 'bigint', 'place': 'bigint', 'problem': 'string'},

        'life': {
            'instances': 'array<{instance}>', 'refs': 'array<{reference}>', 'spells': 'array<{spell}>', 'steps': 'array<{step}>',
            'answers': 'array<{answer}>'
        },

        'status': {
            'status': 'string', 'wanted': 'string', 'version': 'bigint', 'from_place': '{place}', 'changed_by': 'string',
            'starts': 'boolean', 'ends': 'boolean'
        },

        'input': input_fields,

        'predicate': {
            'property': 'string', 'operator': 'string', 'ignore_case': 'boolean', 'operands': 'array<struct<type: string, value: string>>'
        },

        'definition': {
            'service': 'string', '`class`': 'string', 'host': 'string', 'kind': 'string', 'status': 'string', 'is_unrouted': 'boolean',
            'groups': 'array<array<{predicate}>>', 'filter': 'string', 'correlate': 'array<string>', '`once`': 'boolean',
            'delivery': 'string',
            'priority': 'int', 'on_unenlist': 'string', 'is_ordered': 'boolean',
        },

        'batch': {
            'number': 'bigint', 'run': 'bigint', 'clock_us': 'bigint', 'last_clock_us': 'bigint', 'previous_clock_us': 'bigint',
            'arrivals_from': 'bigint',
            'arrivals_to': 'bigint', 'inputs_from': 'bigint', 'inputs_to': 'bigint', 'from_place': '{place}', 'until_place': '{place}',
            'is_whole': 'boolean', 'open_arrivals_from': 'bigint', 'open_inputs_from': 'bigint',
            'invocation': 'string', 'message_identity': 'string', 'newest_count': 'bigint',
        },

        'messagebox': {
            'intake': 'bigint', 'place': 'bigint', 'message_id': 'string', 'subscription': 'string', 'version': 'bigint',
            'matched_group': 'int',
            'founder_intake': 'bigint', 'founder_place': 'bigint', 'founder_message_id': 'string', 'founder_subscription': 'string',
            'given_instance': 'string',
            'status_code': 'int', 'at_us': 'bigint', 'arrived_us': 'bigint', 'reason': 'string', 'queue': 'string', 'enqueued_us': 'bigint',
            'entered_as': 'bigint', 'settled_us': 'bigint',
            'is_acknowledged': 'boolean', 'state': 'int', 'changed_by': 'string', 'attempts': 'int', 'component': 'string',
            'moment': '{place}',
            'reference': '{reference}', 'instance': '{instance}', 'spells': 'array<{spell}>', 'status': '{status}', 'input': '{input}',
            'kind': 'string',
            'detail': 'string', 'raw_record': 'string', 'batch': '{batch}', 'batch_id': 'bigint', 'disposition': 'string',
            'batch_group': 'bigint',
        },
    })) -%}
{%- endmacro %}
