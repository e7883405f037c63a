{% macro is_incremental_model() -%}
    {#- Unlike is_incremental(), this is also true in a model's first run. -#}
    {%- do return(execute and config.get('materialized') == 'incremental') -%}
{%- endmacro %}

{% macro is_incremental_run() -%}
    {#- is_incremental() fails in a unit test that has no `this`. -#}
    {%- do return(this is not none and is_incremental()) -%}
{%- endmacro %}

{% macro is_partial_run() -%}
    {#- Whether --sample or --empty hides rows of the input. -#}
    {%- do return(true if invocation_args_dict.get('sample') or invocation_args_dict.get('empty') else false) -%}
{%- endmacro %}

{% macro configured_key() -%}
    {%- do return(resequencer._configured_list('unique_key')) -%}
{%- endmacro %}

{% macro types_of_own_table(needed) -%}
    {#- The stored model's columns. It must have the column `needed`, which only an incremental build writes. -#}
    {%- set types = resequencer.types_of_columns(this) -%}
    {%- if needed not in types and resequencer.is_building() -%}
        {%- do exceptions.raise_compiler_error(
            'The table ' ~ this ~ ' lacks the column ' ~ needed ~ ', so this macro cannot continue it.'
            ~ " Fix: select all of the macro's columns in the model, and run it once with --full-refresh."
        ) -%}
    {%- endif -%}
    {%- do return(types) -%}
{%- endmacro %}

{% macro refuse_incremental_model(what, instead="use materialized='table' or 'view'") -%}
    {%- if resequencer.is_incremental_model() -%}
        {%- do exceptions.raise_compiler_error(what ~ ' would leave stale rows in an incremental model, so ' ~ instead ~ '.') -%}
    {%- endif -%}
{%- endmacro %}

{% macro check_merge_config(key, written) -%}
    {#- Stops an incremental model unless it merges whole rows by `key`. `written` has the macro's columns, if they are known. -#}
    {%- if not resequencer.is_incremental_model() -%}{%- do return(none) -%}{%- endif -%}
    {%- set strategy = config.get('incremental_strategy') or ('merge' if target.type == 'databricks' else 'append') -%}
    {%- if strategy != 'merge' or resequencer.configured_key() | sort != key | sort -%}
        {%- do exceptions.raise_compiler_error(
            'The model ' ~ this.identifier ~ ' does not merge by ' ~ key | join(' and ')
            ~ ", so give it the config incremental_strategy='merge', unique_key=" ~ key ~ " and file_format='delta' or 'iceberg'."
        ) -%}
    {%- endif -%}

    {%- do resequencer._check_predicates(resequencer._plain_names(key)) -%}
    {%- if written or resequencer.is_building() -%}
        {%- do resequencer._check_updated_columns(resequencer._plain_names(key), resequencer._plain_names(written or [])) -%}
    {%- endif -%}

    {#- dbt-spark ignores these configs. -#}
    {%- for name, harm in {
        'not_matched_by_source_action': 'change or delete the rows that a run leaves out because they are up to date',
        'matched_condition': 'skip updates',
        'skip_matched_step': 'skip updates',
        'not_matched_condition': 'skip new rows',
        'skip_not_matched_step': 'skip new rows',
    }.items() if config.get(name) and target.type not in ['spark', 'sparksession'] -%}
        {%- if config.get(name) | string | lower != ('false' if name.startswith('skip') else 'true') -%}
            {%- do resequencer._refuse_config(name, harm) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_predicates(key) -%}
    {#- A predicate is harmless if it repeats the comparison of a key column. -#}
    {%- for name in ['incremental_predicates', 'predicates'] -%}
        {%- for predicate in resequencer._plain_names(resequencer._configured_list(name)) -%}
            {%- set sides = modules.re.findall('^dbt_internal_\\w+[.](\\w+) *(?:=|<=>) *dbt_internal_\\w+[.](\\w+)$', predicate) -%}
            {%- if not (sides and sides[0][0] == sides[0][1] and sides[0][0] in key) -%}
                {%- do resequencer._refuse_config(name, 'hide stored rows from the merge, which would then store them twice') -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_updated_columns(key, written) -%}
    {#- The merge may skip the key, and the columns that the model adds to the macro's. -#}
    {%- set updated = resequencer._plain_names(resequencer._configured_list('merge_update_columns')) -%}
    {%- for name in (written or ['the other columns']) if updated and name not in updated + key -%}
        {%- do resequencer._refuse_config('merge_update_columns', 'leave stale values in ' ~ name) -%}
    {%- endfor -%}
    {%- for name in resequencer._plain_names(resequencer._configured_list('merge_exclude_columns')) -%}
        {%- if name not in key and (not written or name in written or name.startswith('_own_')) -%}
            {%- do resequencer._refuse_config('merge_exclude_columns', 'leave stale values in ' ~ name) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _refuse_config(name, harm) -%}
    {%- do exceptions.raise_compiler_error('The config ' ~ name ~ ' of ' ~ model.name ~ ' would ' ~ harm ~ '. Fix: remove that config.') -%}
{%- endmacro %}

{% macro _configured_list(name) -%}
    {%- set value = config.get(name) or [] -%}
    {%- do return([value] if value is string else value | list) -%}
{%- endmacro %}

{% macro _plain_names(names) -%}
    {%- do return(names | map('replace', '`', '') | map('trim') | map('lower') | list) -%}
{%- endmacro %}
