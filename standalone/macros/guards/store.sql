{% macro configure_store(store, key, more={}) -%}
    {#- Makes the model an incremental one that merges by `key`. `more` has further configs. dbt takes them only while it parses. -#}
    {%- if store is none -%}{%- do return(none) -%}{%- endif -%}
    {%- do resequencer.check_argument(store in ['delta', 'iceberg'], 'store', store, "'delta' or 'iceberg'") -%}
    {%- if not resequencer.is_parsing_model() -%}{%- do return(none) -%}{%- endif -%}

    {#- The last call of config() wins, so this one leaves out the values that the model's own file sets. -#}
    {%- set written = resequencer.configs_in_model() -%}
    {%- for name, value in dict(
        more, materialized='incremental', file_format=store, incremental_strategy='merge', unique_key=key,
        on_schema_change='append_new_columns'
    ).items() if name not in written -%}
        {%- do config({name: value}) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro is_parsing_model() -%}
    {%- do return(not execute and model.resource_type == 'model') -%}
{%- endmacro %}
