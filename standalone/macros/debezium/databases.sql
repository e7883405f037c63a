{% macro debezium_databases() -%}
    {#-
        One entry per database. The SQL reads the `fields` of an event's source.
          connectors  the values of source.connector. An event that has one of the fields needs none
          log         two numbers that grow in the order of commits. Without them, the argument order_by is needed
          position    two numbers that a replayed copy keeps, if `log` can change
          types       the database's own names for each kind of value. _kind_of_type has the common ones
          sent_as     the declared types that are encoded like another type
        PostgreSQL's `sequence` begins with the commit before the change's transaction. An lsn may be lower than that.
    -#}
    {%- set lsn = 'try_cast(origin.lsn as bigint)' -%}
    {%- do return({
        'postgresql': {
            'connectors': ['postgresql', 'postgres'],
            'fields': ['lsn', 'sequence'],
            'log': ["greatest(try_cast(replace(replace(if(startswith(origin.sequence, '[n'), null, substring_index(origin.sequence, ',', 1)), '['), '\"') as bigint), " ~ lsn ~ ')', lsn],
            'position': ['0L', lsn],
            'types': {
                'smallint': 'int2|smallserial', 'int': 'int4|serial', 'bigint': 'int8|bigserial|oid|interval', 'float': 'float4', 'double': 'float8',
                'binary': 'bytea', 'timestamp': 'timestamptz',
                'string': 'citext|bpchar|uuid|jsonb|hstore|ltree|inet|cidr|macaddr8?|timetz|time with time zone|(int4|int8|num|ts|tstz|date)range',
            },
            'sent_as': {},
        },
        'mysql': {
            'connectors': ['mysql', 'mariadb'],
            'fields': ['file', 'pos', 'row'],
            'log': ["try_cast(substring_index(origin.file, '.', -1) as bigint)", 'try_cast(origin.pos as bigint)'],
            'types': {
                'smallint': 'tinyint( unsigned)?', 'int': 'mediumint( unsigned)?|smallint unsigned|year', 'bigint': '(int|integer) unsigned',
                'unsigned': 'bigint unsigned', 'decimal': '(numeric|decimal) unsigned', 'double': '(float|double) unsigned',
                'binary': '(tiny|medium|long)?blob', 'string': '(tiny|medium|long)text|enum|set',
            },
            'sent_as': {'time *[(].*': 'time', '(numeric|decimal)( unsigned)?': 'decimal(10,0)'},
        },
        'sqlserver': {
            'connectors': ['sqlserver'],
            'fields': [],
            'types': {'timestamp': 'datetime2|smalldatetime|datetimeoffset', 'string': 'ntext|uniqueidentifier'},
            'sent_as': {'datetime2': 'datetime2(7)', 'smalldatetime': 'datetime', 'time': 'time(7)', 'money': 'decimal(19,4)'},
        },
        'oracle': {
            'connectors': ['oracle'],
            'fields': [],
            'types': {'decimal': 'number', 'string': 'n?varchar2|n?clob'},
            'sent_as': {'date': 'datetime'},
        },
    }) -%}
{%- endmacro %}

{% macro debezium_column(name, type, settings) -%}
    {#-
        A declared column. `kind` and `result` are its kind and its type in Spark, or those of an array's items.
        `encoding` is SQL for how an event without a schema has sent it: the name of a Kafka Connect type, and a decimal's scale.
    -#}
    {%- set parts = modules.re.split(' as (?=decimal *[(][0-9, ]+[)]$)', type | string | trim | lower) -%}
    {%- set is_array = parts[0].endswith('[]') -%}
    {%- set declared = modules.re.sub('(\\[\\])+$', '', parts[0]) -%}
    {%- set kind = resequencer._kind_of_type(declared) -%}
    {%- do resequencer.check_argument(kind, 'columns.' ~ name, type, "the database's own type, or text for the value as it is sent") -%}
    {%- set sizes = [20, 0] if kind == 'unsigned' else resequencer._sizes_of(parts[1] if parts[1:] else declared, settings) or [38, 18] -%}
    {%- set scale = (sizes + [0])[1] if kind in ['decimal', 'unsigned'] else none -%}

    {%- set usual, unusual = resequencer._encoding_of(declared, settings), [] -%}
    {%- for database, entry in resequencer.debezium_databases().items() -%}
        {%- for pattern, other in entry.sent_as.items() if modules.re.fullmatch(pattern, declared) -%}
            {%- if resequencer._encoding_of(other, settings) != usual -%}
                {%- do unusual.append("'" ~ database ~ "', " ~ resequencer._encoding_of(other, settings)) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
    {#- No check could see a time of day with the wrong unit. So it is unreadable if the database is not known. -#}
    {%- if unusual and usual == "'Time'" -%}{%- do unusual.append("'', ''") -%}{%- endif -%}

    {%- do return({
        'name': name, 'kind': kind, 'is_array': is_array, 'scale': scale, 'can_be_large': is_array or kind in ['string', 'binary'],
        'result': kind if scale is none else 'decimal(' ~ [sizes[0], 38] | min ~ ',' ~ scale ~ ')',
        'encoding': 'decode(_database, ' ~ unusual | join(', ') ~ ', ' ~ usual ~ ')' if unusual else usual,
    }) -%}
{%- endmacro %}

{% macro _kind_of_type(type) -%}
    {%- set name = modules.re.sub('[(].*[)]| zerofill', ' ', type).split() | join(' ') -%}
    {%- set common = {
        'smallint': 'smallint', 'int': 'int|integer', 'bigint': 'bigint', 'float': 'real', 'double': 'double( precision)?|float',
        'decimal': 'numeric|decimal|money', 'boolean': 'bool(ean)?',
        'date': 'date', 'timestamp': 'datetime|timestamp( with(out)? time zone)?', 'time': 'time( without time zone)?',
        'binary': '(var)?binary', 'string': 'text|n?(var)?char|character( varying)?|json|xml',
    } -%}
    {%- if name == 'bit' -%}
        {%- do return('bits' if (resequencer._sizes_of(type, {}) + [1])[0] > 1 else 'boolean') -%}
    {%- endif -%}
    {%- for types in [common] + resequencer.debezium_databases().values() | map(attribute='types') | list -%}
        {%- for kind, names in types.items() if modules.re.fullmatch(names, name) -%}{%- do return(kind) -%}{%- endfor -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _sizes_of(type, settings) -%}
    {%- do return([19, settings.money_scale | int] if type == 'money' else modules.re.findall('[(,] *([0-9]+)', type) | map('int') | list) -%}
{%- endmacro %}

{% macro _encoding_of(type, settings) -%}
    {%- set kind, sizes = resequencer._kind_of_type(type), resequencer._sizes_of(type, settings) -%}
    {%- if kind == 'decimal' and settings.decimals == 'precise' -%}
        'Decimal{{ (sizes + [0])[1] if sizes }}'
    {%- elif kind == 'unsigned' and settings.unsigned == 'precise' -%}
        'Decimal0'
    {%- elif kind in ['timestamp', 'time'] -%}
        {%- set digits = {'connect': 3, 'microseconds': 6, 'nanoseconds': 9}.get(settings.times)
            or (6 if kind == 'time' and settings.times == 'adaptive_time_microseconds' else (sizes + [0 if type == 'datetime' else 6])[0]) -%}
        '{{ '' if digits <= 3 else 'Micro' if digits <= 6 else 'Nano' }}{{ kind | capitalize }}'
    {%- else -%}
        '{{ 'Date' if kind == 'date' }}'
    {%- endif -%}
{%- endmacro %}
