{% macro chosen_rows(table, columns, argument, given) -%}
    {#-
        The rows of one sequence or key that an operation changes.
          condition  SQL for these rows
          names      the table's columns that the condition reads
          shown      the columns and their values, for a message
    -#}
    {%- set values = [] if given is none else given if given is sequence and given is not string else [given] -%}
    {%- set plain, shown = [], [] -%}
    {%- for column, value in zip(columns, values) -%}
        {#- YAML has already turned 1.10 into 1.1, and 007 into 7. -#}
        {%- set type = resequencer.types_of_columns('(select ' ~ column ~ ' as value from ' ~ table ~ ')').value -%}
        {%- do resequencer.check_argument(
            value is string or value is none or not (value is float or modules.re.match('string|(var)?char', type)), argument, given,
            'in quotes, because YAML changes values such as 1.10 and 007'
        ) -%}
        {%- set is_fraction = value is string and modules.re.match('decimal|double|float', type) -%}
        {%- do plain.append(modules.re.sub('([.][0-9]*[1-9])0+$|[.]0+$', '\\1', value) if is_fraction else value) -%}
        {%- do shown.append(column ~ ' = ' ~ ('null' if value is none else resequencer.sql_text(value) if value is string else value)) -%}
    {%- endfor -%}

    {%- set condition = resequencer.rows_with_values(columns, argument, plain if values | length == columns | length else given) -%}
    {%- set stored = resequencer.types_of_columns(table) -%}
    {%- set names = stored | reject('in', resequencer.columns_not_named_in(stored, columns)) | list -%}
    {%- do return({'condition': condition, 'names': names, 'shown': shown | join(' and ')}) -%}
{%- endmacro %}

{% macro lacking_columns(rows, types) -%}
    {#- The columns of the chosen_rows that are not among another table's types_of_columns. -#}
    {%- set lacking = [] -%}
    {%- for name in rows.names if not resequencer.stored_type(name, types) -%}{%- do lacking.append(name) -%}{%- endfor -%}
    {%- do return(lacking) -%}
{%- endmacro %}
