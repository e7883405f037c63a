{% macro text_lines(landing, files) -%}
    {#- The lines of readable files: file_path, place (ascending along the file), value. A byte order mark is removed. -#}
    {#- Spark lists the files again. Lines that Python has not surveyed may be unfinished. -#}
    {%- set sizes = none if files | rejectattr('plan') | list else files | map(attribute='size') | unique | join(', ') -%}
    {%- set grown = "raise_error(_metadata.file_path || ' has changed during the run. Nothing is loaded, and the next run reads it.')" -%}
    {#- Spark would start a task, and write a file, for every 32 small files. -#}
    {%- set tasks = 16 + files | length // 2000 + files | map(attribute='size') | map('int') | sum // 2 ** 26 %}
    select{{ ' /*+ coalesce(' ~ tasks ~ ') */' if files | length > 1000 }}
        _metadata.file_path as file_path,
        {{ 'if(_metadata.file_size in (' ~ sizes ~ '), ' ~ place_in_file() ~ ', ' ~ grown ~ ')' if sizes else place_in_file() }} as place,
        {{ 'value' if landing.format == 'text' else "case when startswith(value, '\ufeff') then substr(value, 2) else value end as value" }}
    from {{ landing_relation('text', landing, files) }}
    where _metadata.file_path in ({{ file_paths(files) }})
{%- endmacro %}
