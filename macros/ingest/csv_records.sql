{% macro csv_records(landing, files) -%}
    {#- Queries like landing_records for CSV files with one record per line, one query per header. All values stay strings. -#}
    {%- set queries = [] -%}
    {%- for group in csv_groups(landing, files) -%}
        {%- set columns = [] -%}
        {%- for name in group.names -%}{%- do columns.append(quoted_name(name) ~ ' string') -%}{%- endfor -%}
        {#- Spark puts a line that it cannot read into this column. Its name is longer than all others. -#}
        {%- set corrupt = '_' * (1 + group.names | map('length') | max) -%}
        {%- set parsed = 'from_csv(value, ' ~ sql_text((columns + [corrupt ~ ' string']) | join(', ')) ~ ', '
            ~ csv_options(landing, corrupt, group.escape) ~ ')' -%}
        {%- set is_foreign = group.rows and (group.names | length == 1 or '\x00' in group.names | join)
            and modules.re.search('[;\t|\x00]', group.names | join) -%}
        {%- set query -%}
    select
        file_path,
        place,
        value as raw_record,
        case
            when {{ 'false' if is_foreign else 'true' }} {{ 'and value rlike ' ~ sql_text(group.rows) if group.rows }}
                and get_json_object(parsed, '$.{{ corrupt }}') is null then parsed
        end as record_json,
        cast(null as string) as fault,
        true as is_readable,
        cast(null as bigint) as line
    from (
        select *, {{ tried_text(as_json(parsed)) }} as parsed
        from ({{ csv_lines(landing, group.files) }}) as lines
        {% if group.first_line is not none -%} where make_valid_utf8(value) <> {{ sql_text(group.first_line) }} {%- endif %}
    ) as parsed_lines
        {%- endset -%}
        {%- do queries.append(query) -%}
    {%- endfor -%}
    {%- do return(queries) -%}
{%- endmacro %}
