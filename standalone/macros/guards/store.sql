{% macro configure_store(store, key, more={}) -%}
    {#- Makes the model an incremental one that merges by `key`. `more` has other configs. dbt takes them only while it parses. -#}
    {%- if store is none -%}{%- do return(none) -%}{%- endif -%}
    {%- do resequencer.check_argument(store in ['delta', 'iceberg'], 'store', store, "'delta' or 'iceberg'") -%}
    {%- if not resequencer.is_parsing_model() -%}{%- do return(none) -%}{%- endif -%}

    {#- The last call of config() wins, so this one leaves out the values that the model's own file sets. -#}
    {%- set written = resequencer.configs_in_model() -%}
    {%- for name, value in dict({
        'materialized': 'incremental', 'file_format': store, 'incremental_strategy': 'merge', 'unique_key': key,
        'on_schema_change': 'append_new_columns',
    }, **more).items() if name not in written -%}
        {%- do config({name: value}) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro statistics_config(store, columns, more_on_delta=[]) -%}
    {#-
        The config that gives these columns statistics. Table properties are given as `options`,
        because the config tblproperties would replace those of the user's project. dbt 2 refuses `options`, so it gets none.
    -#}
    {%- if not (resequencer.is_parsing_model() and dbt_version.startswith('1.')) -%}{%- do return({}) -%}{%- endif -%}
    {%- set options = {} -%}
    {%- if store == 'iceberg' -%}
        {#- Iceberg's statistics cost little, but cover only the first 100 columns. -#}
        {%- for name in columns -%}{%- do options.update({'write.metadata.metrics.column.' ~ name: 'full'}) -%}{%- endfor -%}
    {%- elif store == 'delta' and 'delta.dataSkipping' not in resequencer.model_code()
        and 'liquid_clustered_by' not in resequencer.configs_in_model() -%}
        {#- Statistics for all columns would take a fifth of a large run. -#}
        {%- do options.update({'delta.dataSkippingStatsColumns': (columns + more_on_delta) | unique | join(',')}) -%}
    {%- endif -%}
    {%- do return({'options': options} if options else {}) -%}
{%- endmacro %}

{% macro is_parsing_model() -%}
    {%- do return(not execute and model.resource_type == 'model') -%}
{%- endmacro %}
