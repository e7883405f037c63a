{% macro after_step(name) -%}
    {#- This project's adapter calls it as a step has been computed that several others read. -#}
    {%- do say('step ' ~ name.rpartition('__')[2] ~ ' is computed') -%}
{%- endmacro %}
