{% macro rulesets_setting(value, setting='resequencer__rulesets') -%}
    {#- The checked rulesets with their defaults. Without a list, one ruleset takes all messages. `setting` names the list in errors. -#}
    {%- if value is not none and (value is string or value is mapping or value is not iterable or value | length == 0) -%}
        {%- do setting_error(
            setting,
            'is not a list of rulesets',
            'use a list such as [{name: orders, bake_time: 60s}], or remove it to use one ruleset for all messages'
        ) -%}
    {%- endif -%}
    {%- set rulesets, table = [], settings_table() -%}
    {%- set names = [] -%}
    {%- for entry in value or [] -%}
        {%- set ruleset = ruleset_setting(setting ~ '[' ~ loop.index0 ~ ']', entry, table) -%}
        {%- if ruleset.name in names -%}
            {%- do setting_error(
                setting ~ '[' ~ loop.index0 ~ '].name', 'is ' ~ ruleset.name | tojson ~ ', which another ruleset has', 'use a unique name'
            ) -%}
        {%- endif -%}
        {%- do names.append(ruleset.name) -%}
        {%- do rulesets.append(ruleset) -%}
    {%- endfor -%}
    {%- if value is none -%}
        {%- do rulesets.append(ruleset_setting(setting, {'name': 'default'}, table)) -%}
    {%- endif -%}

    {#- The rulesets of an order group share one threshold, so they must move it in the same way. -#}
    {%- set groups = {} -%}
    {%- for ruleset in rulesets if ruleset.outlink is none -%}
        {%- set first = groups.get(ruleset.order_group) -%}
        {%- set differing = [] -%}
        {%- if first is none -%}
            {%- do groups.update({ruleset.order_group: ruleset}) -%}
        {%- else -%}
            {%- for field in ['key_type', 'start', 'step'] if ruleset[field] != first[field] -%}
                {%- do differing.append(field) -%}
            {%- endfor -%}
            {%- for field, name in [
                ('bake_us', 'bake_time'), ('auto', 'bake_time'), ('alarm_us', 'bake_time'), ('on_gap', 'on_gap'),
                ('max_stand_ins', 'max_stand_ins'),
                ('session_us', 'session_timeout'), ('is_tumbling', 'session_window'), ('heartbeat_us', 'heartbeat'),
                ('holds_whole', 'hold'), ('partial_us', 'partial_after'), ('reopens', 'reopen'), ('releases_repeats', 'duplicates'),
                ('replaces', 'duplicates'), ('is_descending', 'order'), ('wrap_at', 'wrap_at'), ('wrap_to', 'wrap_to'),
                ('differs_in_order', 'order'), ('start_after_us', 'start_after'), ('second_below', 'wrap_at'), ('is_composite', 'key'),
                ('session_size', 'session_size'),
                ('on_overflow', 'on_overflow'), ('is_acknowledged', 'delivery'), ('on_failure', 'on_failure'),
                ('max_attempts', 'max_attempts'), ('retry_us', 'retry_after'), ('expire_us', 'expire_after'),
                ('max_gap', 'max_gap'), ('restarts', 'restart'), ('backward', 'restart'), ('forward', 'restart'), ('silence_us', 'restart'),
                ('within_us', 'restart'), ('begins_by_repeat', 'restart'), ('reopen_after_us', 'reopen_after'), ('unique_us', 'unique_ids'),
                ('declared_by', 'restart'), ('linked_by', ruleset.mode.linked_by or first.mode.linked_by),
            ] if ruleset.mode[field] != first.mode[field] -%}
                {%- do differing.append(name) -%}
            {%- endfor -%}
            {%- if differing -%}
                {%- do setting_error(
                    setting ~ ' ' ~ ruleset.name ~ '.' ~ differing[0],
                    'differs from that of ' ~ first.name ~ ', which is in the same order_group ' ~ ruleset.order_group,
                    'use the same value in every ruleset of the order_group'
                ) -%}
            {%- endif -%}
        {%- endif -%}
    {%- endfor -%}

    {#- A claim ruleset needs other rulesets to claim from. Any claim ruleset of the group can claim a message, so they must agree. -#}
    {%- set times = {} -%}
    {%- for ruleset in rulesets if ruleset.claim.is_claim -%}
        {%- set name = setting ~ ' ' ~ ruleset.name -%}
        {%- set claimed = rulesets | selectattr('order_group', 'equalto', ruleset.order_group) | rejectattr('claim.is_claim')
            | selectattr('outlink', 'none') | list -%}
        {%- if not claimed -%}
            {%- do setting_error(
                name ~ '.order_group',
                'has only claim rulesets, so no message could be claimed',
                'use the order_group of the rulesets whose messages are claimed. By default that is their name'
            ) -%}
        {%- endif -%}
        {%- if ruleset.mode.reopens -%}
            {%- do setting_error(
                name ~ '.reopen',
                'is set in an order_group with claims, but a claim does not name an epoch',
                'remove it from every ruleset of the order_group ' ~ ruleset.order_group
            ) -%}
        {%- endif -%}
        {%- if times.setdefault(ruleset.order_group, ruleset).claim.time_to_live_us != ruleset.claim.time_to_live_us -%}
            {%- do setting_error(
                name ~ '.time_to_live',
                'differs from that of ' ~ times[ruleset.order_group].name ~ ', which is in the same order_group ' ~ ruleset.order_group,
                'use the same value in every claim ruleset of the order_group'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do check_outlets(setting, rulesets) -%}
    {%- do return(rulesets) -%}
{%- endmacro %}

{% macro ruleset_setting(setting, entry, table) -%}
    {#- One ruleset, checked, with its defaults. `setting` names it in errors until its own name is known. -#}
    {%- if entry is not mapping -%}
        {%- do setting_error(setting, 'is not a mapping', 'use a ruleset such as {name: orders, bake_time: 60s}') -%}
    {%- endif -%}
    {%- set name = name_setting(setting ~ '.name', entry.get('name')) -%}
    {%- if name == 'nohit' -%}
        {%- do setting_error(setting ~ '.name', 'is nohit, which is reserved for messages that match no ruleset', 'use another name') -%}
    {%- endif -%}
    {%- set setting = setting.split('[')[0] ~ ' ' ~ name -%}
    {%- set fields = table.ruleset -%}
    {%- for field in entry if field not in fields -%}
        {%- do unknown_name_error(setting, field, fields | list) -%}
    {%- endfor -%}

    {%- set key_type = entry.get('key_type', 'sequence') -%}
    {%- if key_type is not string or key_type not in key_types() -%}
        {%- do setting_error(
            setting ~ '.key_type',
            'is ' ~ key_type | tojson,
            'use sequence (consecutive numbers), arrival (first in, first out), or a sorted type: '
            ~ key_types() | reject('in', ['sequence', 'arrival']) | join(', ')
        ) -%}
    {%- endif -%}
    {%- set key = key_setting(setting ~ '.key', entry.get('key', '##arrived_at##' if key_type == 'arrival' else '##sequence_number##')) -%}
    {%- set mode = mode_setting(setting, entry, key_type, key | length > 1, table) -%}
    {%- set start = entry.get('start', 1) -%}
    {%- if start != 'auto' -%}
        {%- set start = integer_setting(setting ~ '.start (auto is the other choice)', start) -%}
    {%- elif mode.bake_us is none and mode.start_after_us is none -%}
        {%- do setting_error(
            setting ~ '.start',
            'is auto without a bake_time' ~ (' that skips gaps' if mode.alarm_us is not none),
            'use a number, or set start_after, or set a bake_time with on_gap: skip.'
            ' The sequence then starts at the lowest number received by that time'
        ) -%}
    {%- endif -%}
    {%- if mode.start_after_us is not none and start != 'auto' -%}
        {%- do setting_error(setting ~ '.start_after', 'is set for start ' ~ start, 'remove it, or set start: auto') -%}
    {%- endif -%}
    {%- set lowest = mode.wrap_to or 0 -%}
    {%- if mode.wrap_at is not none and start != 'auto' and not lowest <= start < mode.wrap_at -%}
        {%- do setting_error(
            setting ~ '.start',
            'is ' ~ start ~ ', which is outside the range of a counter that wraps at ' ~ mode.wrap_at ~ (' to ' ~ lowest if lowest),
            'use a number from ' ~ lowest ~ ' to ' ~ (mode.wrap_at - 1)
        ) -%}
    {%- endif -%}
    {%- if start == 'auto' and entry.get('step', 1) != 1 -%}
        {%- do setting_error(
            setting ~ '.step', 'is set with start: auto, but steps need a known start', 'use 1, or set start to a number'
        ) -%}
    {%- endif -%}
    {%- if key_type == 'sequence' and mode.is_descending and 'start' not in entry and mode.mode == 'sequence' -%}
        {%- do setting_error(setting ~ '.start', 'is not set with order: descending', 'set it to the number to count down from') -%}
    {%- endif -%}
    {%- set claim = claim_setting(setting, entry, mode, fields) -%}
    {%- set order_group = name_setting(setting ~ '.order_group', entry.get('order_group', name)) -%}

    {%- set ruleset = {
        'name': name,
        'order_group': order_group,
        'match': match_setting(setting ~ '.match', entry.get('match'), table.match),
        'key': key,
        'group_by': template_setting(setting ~ '.group_by', entry.get('group_by', '##sequence_id##'), true),
        'key_type': key_type,
        'mode': mode,
        'claim': claim,
        'start': start,
        'step': integer_setting(setting ~ '.step', entry.get('step', 1), fields.step),
        'advice': advice_setting(setting, entry, fields),
        'stand_in': stand_in_setting(setting ~ '.stand_in', entry, table.stand_in),
    } -%}
    {%- do ruleset.update(routing_setting(setting, entry, key_type, key | length, table)) -%}
    {%- do return(ruleset) -%}
{%- endmacro %}

{% macro ruleset_entries(subscriptions=none) -%}
    {#-
        The unchecked rulesets with their defaults: those of the vars, or the ordered subscriptions. None means one ruleset for all
        messages.
    -#}
    {%- set rulesets, subscriptions = var('resequencer__rulesets', none), subscriptions or subscription_definitions() -%}
    {%- if rulesets is not none and subscriptions is not none -%}
        {%- do setting_error(
            'resequencer__rulesets',
            'is set together with resequencer__subscriptions',
            'move its fields to the ordered field of a subscription, or remove resequencer__subscriptions'
        ) -%}
    {%- endif -%}
    {%- set entries = [] -%}
    {%- for subscription in subscriptions or [] if subscription.is_ordered -%}
        {%- do entries.append(dict(subscription.ordered, name=subscription.name)) -%}
    {%- endfor -%}
    {%- set entries = rulesets if subscriptions is none else entries or none -%}
    {%- set defaults = _ruleset_defaults() -%}
    {%- if defaults and subscriptions is not none -%}
        {%- do setting_error(
            'resequencer__ruleset_defaults',
            'is set together with resequencer__subscriptions, where each subscription has its own ordered field',
            'remove it'
        ) -%}
    {%- endif -%}
    {%- if not defaults and var('resequencer__failover', none) is none or entries is string or entries is mapping
        or (entries is not none and entries is not iterable) -%}
        {%- do return(entries) -%}
    {%- endif -%}
    {%- set complete, of_this_run = [], [] -%}
    {%- for entry in (entries if entries is not none else [{'name': 'default'}]) -%}
        {%- do complete.append(_with_ruleset_defaults(entry, defaults)) -%}
    {%- endfor -%}
    {%- set groups = _failover_setting(complete) -%}
    {%- for entry in complete -%}{%- do of_this_run.append(_with_failover(entry, groups)) -%}{%- endfor -%}
    {%- do return(of_this_run) -%}
{%- endmacro %}

{% macro _ruleset_defaults() -%}
    {#-
        The default fields of every ruleset (resequencer__ruleset_defaults), like those of a SortNode. Checks that need only one field run
        here, so that the error names this setting.
    -#}
    {%- set setting = 'resequencer__ruleset_defaults' -%}
    {%- set defaults = var(setting, none) -%}
    {%- if defaults is none -%}
        {%- do return({}) -%}
    {%- endif -%}
    {%- if defaults is not mapping -%}
        {%- do setting_error(setting, 'is not a mapping', 'use the fields of a ruleset, such as {bake_time: 60s, session_size: 1000}') -%}
    {%- endif -%}
    {%- set table = settings_table() -%}
    {%- set own = table.settings[setting].without -%}
    {%- for field, value in defaults.items() -%}
        {%- if field in own -%}
            {%- do setting_error(
                setting ~ '.' ~ field, 'is set, but ' ~ own[field], 'remove it here, and set it in the rulesets that need it'
            ) -%}
        {%- elif field not in table.ruleset -%}
            {%- do unknown_name_error(setting, field, table.ruleset | reject('in', own) | list) -%}
        {%- elif value is none or value == 'auto' -%}
        {%- elif field in [
            'bake_time', 'session_timeout', 'heartbeat', 'expire_after', 'retry_after', 'time_to_live', 'bake_time_min', 'bake_time_max',
            'bake_time_initial'
        ] -%}
            {%- do duration_us(setting ~ '.' ~ field, value) -%}
        {%- elif field in ['session_size', 'max_attempts', 'max_stand_ins', 'step', 'start', 'wrap_at'] -%}
            {%- do integer_setting(setting ~ '.' ~ field, value) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(defaults) -%}
{%- endmacro %}

{% macro _with_ruleset_defaults(entry, defaults) -%}
    {#-
        Adds the defaults to a ruleset. A ruleset with an outlink gets only the defaults that concern outlets. An empty field of the ruleset
        cancels its default.
    -#}
    {%- if entry is not mapping -%}
        {%- do return(entry) -%}
    {%- endif -%}
    {%- set of_outlets = ['acknowledge', 'summary', 'mask', 'outlets', 'capacity', 'partition'] -%}
    {%- set complete = {} -%}
    {%- for field,
        value in defaults.items() if value is not none and field not in entry and (entry.get('outlink') is none or field in of_outlets) -%}
        {%- do complete.update({field: value}) -%}
    {%- endfor -%}
    {%- for field, value in entry.items() if value is not none or field not in defaults -%}
        {%- do complete.update({field: value}) -%}
    {%- endfor -%}
    {%- do return(complete) -%}
{%- endmacro %}

{% macro _failover_setting(entries) -%}
    {#- The order groups that release all held messages in this run (resequencer__failover), checked against the rulesets. -#}
    {%- set setting = 'resequencer__failover' -%}
    {%- set value = var(setting, none) -%}
    {%- if value is none -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- set groups = [value] if value is string else value -%}
    {%- if groups is mapping or groups is not iterable or not groups -%}
        {%- do setting_error(
            setting,
            'is ' ~ value | tojson,
            'use an order_group or a list of them, such as [work]. A ruleset without an order_group is its own group'
        ) -%}
    {%- endif -%}
    {%- set known = [] -%}
    {%- for entry in entries -%}
        {%- if entry is mapping and entry.get('outlink') is none -%}
            {%- do known.append(entry.get('order_group') or entry.get('name')) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- for group in groups -%}{%- do choice_setting(setting, group, known | unique | list) -%}{%- endfor -%}
    {%- do return(groups) -%}
{%- endmacro %}

{% macro _with_failover(entry, groups) -%}
    {#-
        Returns a ruleset entry. If its order group fails over in this run, its buffer size is 0, so all held messages are released in key
        order.
    -#}
    {%- if entry is not mapping or entry.get('outlink') is not none or (entry.get('order_group') or entry.get('name')) not in groups -%}
        {%- do return(entry) -%}
    {%- endif -%}
    {%- set keeps = {'on_gap': 'stand_in', 'duplicates': 'replace', 'reopen': 'true', 'hold': 'whole_sequence'} -%}
    {%- for field, value in entry.items() if value is not none and (
        keeps.get(field) == value | string | lower or field in ['restart', 'max_gap', 'span_to', 'previous']
    ) -%}
        {%- do setting_error(
            'resequencer__failover',
            'names ' ~ entry.get('name') ~ ', which has ' ~ field ~ ' and therefore cannot release messages early',
            'name another order_group, or give up the missing numbers with the skip action'
        ) -%}
    {%- endfor -%}
    {%- do return(dict(entry, session_size=0, on_overflow='release')) -%}
{%- endmacro %}
