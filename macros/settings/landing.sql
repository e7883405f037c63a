{% macro landing_setting(value, setting='resequencer__landing') -%}
    {#- A place where messages land: `setting` and the fields of settings_table().landing, or none. -#}
    {%- if value is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set rules = settings_table().landing -%}
    {%- set formats, least_size = rules['format'].choices, rules.max_record_size.least -%}
    {%- if value is not mapping -%}
        {%- do setting_error(
            setting, 'is not a mapping', 'use {format: ' ~ formats | join('|') ~ ', path: …, options: {…}, schema: …}'
        ) -%}
    {%- endif -%}
    {%- set fields = rules | list if setting == 'resequencer__landing'
        else rules.items() | rejectattr('1.messages_only', 'defined') | map('first') | list -%}
    {%- for field in value if field not in fields -%}
        {%- do unknown_name_error(setting, field, fields) -%}
    {%- endfor -%}
    {%- set format = value.get('format', 'json') -%}
    {%- if format not in formats -%}
        {%- do setting_error(setting ~ '.format', 'is ' ~ format | tojson, 'use ' ~ formats[:-1] | join(', ') ~ ' or ' ~ formats[-1]) -%}
    {%- endif -%}
    {%- do _kafka_setting(value, setting) if format == 'kafka' -%}
    {%- set path, relation = value.get('path'), value.get('relation') -%}
    {%- for field, needed in {'relation': 'delta', 'value': 'kafka'}.items() if value.get(field) is not none and format != needed -%}
        {%- do setting_error(setting ~ '.' ~ field, 'is set with the format ' ~ format, 'remove it, or use the format ' ~ needed) -%}
    {%- endfor -%}
    {%- if format != 'kafka' and relation is none and (path is not string or not path.strip()) -%}
        {%- do setting_error(setting ~ '.path', 'is missing', 'use a folder, file or glob that Spark can read') -%}
    {%- endif -%}
    {%- set options = value.get('options') or {} -%}
    {%- if options is not mapping -%}
        {%- do setting_error(setting ~ '.options', 'is not a mapping', "use Spark's options for the format, such as {sep: ';'}") -%}
    {%- endif -%}
    {%- for option in options if not modules.re.fullmatch('[\\w.]+', option | string) -%}
        {%- do setting_error(setting ~ '.options', 'has the option ' ~ option | tojson, "use the names of Spark's options") -%}
    {%- endfor -%}
    {%- for option,
        given in options.items() if format == 'csv' and option | lower in ['quote', 'escape', 'comment'] and given | string | length > 1 -%}
        {%- do setting_error(setting ~ '.options.' ~ option, 'is ' ~ given | tojson, 'use one character') -%}
    {%- endfor -%}
    {%- for option in options if option | lower == 'ignorecorruptfiles' -%}
        {%- do setting_error(
            setting ~ '.options.' ~ option,
            'is set',
            'remove it. The readable part of a broken file is always read, and the file is listed in resequencer__failure'
        ) -%}
    {%- endfor -%}
    {#- The messages of a protocol are records of text, which only the Python readers find. -#}
    {%- set is_protocol = format in ['hl7', 'fix'] -%}
    {%- for option in options if is_protocol and option | lower in ['linesep', 'wholetext'] -%}
        {%- do setting_error(setting ~ '.options.' ~ option, 'is set, but the format ' ~ format ~ ' finds each message itself', 'remove it') -%}
    {%- endfor -%}
    {%- do _check_delta_setting(value, options, setting) if format == 'delta' -%}
    {%- set schema = value.get('schema') -%}
    {%- if schema is not none and schema is not string -%}
        {%- do setting_error(
            setting ~ '.schema', 'is not text', 'use a Spark DDL schema, such as "fcnt bigint, _timestamp bigint"'
        ) -%}
    {%- endif -%}
    {%- set records = value.get('records') -%}
    {%- if records is not none and (format not in ['text', 'json'] or records is not string or not records.strip()) -%}
        {%- do setting_error(
            setting ~ '.records',
            'is ' ~ records | tojson ~ ' with the format ' ~ format,
            "use the format text or json, and a SQL expression that splits value into an array of strings,"
            " such as {{ hl7_messages('value') }}"
        ) -%}
    {%- endif -%}
    {%- set max_size = value.get('max_record_size', 32000000) -%}
    {%- if max_size is not integer or max_size < least_size -%}
        {%- do setting_error(
            setting ~ '.max_record_size',
            'is ' ~ max_size | tojson,
            'use a number of characters of at least ' ~ least_size ~ ', such as 64000000'
        ) -%}
    {%- endif -%}
    {%- set read_once = setting != 'resequencer__landing' or boolean_setting(setting ~ '.read_once', value.get('read_once', false)) -%}
    {#- Secrets come from the environment: {{ env_var('KAFKA_JAAS') }}. -#}
    {%- set given = {} -%}
    {#- The readers detect multi-line records themselves. -#}
    {%- for option in options if option | lower != 'multiline' -%}
        {%- do given.update({option: expand_macro_calls(options[option])}) -%}
    {%- endfor -%}
    {%- do return({
        'setting': setting, 'path': expand_macro_calls(path), 'options': given, 'schema': schema,
        'format': 'text' if is_protocol else format, 'protocol': format if is_protocol else none,
        'records': expand_macro_calls(records),
        'read_once': read_once, 'max_record_size': max_size,
        'max_unpacked_size': integer_setting(setting ~ '.max_unpacked_size', value.max_unpacked_size, rules.max_unpacked_size)
            if value.get('max_unpacked_size') is not none else none,
        'relation': input_setting(setting, {'relation': relation}).relation if relation is not none else none,
        'value': kafka_value_setting(setting ~ '.value', value.value) if value.get('value') is not none else none,
    }) -%}
{%- endmacro %}

{% macro _check_delta_setting(value, options, setting) -%}
    {%- if setting != 'resequencer__landing' -%}
        {%- do setting_error(setting ~ '.format', 'is delta', "use {relation: …} with the table's name") -%}
    {%- elif value.get('path') is not none and value.get('relation') is not none -%}
        {%- do setting_error(setting, 'has both path and relation', 'remove one') -%}
    {%- endif -%}
    {%- set known = ['readChangeFeed', 'startingVersion', 'failOnDataLoss', 'compareBy'] -%}
    {%- for name, given in options.items() -%}
        {%- do unknown_name_error(setting ~ '.options', name, known) if name | lower not in known | map('lower') -%}
        {%- set pattern, wanted = {
            'startingversion': ('[0-9]+', 'a version number'),
            'compareby': ('(?s)[^[{].*', 'one text, such as "id, old_name as new_name"'),
        }.get(name | lower, ('true|false', 'true or false')) -%}
        {%- if not modules.re.fullmatch(pattern, given if given is string else given | tojson) -%}
            {%- do setting_error(setting ~ '.options.' ~ name, 'is ' ~ given | tojson, 'use ' ~ wanted) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _kafka_setting(value, setting) -%}
    {#- Checks Kafka topics as a landing place (landing_setting). The run itself sets the offsets that it reads. -#}
    {%- set options = value.get('options') or {} -%}
    {%- set names = options | map('lower') | list if options is mapping else [] -%}
    {%- if setting != 'resequencer__landing' -%}
        {%- do setting_error(
            setting ~ '.format', 'is kafka', 'use json, csv or parquet, or use {relation: …} with a table that is filled from the topic'
        ) -%}
    {%- endif -%}
    {%- if value.get('path') is not none -%}
        {%- do setting_error(setting ~ '.path', 'is set with the format kafka', 'remove it, and name the topics in options') -%}
    {%- endif -%}
    {%- if names | select('in', ['subscribe', 'subscribepattern', 'assign']) | list | length != 1
        or 'kafka.bootstrap.servers' not in names -%}
        {%- do setting_error(
            setting ~ '.options',
            'has ' ~ (names | join(', ') or 'nothing'),
            'set kafka.bootstrap.servers and one of subscribe, subscribePattern and assign'
        ) -%}
    {%- endif -%}
    {%- for option in options if option | lower in [
        'includeheaders', 'endingoffsets', 'endingtimestamp', 'endingoffsetsbytimestamp', 'startingoffsetsbytimestamp'
    ] -%}
        {%- do setting_error(
            setting ~ '.options.' ~ option,
            'is set',
            'remove it. Every run reads all new records with their headers. Set startingOffsets or startingTimestamp for the first run'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro partitioned_setting(relation, cursor, by) -%}
    {#-
        Describes a table with a cursor per partition (resequencer__arrivals_cursor_by) as a landing place (landing_setting): {setting,
        format: table, relation, cursor, by: [column], …}.
    -#}
    {%- set columns = [by] if by is string else by -%}
    {%- if columns is mapping or columns is not iterable or not columns -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor_by', 'is ' ~ by | tojson, 'use the name of a column such as partition, or a list of names'
        ) -%}
    {%- endif -%}
    {%- for column in columns if column is not string or not modules.re.fullmatch('\\w+', column) or (columns | list).count(column) > 1 -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor_by',
            'has ' ~ column | tojson ~ (' twice' if column is string and (columns | list).count(column) > 1 else ', which is not a name'),
            'use the name of a column such as partition, or a list of names'
        ) -%}
    {%- endfor -%}
    {%- if cursor is string and cursor | lower in columns | map('lower') | list -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor_by',
            'names ' ~ cursor ~ ', which is resequencer__arrivals_cursor itself',
            'name the columns of the partition within which the cursor increases, such as partition'
        ) -%}
    {%- endif -%}
    {%- do return({
        'setting': 'resequencer__arrivals_relation', 'format': 'table', 'relation': relation, 'cursor': cursor, 'by': columns | list,
        'path': none, 'options': {}, 'schema': none, 'records': none,
    }) -%}
{%- endmacro %}

{% macro input_setting(setting, value) -%}
    {#-
        The source of deliveries or actions, or none. It has `relation` (a table or view, or none), and for files the fields of
        `landing_setting`.
    -#}
    {%- if value is none or value is not mapping or 'relation' not in value -%}
        {%- set landing = landing_setting(value, setting) -%}
        {%- if landing is not none and landing.format == 'text' -%}
            {%- do setting_error(setting ~ '.format', 'is ' ~ value['format'] ~ ', which has no fields', 'use json, csv, parquet or avro') -%}
        {%- endif -%}
        {%- do return(dict(landing, relation=none) if landing is not none else none) -%}
    {%- endif -%}
    {%- for field in value if field != 'relation' -%}
        {%- do setting_error(
            setting ~ '.' ~ field, 'is set together with relation', 'remove it, or remove relation to read files'
        ) -%}
    {%- endfor -%}
    {%- set relation = table_name(value.relation) -%}
    {%- if relation is not string or not modules.re.fullmatch('[\\w`.-]+', relation) -%}
        {%- do setting_error(
            setting ~ '.relation', 'is ' ~ value.relation | tojson, 'use the name of a table or view, such as raw.outcomes'
        ) -%}
    {%- endif -%}
    {%- do return({'setting': setting, 'relation': relation}) -%}
{%- endmacro %}

{% macro lookback_setting(setting, value) -%}
    {#-
        How far below the cursor a run looks for late rows: {number, us, text}. A whole number sets `number`, a duration sets `us`, and 0
        sets both. `check_lookback` asks Spark which of the two fits the cursor.
    -#}
    {%- set text = value | string | trim -%}
    {%- if value is boolean or text.startswith('-') -%}
        {%- do setting_error(setting, 'is ' ~ text, 'use a duration such as 1h, a whole number if the cursor is one, or 0') -%}
    {%- endif -%}
    {%- if modules.re.fullmatch('\\d{1,18}', text) -%}
        {%- do return({'number': text | int, 'us': 0 if text | int == 0 else none, 'text': text}) -%}
    {%- endif -%}
    {%- do return({'number': none, 'us': duration_us(setting, text), 'text': text}) -%}
{%- endmacro %}

{% macro columns_setting(value, is_stored=true) -%}
    {#-
        The expressions by column. For stored records, current_timestamp() is their ingest time, so a rebuild gives the same result.
        `check_columns` lets Spark check the expressions.
    -#}
    {%- set setting = 'resequencer__columns' -%}
    {%- if value is none -%}
        {%- do return({}) -%}
    {%- endif -%}
    {%- if value is not mapping -%}
        {%- do setting_error(setting, 'is not a mapping', 'map each canonical column to a Spark SQL expression over the raw record') -%}
    {%- endif -%}
    {%- for column in value -%}
        {%- if column not in canonical_columns() -%}
            {%- do unknown_name_error(setting, column, canonical_columns()) -%}
        {%- endif -%}
        {%- if value[column] is none or not (value[column] | string).strip() -%}
            {%- do setting_error(
                setting ~ '.' ~ column, 'is empty', "use a Spark SQL expression over the raw record, such as get_json_object(_raw, '$.id')"
            ) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set columns, now = {}, '(?is)(?:current_timestamp|now)\\s*\\(\\s*\\)|current_timestamp\\b' -%}
    {%- for column in value -%}
        {%- set expression = expand_macro_calls(value[column]) -%}
        {%- if is_stored and modules.re.search(now, expression | string) -%}
            {%- set tokens = [] -%}
            {%- for token in modules.re.findall(now ~ '|' ~ string_literal_pattern() ~ '|`[^`]*`|[.]?\\w+|.', expression) -%}
                {%- do tokens.append('_raw_ingested_at' if modules.re.fullmatch(now, token) else token) -%}
            {%- endfor -%}
            {%- set expression = tokens | join -%}
        {%- endif -%}
        {%- do columns.update({column: expression}) -%}
    {%- endfor -%}
    {%- do return(columns) -%}
{%- endmacro %}

{% macro counter_setting(setting, value) -%}
    {#- Checks resequencer__counter: {relation, cursor, by, order_by}, or none. -#}
    {%- if value is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set example = "{relation: raw.events, cursor: load_id, by: device, order_by: 'received_at, message_id'}" -%}
    {%- if value is not mapping -%}
        {%- do setting_error(setting, 'is not a mapping', 'use a mapping such as ' ~ example) -%}
    {%- endif -%}
    {%- set fields = {
        'relation': 'name a table or view',
        'cursor': 'name the column that increases with every load',
        'by': 'name the column that identifies the sequence',
        'order_by': 'give the SQL sort order for numbering the messages of one load'
    } -%}
    {%- for field in value if field not in fields -%}
        {%- do unknown_name_error(setting, field, fields | list) -%}
    {%- endfor -%}
    {%- for field,
        what in fields.items()
        if value.get(field) is not string or not value[field].strip()
        or (field in ['cursor', 'by'] and not modules.re.fullmatch('\\w+', value[field])) -%}
        {%- do setting_error(
            setting ~ '.' ~ field, 'is missing' if value.get(field) is none else 'is ' ~ value[field] | tojson, what ~ ', as in ' ~ example
        ) -%}
    {%- endfor -%}
    {%- do return(dict(value, relation=table_name(value.relation))) -%}
{%- endmacro %}

{% macro lowercase_options(landing) -%}
    {#- The options of a landing place as Spark reads them: strings by lowercase name. -#}
    {%- set options = {} -%}
    {%- for name, value in landing.options.items() -%}
        {%- do options.update({name | lower: value | lower if value is boolean else value | string}) -%}
    {%- endfor -%}
    {%- do return(options) -%}
{%- endmacro %}
