{% macro is_long_run() -%}
    {#- Whether this run has lasted long enough to say what it is at, and somebody hears it: a shorter one only says what it came to. -#}
    {%- do return(execute and not flags.QUIET and seconds_of_run() * 1000000 >= settings().progress_after_us) -%}
{%- endmacro %}
