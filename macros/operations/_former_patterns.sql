{% macro _former_patterns() -%}
    {#- As _subscription_patterns, of all versions that there have been, where this run is a rebuild that routes by them; else none. -#}
    {%- set versions = model_relation('resequencer__subscription_versions') -%}
    {%- set former = [] -%}
    {%- if flags.FULL_REFRESH and settings().route_by != 'newest' and versions is not none -%}
        {%- for row in run_query('select distinct definition from ' ~ versions ~ " where definition like '%pattern%'").rows -%}
            {%- do former.append(fromjson(row[0])) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return(_subscription_patterns(former)) -%}
{%- endmacro %}
