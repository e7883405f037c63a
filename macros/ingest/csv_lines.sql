{% macro csv_lines(landing, files) -%}
    {#- The lines of CSV files that are neither empty rows nor comments, as text_lines has them. -#}
    {%- set options = lower_options(landing) -%}
    {%- set empty = ' \t' ~ options.get('sep', options.get('delimiter', ',')).replace('\\t', '\t') -%}
    select * from ({{ text_lines(landing, files) }}) as lines
    where trim(both {{ sql_text(empty) }} from value) <> ''
    {%- if options.get('comment') %} and not startswith(value, {{ sql_text(options.comment) }}){% endif %}
{%- endmacro %}
