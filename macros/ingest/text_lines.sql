{% macro text_lines(landing, files) -%}
    {#-
        The lines of the new files: file_path, place (ascending along the file), value. A broken file gives the lines before the fault. A
        byte order mark is removed.
    -#}
    {%- for is_readable in [true, false] -%}
        {%- set group = files | selectattr('is_readable', 'equalto', is_readable) | list -%}
        {#- Spark lists the files again. Lines that Python has not surveyed may be unfinished. -#}
        {%- set sizes = group | map(attribute='size') | unique | join(', ') if group | selectattr('plan') | list | length == group | length
            else none -%}
        {%- set grown = "raise_error(_metadata.file_path || ' has changed during the run. Nothing is loaded, and the next run"
        " reads it.')" -%}
        {#- Spark would start a task, and write a file, for every 32 small files. -#}
        {%- set tasks = 16 + group | length // 2000 + group | map(attribute='size') | map('int') | sum // 2 ** 26 -%}
        {%- if group %}
    {{ 'union all' if not is_readable and group | length < files | length }}
    select{{ ' /*+ coalesce(' ~ tasks ~ ') */' if group | length > 1000 }}
        _metadata.file_path as file_path,
        {{ 'if(_metadata.file_size in (' ~ sizes ~ '), ' ~ place_in_file() ~ ', ' ~ grown ~ ')' if sizes else place_in_file() }} as place,
        {{ 'value' if landing.format == 'text' else "case when startswith(value, '\ufeff') then substr(value, 2) else value end as value" }}
    from {{ landing_relation('text', landing, group) }}
    where _metadata.file_path in ({{ file_paths(group) }})
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}
