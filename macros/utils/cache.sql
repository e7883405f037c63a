{% macro run_cache() -%}
    {#-
        A mapping that all models and hooks of one dbt command share. It lies in dbt's `graph`. That outlives the command if the parsed
        project is reused, so the mapping of an earlier command is dropped. Values for one model alone belong in dbt's `context`.
    -#}
    {%- set caches = graph.setdefault('_resequencer_cache', {}) -%}
    {%- for invocation in caches | list if invocation != invocation_id -%}{%- do caches.pop(invocation, none) -%}{%- endfor -%}
    {%- do return(caches.setdefault(invocation_id, {})) -%}
{%- endmacro %}

{% macro cached(name, make, arguments=[]) -%}
    {#- The result of the macro `make`, computed once per command and arguments. A result from dbt's parse is not used in the run. -#}
    {%- set cache, key = run_cache().setdefault('results', {}), name ~ execute ~ local_md5(arguments | string) -%}
    {%- if key not in cache -%}
        {%- do cache.setdefault(key, make(*arguments)) -%}
    {%- endif -%}
    {%- do return(cache[key]) -%}
{%- endmacro %}

{% macro cached_rows(query) -%}
    {#- The rows of a query that runs once per command. Use it for data that no model changes, such as types. -#}
    {%- do return(cached('rows', run_query, [query]).rows) -%}
{%- endmacro %}
