{% macro connector_settings(connector, columns) -%}
    {#-
        The `settings` that decide how values are read, under the connector's own names. `connector.class` is the database's name here.
    -#}
    {%- do resequencer.refuse_secrets(connector) -%}
    {%- set given, settings = resequencer._given_settings(connector), {} -%}
    {#- The first choice is the default. -#}
    {%- for name, choices in {
        'decimal.handling.mode': ['precise', 'string', 'double'],
        'decimal.format': ['base64', 'numeric'],
        'time.precision.mode': ['adaptive', 'adaptive_time_microseconds', 'connect', 'isostring', 'microseconds', 'nanoseconds'],
        'binary.handling.mode': ['bytes', 'base64', 'base64-url-safe', 'hex'],
        'bigint.unsigned.handling.mode': ['long', 'precise'],
        'money.fraction.digits': ['2', '0', '1', '3', '4'],
    }.items() -%}
        {%- do settings.update({name: given.get(name, choices[0]) | lower}) -%}
        {%- do resequencer.check_argument(settings[name] in choices, "connector['" ~ name ~ "']", settings[name], 'one of ' ~ choices) -%}
    {%- endfor -%}

    {%- set class = given.get('connector.class', '').split('.') | last | lower | replace('connector', '') -%}
    {%- do settings.update({'connector.class': ''}) -%}
    {%- for database, entry in resequencer.debezium_databases().items() if class in entry.connectors -%}
        {%- do settings.update({'connector.class': database}) -%}
    {%- endfor -%}
    {%- set placeholder = given.get('unavailable.value.placeholder') or given.get('toasted.value.placeholder') -%}
    {%- do settings.update({'unavailable.value.placeholder': placeholder or '__debezium_unavailable_value'}) -%}

    {%- do resequencer._refuse_connector_settings(given, columns.values() | join(' ') | lower) -%}
    {%- do return(settings) -%}
{%- endmacro %}

{% macro refuse_secrets(connector) -%}
    {#- This stops the parse, and so dbt writes no manifest. A reference such as ${file:…} is no secret. The error shows no value. -#}
    {%- set names = '^(?!config[.]providers[.].*class$).*(passw|pwd|passphrase|secret|token|credential|jaas|user[.]info|authorization'
        ~ '|jwt$|auth[.]seed|(api|access|private|account|keystore|sas)[._-]?key$)' -%}
    {%- set in_value = '://[^/@]*:[^/@$][^/@]*@|^jdbc:oracle:\\w+:[^@/]+/[^@$][^@]*@|/[^/@$][^/@]*@//|^(bearer|basic) \\S'
        ~ '|(passw\\w*|pwd|secret|token|key|sig)=[^$;&]' -%}
    {%- for name, value in (connector.items() if connector is mapping else []) -%}
        {%- set text = '' if value is mapping or value is none else value | string | trim | lower -%}
        {%- set is_named = modules.re.search(names, name | string | lower) and not modules.re.fullmatch('|[$][{].*[}]', text) -%}
        {%- if is_named or modules.re.search(in_value, text) -%}
            {%- do exceptions.raise_compiler_error(
                "The connector's setting " ~ name ~ ' holds a secret, which dbt would publish in its manifest and its site.'
                ~ ' Fix: remove that setting from the argument connector, which does not need it.'
            ) -%}
        {%- endif -%}
        {%- do resequencer.refuse_secrets(value) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _given_settings(connector) -%}
    {#- The settings as text, without the prefixes of Debezium Server and of the converter. Kafka Connect puts them under `config`. -#}
    {%- if connector is none -%}
        {%- do return({}) -%}
    {%- elif connector is not mapping -%}
        {%- do exceptions.raise_compiler_error("The argument connector must be a mapping such as {'decimal.handling.mode': 'string'}.") -%}
    {%- elif connector.config is mapping -%}
        {%- do return(resequencer._given_settings(connector.config)) -%}
    {%- endif -%}
    {%- set prefix, given = '^(debezium[.](source[.]|format[.](value[.])?)?|(value[.])?converter[.])', {} -%}
    {%- for name, value in connector.items() -%}
        {%- do given.update({modules.re.sub(prefix, '', name | string): value | string | trim}) -%}
    {%- endfor -%}
    {%- do return(given) -%}
{%- endmacro %}

{% macro _refuse_connector_settings(given, types) -%}
    {#- Each refusal has a pattern of names, a pattern of values, and the problem. -#}
    {%- set converts = 'changes the encoding of values.'
        ~ ' Fix: declare the affected columns as text, convert them in the next model, and leave this setting out.' -%}
    {%- set placeholders = '(unavailable|toasted).value.placeholder' -%}
    {%- set other_placeholder = 'is not supported in hex, or with array columns. Fix: keep its default.' -%}
    {%- set refusals = [
        ['skipped.operations', '.*[cud].*', 'drops changes. Fix: set it to none.'],
        [
            'transforms[.].*[.]delete(.tombstone)?.handling.mode', 'drop|none|tombstone|delete-to-tombstone',
            'drops deletes. Fix: set it to rewrite.'
        ],
        ['transforms[.].*[.]add.fields.prefix', '(?!__$).*', 'renames the fields of flattened events. Fix: keep the prefix __.'],
        ['transforms[.].*[.]type', '.*[.](timestampconverter|timezoneconverter|cast)([$]value)?', converts],
        ['event.processing.failure.handling.mode', 'skip|warn|ignore', 'drops changes. Fix: set it to fail.'],
        ['converters', '.+', converts],
        [placeholders, 'hex:.*', other_placeholder],
    ] -%}
    {%- if '[]' in types -%}
        {%- do refusals.append([placeholders, '(?!__debezium_unavailable_value$).+', other_placeholder]) -%}
    {%- endif -%}
    {%- if 'interval' in types -%}
        {%- do refusals.append(['interval.handling.mode', 'string', 'sends intervals as text. Fix: declare them as text.']) -%}
    {%- endif -%}
    {%- for name in given -%}
        {%- for names, values, problem in refusals -%}
            {%- if modules.re.fullmatch(names, name) and modules.re.fullmatch(values, given[name] | lower) -%}
                {%- do exceptions.raise_compiler_error("The connector's setting " ~ name ~ ' ' ~ problem) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}
