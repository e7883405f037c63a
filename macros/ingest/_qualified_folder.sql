{% macro _qualified_folder(landing, path) -%}
    {#-
        Resolves a path without wildcards to {scheme, path, pattern}. The pattern matches as many leading parts of a file's URL.
        Only Spark knows its working folder and default file system, and it names them only for a path that does not exist.
    -#}
    {%- set name = 'absent-' ~ invocation_id -%}
    {%- set absent = {'format': landing.format, 'options': {}, 'path': (path ~ '/' if path and not path.endswith('/') else path) ~ name} -%}
    {%- set problem = query_error('select path from ' ~ landing_relation('binaryFile', absent)) -%}
    {%- set found = modules.re.search('([A-Za-z][\\w+.-]*):(?://[^/]*)?(/.*)?/' ~ name, problem or '') -%}
    {%- if not found -%}
        {%- do setting_error(
            landing.setting, 'cannot be read: ' ~ problem, 'use an existing folder, file or glob, with options that Spark supports'
        ) -%}
    {%- endif -%}
    {%- set folder = found.group(2) or '' -%}
    {%- do return({'scheme': found.group(1), 'path': folder, 'pattern': '^[^:]+:(?://[^/]*)?(?:/[^/]+){' ~ folder.count('/') ~ '}'}) -%}
{%- endmacro %}
