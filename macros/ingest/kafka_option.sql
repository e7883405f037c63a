{% macro kafka_option(landing, name) -%}
    {#- An option of the landing's, in whichever case it is written; none where it is not given. -#}
    {%- for option, value in landing.options.items() if option | lower == name | lower -%}{%- do return(value) -%}{%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}
