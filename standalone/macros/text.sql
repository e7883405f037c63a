{% macro text_literal(text) -%}
    {#- Spark would substitute ${name} even within quotes. -#}
    {%- do return("'" ~ text.replace('\\', '\\\\').replace("'", "\\'").replace('${', '$\\{') ~ "'") -%}
{%- endmacro %}

{% macro text_literals(texts) -%}
    {% for text in texts %}{{ resequencer.text_literal(text) }}{{ ', ' if not loop.last }}{% endfor %}
{%- endmacro %}

{% macro pattern_of_text(text) -%}
    {#- A regular expression that matches exactly this text. It avoids backslashes where it can, because dbt-glue halves them. -#}
    {%- for one in text | list -%}
        {{ '\\' ~ one if one in '\\^[]' else '[' ~ one ~ ']' if one in '.*$|?+(){}' else one }}
    {%- endfor -%}
{%- endmacro %}

{% macro backquoted(name) -%}
    {%- do return('`' ~ name.replace('`', '``') ~ '`') -%}
{%- endmacro %}

{% macro struct_of(fields) -%}
    {#- SQL for a struct of {name: SQL}. -#}
    struct({% for name, sql in fields.items() -%}
        {%- set alias = resequencer.backquoted(name) -%}
        {{ sql }}{{ ' as ' ~ alias if sql not in [alias, 'own.' ~ alias] }}{{ ', ' if not loop.last }}
    {%- endfor %})
{%- endmacro %}

{% macro names_where(conditions) -%}
    {#- SQL for an array of the names whose condition is true, from {name: SQL}. -#}
    filter(array(
        {%- for name in conditions %}if({{ conditions[name] }}, {{ resequencer.text_literal(name) }}, null), {% endfor -%}
    string(null)), _name -> _name is not null)
{%- endmacro %}
