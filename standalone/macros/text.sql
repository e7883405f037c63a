{% macro text_literal(text) -%}
    {#- Spark would substitute ${name} even within quotes. -#}
    {%- do return("'" ~ text.replace('\\', '\\\\').replace("'", "\\'").replace('${', '$\\{') ~ "'") -%}
{%- endmacro %}

{% macro backquoted(name) -%}
    {%- do return('`' ~ name.replace('`', '``') ~ '`') -%}
{%- endmacro %}

{% macro struct_of(fields) -%}
    {#- SQL for a struct of {name: SQL}. -#}
    struct({% for name in fields %}{{ fields[name] }} as {{ resequencer.backquoted(name) }}{{ ', ' if not loop.last }}{% endfor %})
{%- endmacro %}

{% macro names_where(conditions) -%}
    {#- SQL for an array of the names whose condition is true, from {name: SQL}. -#}
    filter(array(
        {%- for name in conditions %}if({{ conditions[name] }}, {{ resequencer.text_literal(name) }}, null), {% endfor -%}
    string(null)), _name -> _name is not null)
{%- endmacro %}
