{% macro advice_setting(setting, entry, fields) -%}
    {#-
        Checks the fields of `advice_field_names` and adds their defaults. A bake time is advised by a target or by costs. late_cost and
        wait_cost are none unless costs are used.
    -#}
    {%- set costs = ['late_cost', 'wait_cost'] | select('in', entry) | list -%}
    {%- for field in ['target_late_rate', 'target_confidence'] if costs and field in entry -%}
        {%- do setting_error(
            setting ~ '.' ~ field,
            'is set together with ' ~ costs[0] ~ ', but a bake time is advised either by a target or by costs',
            'remove it to get the cheapest bake time, or remove the costs'
        ) -%}
    {%- endfor -%}
    {%- if costs | length == 1 -%}
        {%- set missing = ['late_cost', 'wait_cost'] | reject('in', entry) | first -%}
        {%- do setting_error(
            setting ~ '.' ~ missing,
            'is not set with ' ~ costs[0],
            'set it to a number above 0: the cost of '
            ~ ('one late message' if missing == 'late_cost' else 'one second of waiting per message')
            ~ ', in the same currency'
        ) -%}
    {%- endif -%}
    {%- do return({
        'target_late_rate': number_setting(
            setting ~ '.target_late_rate', entry.get('target_late_rate', 0.01), fields.target_late_rate.below
        ),
        'target_confidence': number_setting(
            setting ~ '.target_confidence', entry.get('target_confidence', 0.95), fields.target_confidence.below
        ),
        'late_cost': number_setting(setting ~ '.late_cost', entry.late_cost) if costs else none,
        'wait_cost': number_setting(setting ~ '.wait_cost', entry.wait_cost) if costs else none,
    }) -%}
{%- endmacro %}

{% macro advice_field_names() -%}
    {#- The ruleset fields that control the advice on its bake time. They change no verdict. -#}
    {%- do return(settings_table().ruleset.items() | selectattr('1.is_advice', 'defined') | map('first') | list) -%}
{%- endmacro %}

{% macro policies_setting(value, rulesets) -%}
    {#-
        The what-if policies: a list of {name, rulesets}. Each ruleset is the entry in `rulesets` (as in the vars) with the policy's
        changes, checked by `rulesets_setting`. A policy cannot change fields that affect routing or the reading of keys, because those
        results are stored and not recomputed.
    -#}
    {%- set setting = 'resequencer__policies' -%}
    {%- if value is not none and (value is string or value is mapping or value is not iterable) -%}
        {%- do setting_error(
            setting, 'is not a list of policies', 'use a list such as [{name: patient, bake_time: 10m}], or remove it'
        ) -%}
    {%- endif -%}
    {%- set fields = [
        'name', 'rulesets', 'bake_time', 'on_gap', 'key_type', 'start', 'heartbeat', 'session_size', 'on_overflow', 'duplicates'
    ] -%}
    {%- set rulesets = rulesets or [{'name': 'default'}] -%}
    {%- set names = rulesets | rejectattr('outlink') | map(attribute='name') | list -%}
    {%- set policies, table = [], settings_table() -%}
    {%- for entry in value or [] -%}
        {%- set place = setting ~ '[' ~ loop.index0 ~ ']' -%}
        {%- if entry is not mapping -%}
            {%- do setting_error(place, 'is not a mapping', 'use a policy such as {name: patient, bake_time: 10m}') -%}
        {%- endif -%}
        {%- set name = name_setting(place ~ '.name', entry.get('name')) -%}
        {%- if name == 'as_set' -%}
            {%- do setting_error(place ~ '.name', 'is as_set, which is reserved for the current rulesets', 'use another name') -%}
        {%- endif -%}
        {%- if name in policies | map(attribute='name') -%}
            {%- do setting_error(place ~ '.name', 'is ' ~ name | tojson ~ ', which another policy has', 'use a unique name') -%}
        {%- endif -%}
        {%- set place = setting ~ ' ' ~ name -%}
        {%- set untried = {
            'session_timeout': 'it releases messages by session, not by their own times', 'hold': 'it releases a sequence as a whole',
            'step': 'the stored numbers depend on it',
            'key': 'the stored keys depend on it',
            'group_by': 'the stored sequences depend on it',
            'order': 'the stored numbers depend on it',
            'wrap_at': 'the stored numbers depend on it',
            'wrap_to': 'the stored numbers depend on it',
            'key_substitution': 'the stored keys depend on it', 'max_ahead': 'the stored arrival times depend on it',
            'start_after': 'it starts a sequence regardless of the bake time',
            'span_to': 'the stored links depend on it', 'previous': 'the stored links depend on it',
        } -%}
        {%- for field in untried if field in entry -%}
            {%- do setting_error(
                place ~ '.' ~ field, 'cannot be tried: ' ~ untried[field], 'remove it. A policy can change ' ~ fields[2:] | join(', ')
            ) -%}
        {%- endfor -%}
        {%- for field in entry if field not in fields -%}
            {%- do unknown_name_error(place, field, fields) -%}
        {%- endfor -%}
        {%- set chosen = entry.get('rulesets', names) -%}
        {%- if chosen is string or chosen is mapping or chosen is not iterable or chosen | length == 0 -%}
            {%- do setting_error(
                place ~ '.rulesets', 'is not a list of names', 'use a list of ruleset names, such as [' ~ names | first ~ ']'
            ) -%}
        {%- endif -%}
        {%- if entry.get('on_gap') is not none -%}
            {%- do choice_setting(place ~ '.on_gap', entry.on_gap, ['wait', 'skip', 'suspend']) -%}
        {%- endif -%}
        {%- if entry.get('bake_time') == 'auto' -%}
            {%- do setting_error(place ~ '.bake_time', 'is auto, which depends on when runs happen', 'use a duration such as 30s') -%}
        {%- endif -%}
        {%- if entry.get('on_overflow') is not none -%}
            {%- do choice_setting(place ~ '.on_overflow', entry.on_overflow, ['release', 'bypass']) -%}
        {%- endif -%}
        {%- for one in chosen -%}
            {%- do choice_setting(place ~ '.rulesets', one, names) -%}
        {%- endfor -%}

        {%- set beside = {
            'bake_time': ['bake_time_min', 'bake_time_max', 'bake_time_initial'], 'on_gap': ['max_stand_ins'], 'start': ['start_after']
        } -%}
        {%- if entry.get('key_type', 'sequence') != 'sequence' -%}
            {%- do beside.update({
                'key_type': [
                    'start', 'start_after', 'step', 'on_gap', 'max_stand_ins', 'restart', 'max_gap', 'reopen_after', 'span_to', 'previous'
                ]
            }) -%}
        {%- endif -%}
        {%- if entry.get('key_type') == 'sequence' -%}{%- do beside.update({'key_type': ['duplicates']}) -%}{%- endif -%}
        {%- if 'session_size' in entry and entry.session_size is none -%}
            {%- do beside.update({'session_size': ['on_overflow']}) -%}
        {%- endif -%}
        {%- set changed = [] -%}
        {%- for ruleset in rulesets -%}
            {%- set merged = dict(ruleset) -%}
            {%- for field in entry if field not in ['name', 'rulesets'] and ruleset.name in chosen -%}
                {#- An empty value removes the field from the ruleset. -#}
                {%- do merged.pop(field, none) -%}
                {#- Fields that depend on the removed one are removed too. -#}
                {%- for other in beside.get(field, []) if other not in entry -%}{%- do merged.pop(other, none) -%}{%- endfor -%}
                {%- if entry[field] is not none -%}{%- do merged.update({field: entry[field]}) -%}{%- endif -%}
            {%- endfor -%}
            {%- do changed.append(merged) -%}
        {%- endfor -%}
        {%- set checked = rulesets_setting(changed, place ~ ': resequencer__rulesets') -%}
        {%- for ruleset in checked -%}
            {%- set before = ruleset_setting(setting, rulesets[loop.index0], table) -%}
            {%- set numbers = ['sequence', 'long'] -%}
            {%- if ruleset.key_type != before.key_type and not (ruleset.key_type in numbers and before.key_type in numbers) -%}
                {%- do setting_error(
                    place ~ '.key_type',
                    'is ' ~ ruleset.key_type ~ ' although the keys of ' ~ ruleset.name ~ ' were read as ' ~ before.key_type,
                    'remove it. Only keys that were read as whole numbers of 64 bits can be tried with another type: '
                    ~ numbers | join(', ')
                ) -%}
            {%- endif -%}
            {%- if ruleset.key_type != before.key_type and before.step != 1 -%}
                {%- do setting_error(
                    place ~ '.key_type',
                    'is ' ~ ruleset.key_type ~ ' although the numbers of ' ~ ruleset.name ~ ' have a step of ' ~ before.step,
                    'remove it, because the numbers of messages that failed as off the step are not stored'
                ) -%}
            {%- endif -%}
            {%- if ruleset.key_type == 'sequence' and ruleset.start != before.start
                and (before.step != 1 or before.mode.wrap_at is not none) -%}
                {%- do setting_error(
                    place ~ '.start',
                    'is ' ~ ruleset.start ~ ' although the numbers of ' ~ ruleset.name ~ ' were counted from ' ~ before.start,
                    'remove it, because with step or wrap_at the stored numbers depend on it'
                ) -%}
            {%- endif -%}
        {%- endfor -%}
        {%- do policies.append({'name': name, 'rulesets': checked}) -%}
    {%- endfor -%}
    {%- do return(policies) -%}
{%- endmacro %}

{% macro slice_setting(setting, value) -%}
    {#- The length of a slice of history in microseconds. None means auto: the length is derived from the history. -#}
    {%- if value == 'auto' -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set slice_us = duration_us(setting, value) -%}
    {%- if slice_us < 1000000 -%}
        {%- do setting_error(setting, 'is ' ~ value, 'use auto, or a duration of at least 1s, such as 6h or 1d') -%}
    {%- endif -%}
    {%- do return(slice_us) -%}
{%- endmacro %}

{% macro throughput_setting(setting, value, has_deliveries=false) -%}
    {#-
        How consumers process released messages, or none if that is unknown: {attempts, service_us, service_variation, failure_rate,
        max_attempts, wait_us, every_us, consumers, most_consumers, pressure_levels}. Values that are measured from attempts can be set only
        together with service_time, and apply until there are enough attempts. has_deliveries: without `attempts`, the project's own
        delivery outcomes are measured.
    -#}
    {%- if value is none and not has_deliveries -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set value = {} if value is none else value -%}
    {%- set fields = [
        'attempts', 'service_time', 'service_variation', 'failure_rate', 'max_attempts', 'wait', 'every', 'consumers', 'most_consumers',
        'pressure_levels'
    ] -%}
    {%- if value is not mapping -%}
        {%- do setting_error(setting, 'is not a mapping', 'use a mapping such as {service_time: 100ms, wait: 1s}') -%}
    {%- endif -%}
    {%- for field in value if field not in fields -%}
        {%- do unknown_name_error(setting, field, fields) -%}
    {%- endfor -%}
    {%- set attempts = table_name(value.get('attempts')) -%}
    {%- if attempts is not none and (attempts is not string or not modules.re.fullmatch('[\\w`.-]+', attempts)) -%}
        {%- do setting_error(
            setting ~ '.attempts', 'is ' ~ attempts | tojson, 'use the name of a table or view of deliveries, such as raw.attempts'
        ) -%}
    {%- endif -%}
    {%- set is_observed = attempts is not none or has_deliveries -%}
    {%- set has_service_time = value.get('service_time') is not none -%}
    {%- for field in ['service_variation', 'failure_rate'] if is_observed and not has_service_time and field in value -%}
        {%- set remedy = 'remove it, or also set service_time to use both until enough attempts have been measured' -%}
        {%- do setting_error(
            setting ~ '.' ~ field,
            'is set together with ' ~ ('attempts' if attempts is not none else 'resequencer__deliveries') ~ ', from which it is measured',
            remedy
        ) -%}
    {%- endfor -%}
    {%- if not is_observed and not has_service_time -%}
        {%- do setting_error(
            setting ~ '.service_time',
            'is not set, and neither is attempts or resequencer__deliveries',
            'set it to the average duration of one delivery attempt, such as 100ms'
        ) -%}
    {%- endif -%}

    {%- set consumers = value.get('consumers', [1, 2, 4, 8, 16]) -%}
    {%- set pressure_levels = value.get('pressure_levels', [0.5, 1, 1.5, 2]) -%}
    {%- for field,
        several in [('consumers', consumers), ('pressure_levels', pressure_levels)]
        if several is string or several is mapping or several is not iterable or not several -%}
        {%- do setting_error(setting ~ '.' ~ field, 'is not a list', 'use a list of numbers, such as [1, 2, 4]') -%}
    {%- endfor -%}
    {%- set checked = {
        'attempts': attempts,
        'service_us': duration_us(setting ~ '.service_time', value.service_time) if has_service_time else none,
        'service_variation': number_setting(setting ~ '.service_variation', value.get('service_variation', 1), or_zero=true),
        'failure_rate': number_setting(setting ~ '.failure_rate', value.get('failure_rate', 0), 1, or_zero=true),
        'max_attempts': integer_setting(setting ~ '.max_attempts', value.get('max_attempts', 1), {'least': 1, 'most': 1000}),
        'wait_us': duration_us(setting ~ '.wait', value.get('wait', '1s')),
        'every_us': slice_setting(setting ~ '.every', value.get('every', 'auto')),
        'most_consumers': integer_setting(setting ~ '.most_consumers', value.get('most_consumers', 64), {'least': 1, 'most': 10000}),
        'consumers': [],
        'pressure_levels': [],
    } -%}
    {%- if checked.service_us == 0 -%}
        {%- do setting_error(setting ~ '.service_time', 'is 0', 'use a duration such as 100ms') -%}
    {%- endif -%}
    {%- for count in consumers -%}
        {%- do checked.consumers.append(
            integer_setting(setting ~ '.consumers[' ~ loop.index0 ~ ']', count, {'least': 1, 'most': 10000})
        ) -%}
    {%- endfor -%}
    {%- for level in pressure_levels -%}
        {%- do checked.pressure_levels.append(number_setting(setting ~ '.pressure_levels[' ~ loop.index0 ~ ']', level)) -%}
    {%- endfor -%}
    {#- These values form the key of a baseline row, so they must be unique. -#}
    {%- for field in ['consumers', 'pressure_levels'] -%}
        {%- for number in checked[field] -%}
            {%- if number in checked[field][:loop.index0] -%}
                {%- set place = setting ~ '.' ~ field ~ '[' ~ loop.index0 ~ ']' -%}
                {%- do setting_error(place, 'is ' ~ number ~ ' again', 'remove the duplicate number') -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(checked) -%}
{%- endmacro %}
