{% macro _checked_settings() -%}
    {#- Reads and checks the settings. `settings` caches the result. -#}
    {%- set rules = settings_table().settings -%}
    {%- set relation = var('resequencer__arrivals_relation', none) -%}
    {%- set cursor = var('resequencer__arrivals_cursor', none) -%}
    {%- set by = var('resequencer__arrivals_cursor_by', none) -%}
    {%- set lookback = var('resequencer__arrivals_lookback', none) -%}

    {%- if relation is not none and (relation is not string or not modules.re.fullmatch('[\\w`.-]+', relation)) -%}
        {%- do setting_error(
            'resequencer__arrivals_relation', 'is ' ~ relation | tojson, 'use the name of a table or view, such as raw.events'
        ) -%}
    {%- endif -%}
    {%- if relation is not none and not cursor -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor',
            'is not set',
            'name a column of ' ~ relation
            ~ ' that always increases, such as an offset, a position or a load time. Runs use it to find new rows'
        ) -%}
    {%- endif -%}
    {%- for name, value in {
        'resequencer__arrivals_cursor': cursor, 'resequencer__arrivals_cursor_by': by, 'resequencer__arrivals_lookback': lookback
    }.items() if relation is none and value is not none -%}
        {%- do setting_error(name, 'is set without resequencer__arrivals_relation', 'remove it, or use it together with that setting') -%}
    {%- endfor -%}
    {%- if lookback is not none and by is none and var('resequencer__subscriptions', none) is not none -%}
        {%- do setting_error(
            'resequencer__arrivals_lookback',
            'is set together with resequencer__subscriptions, which do not support a lookback',
            'remove it'
        ) -%}
    {%- endif -%}
    {%- if cursor is not none and (cursor is not string or not modules.re.fullmatch('\\w+', cursor)) -%}
        {%- do setting_error('resequencer__arrivals_cursor', 'is ' ~ cursor | tojson, 'use the name of one column') -%}
    {%- endif -%}
    {#- If the cursor increases only within a partition, rows are copied as if they were landed files. -#}
    {%- set lookback = _lookback_setting('resequencer__arrivals_lookback', lookback if lookback is not none else 0) -%}
    {%- set landing = _landing_setting(var('resequencer__landing', none)) if by is none else _partitioned_setting(relation, cursor, by) -%}
    {%- set columns = _columns_setting(var('resequencer__columns', {}), is_stored=relation is none or by is not none) -%}
    {%- if relation is none and (landing or {}).get('format') == 'kafka' and columns.get('arrived_at', '') | trim == '_file_modified_at' -%}
        {%- do setting_error(
            'resequencer__columns.arrived_at', 'is _file_modified_at, but a topic has no files', "remove it to use Kafka's timestamp"
        ) -%}
    {%- endif -%}
    {%- if relation is none and landing is none -%}
        {%- do setting_error(
            'resequencer__landing',
            'is not set, and neither is resequencer__arrivals_relation',
            'set it to a mapping such as {format: json, path: /lake/landing}'
        ) -%}
    {%- endif -%}

    {%- do return({
        'landing': landing,
        'arrivals_relation': relation if by is none else none,
        'arrivals_cursor': cursor,
        'arrivals_lookback': lookback,
        'deliveries': _input_setting('resequencer__deliveries', var('resequencer__deliveries', none)),
        'actions': _input_setting('resequencer__actions', var('resequencer__actions', none)),
        'columns': columns,
        'written_columns': var('resequencer__columns', {}),
        'passthrough_columns': _passthrough_setting(var('resequencer__passthrough_columns', none)),
        'rulesets': _checked_rulesets(),
        'subscriptions': _checked_subscriptions(),
        'pipelines': _pipelines_setting(var('resequencer__pipelines', none), var('resequencer__subscriptions', none) is not none),
        'publisher': _publisher_setting(var('resequencer__publisher', none)),
        'message_identity': _choice_setting(
            'resequencer__message_identity', var('resequencer__message_identity'), rules.resequencer__message_identity.choices
        ) if var('resequencer__message_identity', none) is not none else none,
        'route_by': _choice_setting(
            'resequencer__route_by', var('resequencer__route_by'), rules.resequencer__route_by.choices
        ) if var('resequencer__route_by', none) is not none else none,
        'max_references': _integer_setting(
            'resequencer__max_references', var('resequencer__max_references'), rules.resequencer__max_references
        ) if var('resequencer__max_references', none) is not none else none,
        'forwarding': var('resequencer__forwarding', none),
        'throughput': _throughput_setting(
            'resequencer__throughput', var('resequencer__throughput', none), var('resequencer__deliveries', none) is not none
        ),
        'policies': _checked_policies(),
        'what_if_from': _timestamp_setting('resequencer__what_if_from', var('resequencer__what_if_from', none)),
        'what_if_to': _timestamp_setting('resequencer__what_if_to', var('resequencer__what_if_to', none)),
        'sequence_class': _expression_setting('resequencer__sequence_class', var('resequencer__sequence_class', none)),
        'producer': _expression_setting('resequencer__producer', var('resequencer__producer', "properties['producer']")) or 'null',
        'counter': _counter_setting('resequencer__counter', var('resequencer__counter', none)),
        'resend': _resend_setting('resequencer__resend', var('resequencer__resend', none)),
        'as_of': _timestamp_setting('resequencer__as_of', var('resequencer__as_of', 'now'), or_now=true),
        'batch': _integer_setting(
            'resequencer__batch', var('resequencer__batch', none), rules.resequencer__batch
        ) if var('resequencer__batch', none) is not none else none,
        'max_skipped_ranges': _integer_setting(
            'resequencer__max_skipped_ranges', var('resequencer__max_skipped_ranges', 1000), rules.resequencer__max_skipped_ranges
        ),
        'max_undecodable': _integer_setting(
            'resequencer__max_undecodable', var('resequencer__max_undecodable', 1000), rules.resequencer__max_undecodable
        ),
        'retain_us': duration_us('resequencer__retain', var('resequencer__retain')) if var('resequencer__retain', none) is not none
            else none,
        'tidy_every': _integer_setting('resequencer__tidy_every', var('resequencer__tidy_every', 16), rules.resequencer__tidy_every),
        'progress_after_us': duration_us('resequencer__progress_after', var('resequencer__progress_after', '10s')),
        'compile_from': _integer_setting(
            'resequencer__compile_from', var('resequencer__compile_from', 100000), rules.resequencer__compile_from
        ),
        'python_models': _boolean_setting('resequencer__python_models', var('resequencer__python_models', true)),
        'all_features': _boolean_setting('resequencer__all_features', var('resequencer__all_features', false)),
        'advice': _boolean_setting('resequencer__advice', var('resequencer__advice', false)),
        'advice_slice_us': _slice_setting('resequencer__advice_slice', var('resequencer__advice_slice', 'auto')),
    }) -%}
{%- endmacro %}
