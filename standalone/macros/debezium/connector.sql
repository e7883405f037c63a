{% macro connector_settings(connector, columns) -%}
    {#- The settings that decide how values are read. No other key or value leaves this macro, because it may be a credential. -#}
    {%- if connector is not none and connector is not mapping -%}
        {%- do exceptions.raise_compiler_error("The argument connector must be a mapping such as {'decimal.handling.mode': 'string'}.") -%}
    {%- endif -%}
    {%- set given = {} -%}
    {%- for name, value in (connector.config if connector and connector.config is mapping else connector or {}).items() -%}
        {%- set prefix = '^(debezium[.](source[.]|format[.](value[.])?)?|(value[.])?converter[.])' -%}
        {%- do given.update({modules.re.sub(prefix, '', name | string): value | string | trim}) -%}
    {%- endfor -%}

    {%- set settings = {} -%}
    {%- for short, name, choices in [
        ['decimals', 'decimal.handling.mode', ['precise', 'string', 'double']],
        ['decimal_format', 'decimal.format', ['base64', 'numeric']],
        ['times', 'time.precision.mode', ['adaptive', 'adaptive_time_microseconds', 'connect', 'isostring', 'microseconds', 'nanoseconds']],
        ['bytes', 'binary.handling.mode', ['bytes', 'base64', 'base64-url-safe', 'hex']],
        ['unsigned', 'bigint.unsigned.handling.mode', ['long', 'precise']],
        ['money_scale', 'money.fraction.digits', ['2', '0', '1', '3', '4']],
    ] -%}
        {%- do settings.update({short: given.get(name, choices[0]) | lower}) -%}
        {%- do resequencer.check_argument(settings[short] in choices, "connector['" ~ name ~ "']", settings[short], 'one of ' ~ choices) -%}
    {%- endfor -%}
    {%- set class = given.get('connector.class', '').split('.') | last | lower | replace('connector', '') -%}
    {%- for database, entry in resequencer.debezium_databases().items() if class in entry.connectors -%}
        {%- do settings.update({'database': database}) -%}
    {%- endfor -%}
    {%- do settings.update({
        'placeholder': given.get('unavailable.value.placeholder') or given.get('toasted.value.placeholder') or '__debezium_unavailable_value'
    }) -%}

    {%- do resequencer._refuse_connector_settings(given, columns.values() | join(' ') | lower) -%}
    {%- do return(settings) -%}
{%- endmacro %}

{% macro _refuse_connector_settings(given, types) -%}
    {%- set as_text = 'Fix: declare the affected columns as text, convert them in the next model, and leave this setting out.' -%}
    {%- set refusals = [
        ['skipped.operations', '.*[cud].*', 'drops changes. Fix: set it to none.'],
        ['transforms[.].*[.]delete(.tombstone)?.handling.mode', 'drop|none|tombstone|delete-to-tombstone', 'drops deletes. Fix: set it to rewrite.'],
        ['transforms[.].*[.]add.fields.prefix', '(?!__$).*', 'renames the fields of flattened events. Fix: keep the prefix __.'],
        ['transforms[.].*[.]type', '.*[.](timestampconverter|timezoneconverter|cast)([$]value)?', 'changes the encoding of values. ' ~ as_text],
        ['event.processing.failure.handling.mode', 'skip|warn|ignore', 'drops changes. Fix: set it to fail.'],
        ['converters', '.+', 'changes the encoding of values. ' ~ as_text],
        [
            '(unavailable|toasted).value.placeholder', '(?!__debezium_unavailable_value$).+' if '[]' in types else 'hex:.*',
            'is not supported in hex, or with array columns. Fix: keep its default.'
        ],
    ] + ([['interval.handling.mode', 'string', 'sends intervals as text. Fix: declare them as text.']] if 'interval' in types else []) -%}
    {%- for name in given -%}
        {%- for names, values, problem in refusals if modules.re.fullmatch(names, name) and modules.re.fullmatch(values, given[name] | lower) -%}
            {%- do exceptions.raise_compiler_error("The connector's setting " ~ name ~ ' ' ~ problem) -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}
