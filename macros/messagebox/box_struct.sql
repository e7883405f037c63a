{% macro box_struct(row, values=none) -%}
    {#- A new MessageBox row (box_types). `values` is {field: expression}, or a call block lists the fields. The others are null. -#}
    {%- set values = fields_of_select(caller(), box_types()[row]) if values is none else values -%}
    {%- set fields = [] -%}
    {%- for field in box_types()[row] -%}
        {%- do fields.append("'" ~ field | replace('`', '') ~ "', " ~ values.get(field, 'null')) -%}
    {%- endfor -%}
    {{- 'cast(named_struct(' ~ fields | join(', ') ~ ') as ' ~ box_type(row) ~ ')' -}}
{%- endmacro %}
