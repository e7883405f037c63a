{% macro listing_rows(landing, place, query) -%}
    {#-
        The rows of a query over landing_listing; none where the place has been emptied. Spark finds no path for a glob without
        a match, nor for an empty folder of an object store. A local folder that is missing is an error: it may be an unmounted disk.
    -#}
    {%- set rows = query_or_none(query) -%}
    {%- if rows is not none -%}
        {%- do return(rows) -%}
    {%- endif -%}
    {%- set problem = query_error(query) -%}
    {%- if problem is none -%}
        {%- do return(run_query(query).rows) -%}
    {%- elif 'PATH_NOT_FOUND' not in problem or (place.folder.scheme == 'file' and not place.is_glob and not place.obstacles.get('detour')) -%}
        {%- do setting_error(
            landing.setting, 'cannot be read: ' ~ problem, 'use an existing folder, file or glob, with options that Spark supports'
        ) -%}
    {%- endif -%}
    {%- do return(none) -%}
{%- endmacro %}
