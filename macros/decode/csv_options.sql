{% macro csv_options(landing, corrupt='_corrupt', escape=none) -%}
    {#-
        The options by which Spark's functions read a line of CSV, as SQL: a map. `corrupt`: the field in which is a line that they cannot
        read. `escape` counts where the options have none.
    -#}
    {%- set options = dict({'timezone': 'UTC', 'escape': escape} if escape else {'timezone': 'UTC'}, **lower_options(landing)) -%}
    {%- do options.update({'mode': 'PERMISSIVE', 'columnnameofcorruptrecord': corrupt}) -%}
    {%- set pairs = [] -%}
    {%- for name, value in options.items() if name not in ['header', 'recursivefilelookup', 'pathglobfilter', 'encoding', 'charset'] -%}
        {%- do pairs.append(sql_text(name) ~ ', ' ~ sql_text(value)) -%}
    {%- endfor -%}
    {%- do return('map(' ~ pairs | join(', ') ~ ')') -%}
{%- endmacro %}
