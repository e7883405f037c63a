{% macro plan_out_of_range_times(landing, file) -%}
    {#-
        How to read a Parquet file whose times are outside Spark's range (milliseconds that exceed 63 bits as
        microseconds): {table, fields}. In the table, those times are numbers at any depth, and fields is its select
        list. None if the file has another problem.
    -#}
    {%- set view = create_landing_view('parquet', landing, [file]) -%}
    {%- set path = sql_text(file.path) -%}
    {%- set described = describe_columns(view.name) if view is not none else [] -%}
    {%- set columns, fields, wrong = {}, [], [] -%}
    {%- for column in described -%}
        {%- set name = quoted_name(column.name) -%}
        {%- set times = _times_as_numbers(name, column.type, []).times -%}
        {#- Each time is tested alone, because the times in one struct may have different units. -#}
        {%- for time in times -%}
            {%- set other_times = times | reject('eq', time) | list -%}
            {%- set alone = {column.name: _times_as_numbers(name, column.type, other_times).type} -%}
            {%- set trial_table = _create_landing_table(file, alone) -%}
            {%- do wrong.append(time) if not can_read_every_value(trial_table, alone, [file]) -%}
        {%- endfor -%}
        {%- set read = _times_as_numbers(name, column.type, wrong) -%}
        {%- do columns.update({column.name: read.type}) -%}
        {%- do fields.append(read.value ~ ' as ' ~ name) -%}
    {%- endfor -%}

    {%- if not wrong -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set table = _create_landing_table(file, columns) -%}
    {#- Spark counts the rows of both from the footer. -#}
    {%- set counts = [] -%}
    {%- for relation in [landing_relation('parquet', landing, [file]), table] -%}
        {%- set query -%}
            select cast(count(*) as string) from {{ relation }} where _metadata.file_path = {{ path }}
        {%- endset -%}
        {%- do counts.append(run_query(query).rows[0][0]) -%}
    {%- endfor -%}

    {%- set is_readable = counts[0] == counts[1] and can_read_every_value(table, columns, [file]) -%}
    {%- do return({'table': table, 'fields': fields | join(', ')} if is_readable else none) -%}
{%- endmacro %}

{% macro _times_as_numbers(value, type, numbers) -%}
    {#-
        How to read a Parquet value (SQL, with its type from describe_columns) with some of its times as milliseconds:
          times  the names of all times in it; `numbers` is a subset of these
          type   its type with bigint in place of those times
          value  SQL that turns each into a string: the time, or the number if it is out of Spark's range
    -#}
    {%- if value in numbers -%}
        {%- set time -%}
            named_struct('at', timestamp_millis({{ value }}))
        {%- endset -%}
        {%- set text -%}
            case
                when {{ value }} between -9223372036854775 and 9223372036854775
                    then get_json_object({{ as_json(time) }}, '$.at')
                else cast({{ value }} as string)
            end
        {%- endset -%}
        {%- do return({'times': [value], 'type': 'bigint', 'value': text}) -%}
    {%- endif -%}

    {%- set element = '_in_' ~ local_md5(value) -%}
    {%- if type.name == 'array' -%}
        {%- set inner = _times_as_numbers(element, type.element_type, numbers) -%}
        {%- set converted -%}
            transform({{ value }}, {{ element }} -> {{ inner.value }})
        {%- endset -%}
        {%- do return(dict(inner, type='array<' ~ inner.type ~ '>', value=converted)) -%}

    {%- elif type.name == 'map' -%}
        {%- set inner = _times_as_numbers(element, type.value_type, numbers) -%}
        {%- set converted -%}
            transform_values({{ value }}, (_key, {{ element }}) -> {{ inner.value }})
        {%- endset -%}
        {%- set map_type = 'map<' ~ type_as_ddl(type.key_type) ~ ',' ~ inner.type ~ '>' -%}
        {%- do return(dict(inner, type=map_type, value=converted)) -%}

    {%- elif type.name == 'struct' -%}
        {%- set times, types, values = [], [], [] -%}
        {%- for field in type.fields -%}
            {%- set inner = _times_as_numbers(value ~ '.' ~ quoted_name(field.name), field.type, numbers) -%}
            {%- do times.extend(inner.times) -%}
            {%- do types.append(quoted_name(field.name) ~ ':' ~ inner.type) -%}
            {%- do values.append(sql_text(field.name) ~ ', ' ~ inner.value) -%}
        {%- endfor -%}
        {%- set converted -%}
            case when {{ value }} is not null then named_struct({{ values | join(', ') }}) end
        {%- endset -%}
        {%- do return({'times': times, 'type': 'struct<' ~ types | join(',') ~ '>', 'value': converted}) -%}
    {%- endif -%}

    {%- set times = [value] if type.name.startswith('timestamp') else [] -%}
    {%- do return({'times': times, 'type': type_as_ddl(type), 'value': value}) -%}
{%- endmacro %}

{% macro _create_landing_table(file, columns) -%}
    {#-
        Creates a table over a Parquet file to read it with other types, and returns its name. Spark cannot apply a
        schema to a file that is named in a query, and a view has no _metadata. `drop_landing_tables` drops the table.
        The file is not changed.
    -#}
    {%- set tables = run_cache().setdefault('landing_tables', []) -%}
    {%- set name = api.Relation.create(
        database=this.database, schema=this.schema,
        identifier='resequencer__landing_' ~ invocation_id.replace('-', '') ~ '_' ~ tables | length
    ) | string -%}
    {%- do tables.append(name) -%}

    {#- Spark reports a path URL-encoded, with a plus left as it is. -#}
    {%- set query -%}
        select url_decode({{ sql_text(file.path.rsplit('/', 1)[0].replace('+', '%2B')) }})
    {%- endset -%}
    {%- set folder = run_query(query).rows[0][0] -%}

    {%- set statement -%}
        create table {{ name }} (
            {%- for column, type in columns.items() %}
            {{ quoted_name(column) }} {{ type }}{{ ',' if not loop.last }}
            {%- endfor %}
        )
        using parquet
        options (recursiveFileLookup 'true')
        location {{ sql_text(folder) }}
    {%- endset -%}
    {%- do run_query(statement) -%}
    {%- do return(name) -%}
{%- endmacro %}

{% macro drop_landing_tables() -%}
    {#- Drops the tables of `_create_landing_table`. Their files are kept. -#}
    {%- for name in run_cache().pop('landing_tables', []) -%}
        {%- do run_query('drop table if exists ' ~ name) -%}
    {%- endfor -%}
{%- endmacro %}
