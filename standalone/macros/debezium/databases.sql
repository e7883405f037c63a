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
    {%- set commit_before -%}
        try_cast(replace(replace(
            if(startswith(origin.sequence, '[n'), null, substring_index(origin.sequence, ',', 1)), '['
        ), '"') as bigint)
    {%- endset -%}
    {%- do return({
        'postgresql': {
            'connectors': ['postgresql', 'postgres'],
            'fields': ['lsn', 'sequence'],
            'log': ['greatest(' ~ commit_before ~ ', ' ~ lsn ~ ')', lsn],
            'position': ['0L', lsn],
            'types': {
                'smallint': 'int2|smallserial', 'int': 'int4|serial', 'bigint': 'int8|bigserial|oid|interval',
                'float': 'float4', 'double': 'float8',
                'binary': 'bytea', 'timestamp': 'timestamptz',
                'string': 'citext|bpchar|uuid|jsonb|hstore|ltree|inet|cidr|macaddr8?|timetz'
                    ~ '|time with time zone|(int4|int8|num|ts|tstz|date)range',
            },
            'sent_as': {},
        },
        'mysql': {
            'connectors': ['mysql', 'mariadb'],
            'fields': ['file', 'pos', 'row'],
            'log': ["try_cast(substring_index(origin.file, '.', -1) as bigint)", 'try_cast(origin.pos as bigint)'],
            'types': {
                'smallint': 'tinyint( unsigned)?', 'int': 'mediumint( unsigned)?|smallint unsigned|year',
                'bigint': '(int|integer) unsigned',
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
