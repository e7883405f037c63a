{% macro _register_table(relation, folder) -%}
    {#-
        Registers the Delta table in a folder, if there is one. Only an answer that says "no table" counts as none: any other error stops
        the run.
    -#}
    {%- set problem = query_error('select 1 from delta.`' ~ folder.replace('`', '``') ~ '`') -%}
    {%- if problem is none -%}
        {%- do run_query('create table if not exists ' ~ relation ~ ' using delta location ' ~ sql_text(folder)) -%}
        {%- do adapter.cache_added(relation.incorporate(type='table', is_delta=true)) -%}
        {%- do log(
            'resequencer: The catalog did not list ' ~ relation ~ '. The table in ' ~ folder ~ ' is registered again, with all its rows.',
            info=true
        ) -%}
    {%- elif not modules.re.match(
        '\\[(PATH_NOT_FOUND|DELTA_PATH_DOES_NOT_EXIST|DELTA_MISSING_DELTA_TABLE|DELTA_TABLE_NOT_FOUND)\\]', problem
    ) -%}
        {%- do setting_error(
            'The catalog', 'does not list ' ~ relation ~ ', and its folder ' ~ folder ~ ' cannot be read as a Delta table: ' ~ problem,
            'restore the catalog (the metastore), or make the folder readable. Nothing has been written'
        ) -%}
    {%- endif -%}
{%- endmacro %}
