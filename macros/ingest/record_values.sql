{% macro record_values(relation, files) -%}
    {#-
        SQL for the columns of Parquet files that the decoder reads, as names and texts. The decoder then need not parse raw_record.
        None if only the JSON gives the right texts, or if the files are too small to repay the query for their columns.
    -#}
    {%- if tried_columns() or files | map(attribute='size') | map('int') | sum < 2 ** 22 -%}{%- do return(none) -%}{%- endif -%}
    {%- set types, entries = {}, [] -%}
    {%- for column in run_query('describe query select * from ' ~ relation).rows -%}
        {%- do types.update({column[0] | lower: column[1]}) -%}
    {%- endfor -%}
    {%- for file in files -%}{%- do types.update(dict.fromkeys(file.partitions | map('lower'), 'folder')) -%}{%- endfor -%}
    {%- set time_format = "yyyy-MM-dd'T'HH:mm:ss.SSSSSS" -%}
    {%- set as_text = dict(dict.fromkeys(['tinyint', 'smallint', 'int', 'bigint', 'boolean'], 'cast(@ as string)'), **{
        'absent': 'cast(null as string)',
        'string': 'make_valid_utf8(@)',
        'map<string,string>': as_json('@'),
        'timestamp_ntz': 'date_format(@, ' ~ sql_text(time_format) ~ ')',
        'timestamp': 'date_format(@, ' ~ sql_text(time_format ~ 'XXX') ~ ')',
    }) -%}
    {%- for name in text_names({}) -%}
        {%- set type = types.get(name | lower, 'absent') -%}
        {%- if type not in as_text or (type.startswith('timestamp') and session_setting('spark.sql.session.timeZone') != 'UTC') -%}
            {%- do return(none) -%}
        {%- endif -%}
        {%- do entries.append('struct(' ~ sql_text(name) ~ ' as key, ' ~ as_text[type].replace('@', quoted_name(name)) ~ ' as value)') -%}
    {%- endfor -%}
    {%- do return('array(' ~ entries | join(', ') ~ ')') -%}
{%- endmacro %}
