{% macro check_ruleset_combinations(setting, entry, fields) -%}
    {#- Stops the run if a ruleset has fields that cannot be combined. `fields` is its result of checked_fields. -#}
    {%- set is_sequence = fields.key_type == 'sequence' and fields.session_timeout is none -%}
    {%- set is_composite = fields.key | length == 2 -%}
    {%- set skips_gaps = fields.bake_time is not none and fields.on_gap != 'suspend' -%}
    {%- set traits = traits_of(entry, fields, {
        'a sorted key_type': fields.key_type != 'sequence',
        'a key of two parts': is_composite,
        'key: a list of two for key_type sequence': is_sequence and is_composite,
        'step other than 1': fields.step != 1,
        'order: descending': 'descending' in fields.order,
        'order: descending for key_type sequence': is_sequence and 'descending' in fields.order,
        'bake_time above 0': fields.bake_time,
        'start_after or a bake_time that skips gaps': fields.start_after is not none or skips_gaps,
        'restart.repeat': fields.restart.repeat,
        'on_gap: stand_in and expire_after': fields.on_gap == 'stand_in' and fields.expire_after,
        'reopen and partial_after': fields.reopen and fields.partial_after and not is_composite,
        'reopen and duplicates: replace': fields.reopen and fields.duplicates == 'replace' and not is_composite,
        'retry_after: above 0': fields.retry_after,
        'max_attempts of at least 2': fields.max_attempts > 1,
        'resequencer__deliveries': var('resequencer__deliveries', none) is not none,
    }) -%}
    {%- for name in ['order', 'key_substitution'] if is_list(entry.get(name)) and not (is_composite and entry[name] | length == 2) -%}
        {%- do setting_error(
            setting ~ '.' ~ name,
            'is a list of ' ~ entry[name] | length ~ ' for a key of ' ~ ['one part', 'two parts'][is_composite],
            'use one value for all parts, or a list of two for a key of two parts'
        ) -%}
    {%- endfor -%}
    {%- do check_combinations(setting, traits, cached('combinations', _forbidden_combinations)) -%}
{%- endmacro %}

{% macro _forbidden_combinations() -%}
    {#- The fields of a ruleset that cannot be combined, as check_combinations reads them. -#}
    {%- set compared, linked = ['restart', 'max_gap', 'reopen_after'], ['span_to', 'previous'] -%}
    {%- set delivered = ['delivery: acknowledged', 'on_failure', 'max_attempts', 'retry_after'] -%}
    {%- do return([
        (['key', 'key_substitution'], 'key_type: arrival', 'which has no key'),
        (['bake_time', 'session_timeout'], 'key_type: arrival', 'which never waits'),
        ('order', 'key_type: arrival', 'which always uses the order of arrival'),
        ('duplicates', 'key_type: arrival', 'which has no duplicates'),

        ('session_timeout', 'bake_time above 0', 'but these are two different modes'),
        (
            ['start', 'start_after', 'step', 'on_gap', 'wrap_at', 'wrap_to', 'hold'], 'session_timeout',
            'which sorts the messages that arrived and does not track gaps'
        ),
        ('session_window', 'without session_timeout', none),

        (['start', 'start_after'], 'without key_type: sequence', 'the only one that has a start number'),
        ('step', 'without key_type: sequence', 'the only one that has steps'),
        ('on_gap', 'without key_type: sequence', 'the only one that has gaps'),
        ('hold', 'without key_type: sequence', 'the only one that can tell when a sequence is complete'),
        (
            'wrap_at', ['without key_type: sequence', 'order: descending', 'step other than 1'],
            'but only a sequence that counts up by 1 can wrap'
        ),
        ('wrap_to', 'without wrap_at', none),
        ('key: a list of two for key_type sequence', 'without wrap_at', 'the number of values of the second part, counted from 0'),
        (['time_pattern', 'planned_times'], 'without key_type: time', none),

        ('on_gap: wait', 'bake_time', 'which ends the wait for a missing number'),
        (['on_gap: skip', 'on_gap: stand_in', 'on_gap: suspend'], 'without bake_time', 'after which a missing number counts as a gap'),
        (['on_gap: stand_in', 'on_gap: suspend'], 'bake_time: auto', 'which needs on_gap: skip'),
        (['max_stand_ins', 'stand_in'], 'without on_gap: stand_in', none),
        ('bake_time: auto', 'reopen', none),
        (['bake_time_min', 'bake_time_max', 'bake_time_initial'], 'without bake_time: auto', none),

        ('duplicates: release', 'without a sorted key_type', 'but a sequence releases each number only once'),
        ('duplicates: replace', ['session_timeout', 'without key_type: sequence'], 'where messages with equal keys need not be duplicates'),
        ('duplicates: replace', 'session_size', 'which could reject the replacement'),

        ('on_overflow', 'without session_size', none),
        ('session_size', 'hold', 'which never releases part of a sequence'),
        ('session_size', 'on_gap: stand_in', 'but numbers that an overflow skips get no stand-ins'),

        ('partial_after', 'without hold: whole_sequence', none),
        ('partial_after', 'heartbeat', 'which could release messages after their sequence has ended'),
        ('partial_after', 'on_gap: stand_in', 'but numbers that a partial sequence skips get no stand-ins'),

        ('reopen', 'session_timeout', 'which already starts new sessions'),
        (['reopen', 'restart'], 'heartbeat', 'which could release a message after the next epoch has started'),
        (['reopen'] + compared, 'session_size', 'which would make the end of an epoch depend on when runs happen'),
        (['reopen', 'restart'], 'on_gap: stand_in', 'which can suspend a sequence'),
        ('reopen_after', 'without reopen', 'so a sequence accepts no messages after its end'),

        ('start_after', 'partial_after', 'and both are counted from the first arrival'),
        ('start_after', 'duplicates: replace', 'which can replace the first arrival'),
        ('start_after', 'reopen', 'which starts each epoch as a new sequence'),

        (delivered, ['hold', 'session_timeout'], 'which releases many messages at once'),
        ('expire_after', 'session_timeout', 'which already ends inactive sessions'),
        ('on_failure: terminate', 'reopen', 'but the epoch of a message must not depend on a delivery'),

        ('previous', 'span_to', 'which already determines the previous message'),
        (linked, ['without key_type: sequence', 'session_timeout'], 'but links need consecutive numbers'),
        (linked + compared, 'a key of two parts', none),
        (linked, 'step other than 1', 'so a linked number might not be a multiple of the step'),
        ('span_to', 'order: descending', 'but a span always counts up'),
        ('previous', 'wrap_at', 'so the number of wraps within a gap would be unknown'),
        (linked, 'on_gap: stand_in', 'but the number of missing messages in a gap is unknown'),
        (linked, 'on_gap: suspend', 'but no action can name the missing messages'),
        (linked, 'hold', 'which releases nothing until the sequence is complete'),
        (linked, 'duplicates: replace', 'but messages that cover the same numbers need not be duplicates'),
        (linked, 'start_after', 'which delays the start of a sequence'),
        (linked, 'session_size', 'which can release messages early'),
        (linked, 'bake_time: auto', 'but the number of a message does not show how late it was'),
        ('span_to', 'restart.repeat', 'but equal keys need not be duplicates'),
        (linked, 'reopen_after', 'but the list of received messages is not stored'),
        (linked, ['expire_after', 'on_failure: terminate'], 'which would end an epoch that has held messages'),

        ('unique_ids', ['type: claim', 'id'], 'which lets several messages share one id'),
        (compared, ['without key_type: sequence', 'session_timeout'], 'but only consecutive numbers are compared with earlier ones'),
        (compared, ['partial_after', 'start_after'], 'which would delay a message that opens an epoch'),
        (compared, 'duplicates: replace', 'which can replace a message after its number was compared'),
        ('restart', 'on_failure: terminate', 'but the epoch of a message must not depend on a delivery'),
        (['restart', 'max_gap'], 'bake_time: auto', 'which could change the bake time while a number waits for confirmation'),
        ('max_gap', 'on_gap: stand_in and expire_after', 'so a run cannot tell whether a gap keeps the sequence from expiring'),
        (
            'wrap_at', ['reopen and partial_after', 'reopen and duplicates: replace'],
            'but a counter that wraps and reopens is read one message at a time, which the latter does not support'
        ),

        ('start_after', 'without start: auto', none),
        ('start: auto', 'without start_after or a bake_time that skips gaps', 'after which the lowest number is taken as the start'),
        ('start: auto', 'step other than 1', 'but steps need a known start'),
        ('order: descending for key_type sequence', 'without start', 'the number to count down from'),

        ('type: claim', ['without a sorted key_type', 'without bake_time above 0'], 'but only baking messages can be claimed'),
        ('time_to_live', 'without type: claim', none),

        ('retry_after: above 0', 'without max_attempts of at least 2', 'so there are no retries'),
        (delivered, 'without resequencer__deliveries', 'so no delivery outcomes are configured'),

        (['target_late_rate', 'target_confidence'], ['late_cost', 'wait_cost'], 'but the advice follows either a target or costs'),
        ('late_cost', 'without wait_cost', 'the cost of one second of waiting per message, in the same currency'),
        ('wait_cost', 'without late_cost', 'the cost of one late message, in the same currency'),
    ]) -%}
{%- endmacro %}
