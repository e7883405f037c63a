{% macro _file_contents(landing, files, skips_faulty=false) -%}
    {#- A query of file_path and content of remote files, which Python cannot open itself. None for local files. -#}
    {%- if files[0].place.folder.scheme == 'file' -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set reading = dict(landing, options=dict(landing.options, ignoreCorruptFiles=skips_faulty)) -%}
    {%- do return(
        'select _metadata.file_path as file_path, content from ' ~ landing_relation('binaryFile', reading, files)
        ~ ' where _metadata.file_path in (' ~ file_paths(files) ~ ')'
    ) -%}
{%- endmacro %}
