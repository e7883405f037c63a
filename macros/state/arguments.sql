{% macro call_in_package(macro) -%}
    {#- Calls a macro from another project's model. There, dbt knows the package's macros only by their full names. -#}
    {%- set hidden = {} -%}
    {%- for name in resequencer -%}
        {%- do hidden.update({name: context[name]}) if name in context -%}
        {%- do context.update({name: resequencer[name]}) -%}
    {%- endfor -%}
    {%- set result = macro(*varargs) -%}
    {%- do context.update(hidden) -%}
    {%- do return(result) -%}
{%- endmacro %}

{% macro check_state_model(key, definitions, written) -%}
    {#-
        Checks the config of an incremental model. `key` is its unique key, and `written` has its columns. Only changed sequences are computed again,
        so each stored row must have one of the `definitions`, which are hashes of the arguments.
    -#}
    {%- do check_merge_config(key, written) -%}
    {%- if is_incremental() and run_query('select 1 from ' ~ this ~ ' where _definition not in (' ~ definitions | join(', ') ~ ') limit 1').rows -%}
        {%- do exceptions.raise_compiler_error(changed_arguments_error()) -%}
    {%- endif -%}
{%- endmacro %}
