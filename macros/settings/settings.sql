{% macro settings() -%}
    {#-
        All settings of the project, checked and with their defaults. Each model asks dozens of times, so the models of a run share one
        result. A unit test or a model of another project may have its own vars.
    -#}
    {%- if '_resequencer_settings' not in context -%}
        {%- set is_shared = execute and model.unique_id.startswith('model.resequencer.') -%}
        {%- do context.update({
            '_resequencer_settings': cached('settings', parse_settings) if is_shared else parse_settings()
        }) -%}
    {%- endif -%}
    {%- do return(context['_resequencer_settings']) -%}
{%- endmacro %}

{% macro parse_settings() -%}
    {#- Reads and checks the settings: the variables as settings_table stores them, and `written_columns`. `settings` caches the result. -#}
    {%- set rules = settings_table().settings -%}
    {%- set written = {'resequencer__arrivals_relation': arrivals_table_name()} -%}
    {%- for name in rules if name not in written and var.has_var(name) -%}
        {%- do written.update({name: var(name)}) -%}
    {%- endfor -%}
    {%- set fields = checked_fields('', written, rules) -%}
    {%- do _check_variable_combinations(written, fields) -%}

    {%- set checked = stored_fields(fields, rules) -%}
    {%- set by = fields.resequencer__arrivals_cursor_by -%}
    {%- if by is none -%}
        {%- do checked.update(landing=landing_setting(checked.landing)) -%}
    {%- else -%}
        {%- do checked.update(landing=partitioned_setting(checked.arrivals_relation, checked.arrivals_cursor, by)) -%}
        {%- do checked.update(arrivals_relation=none) -%}
    {%- endif -%}
    {%- do checked.update(
        deliveries=input_setting('resequencer__deliveries', checked.deliveries),
        actions=input_setting('resequencer__actions', checked.actions),
        columns=columns_setting(checked.columns, is_stored=checked.arrivals_relation is none),
        written_columns=written.get('resequencer__columns', {}),
        passthrough_columns=passthrough_setting(checked.passthrough_columns),
        rulesets=_configured_rulesets(),
        subscriptions=_configured_subscriptions(),
        pipelines=pipelines_setting(checked.pipelines),
        throughput=throughput_setting(checked.throughput, checked.deliveries is not none),
        policies=[],
        extra_views=checked.extra_views | map('replace', 'resequencer__', '') | list,
    ) -%}
    {%- if execute and checked.advice -%}
        {%- do checked.update(policies=cached('policies', policies_setting, [fields.resequencer__policies, ruleset_entries()])) -%}
    {%- endif -%}
    {%- do return(checked) -%}
{%- endmacro %}

{% macro variable_setting(name) -%}
    {#- The checked value of one variable, for code that cannot wait for `settings`. -#}
    {%- set rule = settings_table().settings[name] -%}
    {%- do return(checked_fields('', {name: var(name, none)}, {name: rule})[name]) -%}
{%- endmacro %}

{% macro _check_variable_combinations(written, fields) -%}
    {%- set has_table, landing = fields.resequencer__arrivals_relation is not none, fields.resequencer__landing -%}
    {%- if not has_table and landing is none -%}
        {%- do setting_error(
            'resequencer__landing',
            'is not set, and neither is resequencer__arrivals_relation',
            'set it to a mapping such as {format: json, path: /lake/landing}'
        ) -%}
    {%- endif -%}
    {%- set traits = traits_of(written, fields, {
        'resequencer__subscriptions': fields.resequencer__subscriptions is not none,
        'resequencer__arrivals_lookback: set without partitions': fields.resequencer__arrivals_lookback
            and fields.resequencer__arrivals_cursor_by is none,
        'resequencer__columns.parts': 'parts' in fields.resequencer__columns,
        'resequencer__columns.arrived_at: _file_modified_at': fields.resequencer__columns.get('arrived_at') | trim == '_file_modified_at',
        'format: kafka': not has_table and landing is mapping and landing.get('format') == 'kafka',
    }) -%}
    {%- set of_a_table = ['resequencer__arrivals_cursor', 'resequencer__arrivals_cursor_by', 'resequencer__arrivals_lookback'] -%}
    {%- do check_combinations('', traits, [
        ('resequencer__arrivals_relation', 'without resequencer__arrivals_cursor', 'an ever-increasing column, such as a load time'),
        (of_a_table, 'without resequencer__arrivals_relation', none),
        ('resequencer__arrivals_lookback: set without partitions', 'resequencer__subscriptions', 'which do not support such a lookback'),
        ('resequencer__columns.arrived_at: _file_modified_at', 'format: kafka', 'but a topic has no files'),
        (['resequencer__rulesets', 'resequencer__ruleset_defaults'], 'resequencer__subscriptions', 'whose field ordered takes their place'),
        (['resequencer__pipelines', 'resequencer__columns.parts'], 'without resequencer__subscriptions', none),
    ]) -%}
{%- endmacro %}

{% macro _configured_rulesets() -%}
    {#- The result of `rulesets_setting`. While dbt parses, only used_features needs the real rulesets. -#}
    {%- set setting = 'resequencer__rulesets' if var('resequencer__subscriptions', none) is none else 'resequencer__subscriptions' -%}
    {%- do return(cached('rulesets', rulesets_setting, [ruleset_entries() if execute else none, setting])) -%}
{%- endmacro %}

{% macro _configured_subscriptions() -%}
    {#- The result of `subscriptions_setting`. While dbt parses, a list of subscriptions is treated as empty. -#}
    {%- set value = var('resequencer__subscriptions', none) -%}
    {%- if value is not none and value is not mapping and not execute -%}
        {%- set value = [] -%}
    {%- endif -%}
    {%- do return(cached('subscriptions', subscriptions_setting, [value])) -%}
{%- endmacro %}

{% macro has_subscriptions() -%}
    {#-
        Whether messages are routed to subscriptions (the MessageBox). Reads the var directly, because the check of the settings needs it.
    -#}
    {%- do return(var('resequencer__subscriptions', none) is not none) -%}
{%- endmacro %}

{% macro has_ordered_subscriptions() -%}
    {#-
        Whether any subscription may be ordered, so that its queue depends on the ledger. Subscriptions in a table or files always may be.
        It reads the var directly, because dbt asks while it parses.
    -#}
    {%- set given = var('resequencer__subscriptions', none) -%}
    {%- if given is none or given is string or given is mapping or given is not iterable -%}
        {%- do return(given is mapping) -%}
    {%- endif -%}
    {%- do return(given | selectattr('ordered', 'defined') | rejectattr('ordered', 'none') | list | length > 0) -%}
{%- endmacro %}

{% macro has_inputs() -%}
    {#- Whether deliveries or actions are configured. -#}
    {%- do return(settings().deliveries is not none or settings().actions is not none) -%}
{%- endmacro %}

{% macro has_python() -%}
    {#- Whether Spark's workers run Python, so that the Python readers can read files. -#}
    {%- do return(has_session() and settings().python_models) -%}
{%- endmacro %}

{% macro subscription_definitions() -%}
    {#-
        The subscriptions as `_subscription_setting` returns them, from any source, or none. A table or files are read once per invocation.
        They count as empty while dbt parses, and before their model is built.
    -#}
    {%- set subscriptions = _configured_subscriptions() -%}
    {%- if subscriptions is mapping -%}
        {%- set can_be_read = execute and not awaits_subscriptions() -%}
        {%- do return(cached('subscription_rows', read_subscriptions, [subscriptions]) if can_be_read else []) -%}
    {%- endif -%}
    {%- do return(subscriptions) -%}
{%- endmacro %}

{% macro awaits_subscriptions() -%}
    {#- Whether the subscriptions are a model or seed that is not built yet. Only the start hook comes before it. -#}
    {%- set table = _configured_subscriptions().relation if _configured_subscriptions() is mapping else none -%}
    {%- do return(is_never_built(table) or (is_built_in_this_run(table) and model.resource_type == 'operation')) -%}
{%- endmacro %}

{% macro canonical_columns() -%}
    {#- The columns that every record is decoded to, in order. `parts` exists only with subscriptions. -#}
    {%- set columns = settings_table().settings.resequencer__columns.names -%}
    {%- do return(columns if has_subscriptions() else columns | reject('equalto', 'parts') | list) -%}
{%- endmacro %}

{% macro version_retention() -%}
    {#- How long Delta keeps old versions of a table readable, as a Delta interval. -#}
    {%- do return('interval ' ~ variable_setting('resequencer__keep_versions') // 1000000 ~ ' seconds') -%}
{%- endmacro %}

{% macro runs_all_tests() -%}
    {#- Whether the data tests beyond the guarantees are enabled. The models' YAML has this rule as the anchor unless_lean. -#}
    {%- do return(settings().all_tests or not settings().lean) -%}
{%- endmacro %}
