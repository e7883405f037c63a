{% macro landing_place(landing) -%}
    {#-
        Interprets the path of a landing place for Spark:
          is_glob   the path has a wildcard
          folder    the part of the path before the first wildcard (_qualified_folder)
          glob      a regular expression for the rest of the path
          is_sink   a streaming file sink writes there. Spark then lists the sink's log (_spark_metadata) and not the folder
          path      a path by which Spark lists the files that really exist
          obstacles the entries of a local folder that Spark cannot list (python/resequencer/reading/folders.py)
    -#}
    {%- set fixed = modules.re.match('(?:[^\\\\{}*?\\[\\]]*(?:/|$))?', landing.path).group() -%}
    {%- set is_glob = fixed != landing.path -%}
    {%- set folder = _qualified_folder(landing, fixed) -%}
    {%- set log = dict(landing, path=landing.path ~ '/_spark_metadata') -%}
    {%- set is_sink = not is_glob and query_error('select path from ' ~ landing_relation('binaryFile', log)) is none -%}
    {%- set is_local = folder.scheme == 'file' and has_session() -%}
    {%- set obstacles = adapter.listing_obstacles(folder.path, landing.path[fixed | length:]) if is_local else {} -%}
    {%- do return({
        'is_glob': is_glob, 'folder': folder, 'glob': _glob_pattern(landing.path[fixed | length:]),
        'is_sink': is_sink, 'path': obstacles.get('detour') or landing.path ~ ('{/}' if is_sink else ''), 'obstacles': obstacles,
    }) -%}
{%- endmacro %}
