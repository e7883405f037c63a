{% macro debezium_column(name, type, settings) -%}
    {#-
        A declared column. `kind` and `result` are its kind and its type, or those of an array's items. `spark_type` is the whole type.
        `encoding` is SQL for how an event without a schema has sent it: the name of a Kafka Connect type, and a decimal's scale.
    -#}
    {%- set parts = modules.re.split(' as (?=decimal *[(][0-9, ]+[)]$)', type | string | trim | lower) -%}
    {%- set is_array = parts[0].endswith('[]') -%}
    {%- set declared = modules.re.sub('(\\[\\])+$', '', parts[0]) -%}
    {%- set kind = resequencer._kind_of_type(declared) -%}
    {%- do resequencer.check_argument(kind, 'columns.' ~ name, type, "the database's own type, or text for the value as it is sent") -%}

    {%- set result, scale = kind, none -%}
    {%- if kind == 'unsigned' -%}
        {%- set result, scale = 'decimal(20,0)', 0 -%}
    {%- elif kind == 'decimal' -%}
        {%- set sizes = resequencer._sizes_of((parts[1:] + [declared]) | first, settings) or [38, 18] -%}
        {%- set scale = (sizes + [0])[1] -%}
        {%- set result = 'decimal(' ~ [sizes[0], 38] | min ~ ',' ~ scale ~ ')' -%}
    {%- endif -%}
    {%- set item_type = {'time': 'string', 'bits': 'binary'}.get(kind, result) -%}

    {%- do return({
        'name': name, 'kind': kind, 'is_array': is_array, 'scale': scale, 'can_be_large': is_array or kind in ['string', 'binary'],
        'spark_type': 'array<' ~ item_type ~ '>' if is_array else item_type,
        'result': result, 'encoding': resequencer._encoding_by_database(declared, settings),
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
    {%- if name == 'bit' and (resequencer._sizes_of(type, {}) + [1])[0] > 1 -%}{%- do return('bits') -%}{%- endif -%}
    {%- if name == 'bit' -%}{%- do return('boolean') -%}{%- endif -%}
    {%- for types in [common] + resequencer.debezium_databases().values() | map(attribute='types') | list -%}
        {%- for kind, names in types.items() if modules.re.fullmatch(names, name) -%}{%- do return(kind) -%}{%- endfor -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _sizes_of(type, settings) -%}
    {%- if type == 'money' -%}{%- do return([19, settings['money.fraction.digits'] | int]) -%}{%- endif -%}
    {%- do return(modules.re.findall('[(,] *([0-9]+)', type) | map('int') | list) -%}
{%- endmacro %}

{% macro _encoding_by_database(type, settings) -%}
    {%- set usual, unusual = resequencer._encoding_of(type, settings), [] -%}
    {%- for database, entry in resequencer.debezium_databases().items() -%}
        {%- for pattern, other in entry.sent_as.items() if modules.re.fullmatch(pattern, type) -%}
            {%- if resequencer._encoding_of(other, settings) != usual -%}
                {%- do unusual.append("'" ~ database ~ "', " ~ resequencer._encoding_of(other, settings)) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- if not unusual -%}{%- do return(usual) -%}{%- endif -%}
    {#- No check could see a time of day with the wrong unit. So it is unreadable if the database is not known. -#}
    {%- if usual == "'Time'" -%}{%- do unusual.append("'', ''") -%}{%- endif -%}
    {%- do return('decode(_database, ' ~ unusual | join(', ') ~ ', ' ~ usual ~ ')') -%}
{%- endmacro %}

{% macro _encoding_of(type, settings) -%}
    {%- set kind, sizes = resequencer._kind_of_type(type), resequencer._sizes_of(type, settings) -%}
    {%- if kind == 'decimal' and settings['decimal.handling.mode'] == 'precise' -%}
        'Decimal{% if sizes %}{{ (sizes + [0])[1] }}{% endif %}'
    {%- elif kind == 'unsigned' and settings['bigint.unsigned.handling.mode'] == 'precise' -%}
        'Decimal0'
    {%- elif kind in ['timestamp', 'time'] -%}
        {%- set digits = resequencer._digits_of_seconds(type, kind, sizes, settings['time.precision.mode']) -%}
        '{% if digits > 6 %}Nano{% elif digits > 3 %}Micro{% endif %}{{ kind | capitalize }}'
    {%- elif kind == 'date' -%}
        'Date'
    {%- else -%}
        ''
    {%- endif -%}
{%- endmacro %}

{% macro _digits_of_seconds(type, kind, sizes, mode) -%}
    {%- set of_mode = {'connect': 3, 'microseconds': 6, 'nanoseconds': 9} -%}
    {%- if mode in of_mode -%}{%- do return(of_mode[mode]) -%}{%- endif -%}
    {%- if kind == 'time' and mode == 'adaptive_time_microseconds' -%}{%- do return(6) -%}{%- endif -%}
    {%- if type == 'datetime' -%}{%- do return(0) -%}{%- endif -%}
    {%- do return((sizes + [6]) | first) -%}
{%- endmacro %}
