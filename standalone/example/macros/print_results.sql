{% macro print_results(results) -%}
    {#- Prints the first rows of each built model that has the meta entry print_by. -#}
    {%- for result in results if execute and result.status == 'success' and result.node.config.meta.get('print_by') -%}
        {%- do print('\n' ~ result.node.name ~ ': ' ~ result.node.description) -%}
        {%- do print_table(result.node.relation_name, result.node.config.meta) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro print_table(table, meta) -%}
    {#- The columns that begin with _ are internal. -#}
    {%- set names, widths = [], [] -%}
    {%- set shown = meta.get('print_columns', ['*']) | join(', ') -%}
    {%- for column in run_query('describe query select ' ~ shown ~ ' from ' ~ table) if not column[0].startswith('_') -%}
        {%- do names.append(column[0]) -%}
    {%- endfor -%}
    {%- set query -%}
        select {% for name in names %}nvl(string(`{{ name }}`), ''){{ ', ' if not loop.last }}{% endfor %}
        from {{ table }} order by {{ meta.print_by }} limit 20
    {%- endset -%}
    {%- set rows = [names, ['-'] * names | length] + run_query(query).rows | list -%}

    {%- for at in range(names | length) -%}
        {%- do widths.append(rows | map(attribute=at) | map('length') | max) -%}
    {%- endfor -%}
    {%- for row in rows -%}
        {%- set filler = '-' if loop.index == 2 else ' ' -%}
        {%- set line -%}|{% for cell in row %} {{ cell.ljust(widths[loop.index0], filler) }} |{% endfor %}{%- endset -%}
        {%- do print(line) -%}
    {%- endfor -%}
{%- endmacro %}
