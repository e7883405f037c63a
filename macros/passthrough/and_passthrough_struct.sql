{% macro and_passthrough_struct(of, of_ledger=true) -%}
    {#- A struct keeps the user's names apart from the working columns of resequencer__handover. -#}
    {%- set fields = [] -%}
    {%- for column in passthrough_columns() -%}
        {%- set value = _passthrough_value(column, of ~ '.passthrough') if of_ledger else of ~ '.' ~ quoted_name(column.alias) -%}
        {%- do fields.append(sql_text(column.alias) ~ ', ' ~ value) -%}
    {%- endfor -%}
    {%- do return(and_passthrough('named_struct(' ~ fields | join(', ') ~ ') as passthrough')) -%}
{%- endmacro %}
