{% macro is_incremental_model() -%}
    {#- Unlike is_incremental(), this is also true in a model's first run. -#}
    {%- do return(execute and config.get('materialized') == 'incremental') -%}
{%- endmacro %}

{% macro is_incremental_run() -%}
    {#- is_incremental() fails in a unit test that has no `this`, and in a data test on Iceberg. -#}
    {%- do return(this is not none and model.resource_type != 'test' and is_incremental()) -%}
{%- endmacro %}

{% macro is_partial_run() -%}
    {#- Whether --sample or --empty hides rows of the input. dbt 2 gives no argument for them, but its whole command line. -#}
    {%- if dbt_version.startswith('1.') -%}
        {%- do return(true if invocation_args_dict.get('sample') or invocation_args_dict.get('empty') else false) -%}
    {%- endif -%}
    {%- set command = invocation_args_dict.get('invocation_command') or flags.INVOCATION_COMMAND -%}
    {%- if execute and not command -%}
        {%- do exceptions.raise_compiler_error('dbt ' ~ dbt_version ~ ' does not say whether this run has --sample. Fix: use dbt 1.') -%}
    {%- endif -%}
    {%- do return(modules.re.search(' --(sample|empty)\\b', command or '') is not none
        or env_var('DBT_ENGINE_SAMPLE', '') ~ env_var('DBT_SAMPLE', '') != '') -%}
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

{% macro refuse_whole_rebuilds(what) -%}
    {#- For a call with store or loaded_at in a model that is not incremental. -#}
    {%- if resequencer.is_building() -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' has store or loaded_at, but is materialized as ' ~ config.get('materialized') ~ ', so it would keep no ' ~ what
            ~ " whose input expires. Fix: give store='delta' and no other materialization, or leave out store and loaded_at."
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro check_merge_config(key, added_columns, user_columns=none, safe_predicates=[]) -%}
    {#-
        Stops an incremental model unless it merges all of the macro's rows by `key`, and updates the columns that the macro adds.
        `user_columns` has the other columns of the macro's result, if they are known.
    -#}
    {%- if not resequencer.is_incremental_model() -%}{%- do return(none) -%}{%- endif -%}
    {%- set strategy = config.get('incremental_strategy') or ('merge' if target.type == 'databricks' else 'append') -%}
    {%- if strategy != 'merge' or resequencer.configured_key() | sort != key | sort -%}
        {%- do exceptions.raise_compiler_error(
            'The model ' ~ this.identifier ~ ' does not merge by ' ~ key | join(' and ')
            ~ ", so give it the config incremental_strategy='merge', unique_key=" ~ key ~ " and file_format='delta' or 'iceberg'."
        ) -%}
    {%- endif -%}

    {%- do resequencer.check_kept_rows() -%}
    {%- do resequencer._check_skipped_columns(key, added_columns, user_columns) -%}
    {%- if resequencer.hides_stored_rows(key, safe_predicates) and resequencer.is_building() -%}
        {%- do resequencer.warn_of_input(
            'The config incremental_predicates is safe only if it holds for every stored row that a run can change.'
            ~ ' Otherwise the merge stores that row twice.'
        ) -%}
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

{% macro hides_stored_rows(key, safe_predicates=[]) -%}
    {#- Whether a predicate of the merge does more than repeat the comparison of a key column, and is not known to be safe. -#}
    {%- set predicates = resequencer._configured_list('incremental_predicates') + resequencer._configured_list('predicates') -%}
    {%- set safe = resequencer._plain_predicates(safe_predicates) -%}
    {%- for predicate in resequencer._plain_predicates(predicates) if predicate not in safe -%}
        {%- set sides = modules.re.findall('^\\w+[.](\\w+)(?:=|<=>)\\w+[.](\\w+)$', predicate) -%}
        {%- if not (sides and sides[0][0] == sides[0][1] and sides[0][0] in resequencer._plain_names(key)) -%}
            {%- do return(true) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(false) -%}
{%- endmacro %}

{% macro overtaken_error() -%}
    {%- do return(resequencer.sql_text(
        'Another run has written ' ~ model.name ~ ' since this one began, so this one has changed nothing. Fix: run it again.'
    )) -%}
{%- endmacro %}

{% macro stored_twice_error() -%}
    {%- do return(
        model.name ~ ' stores a key twice, which the config incremental_predicates can cause.'
        ~ ' Fix: delete the outdated row, and correct or remove that config. The key: '
    ) -%}
{%- endmacro %}

{% macro _check_skipped_columns(key, added_columns, user_columns) -%}
    {#- A merge may skip the key, and the columns that a select around the macro adds. -#}
    {%- set key = resequencer._plain_names(key) -%}
    {%- set added = resequencer._plain_names(added_columns) | reject('in', key) | list -%}
    {%- set of_user = resequencer._plain_names(user_columns or []) | reject('in', key) | list -%}
    {%- set updated = resequencer._plain_names(resequencer._configured_list('merge_update_columns')) -%}
    {%- set excluded = resequencer._plain_names(resequencer._configured_list('merge_exclude_columns')) | reject('in', key) | list -%}

    {%- for name in added if updated and name not in updated -%}
        {%- do resequencer._refuse_config('merge_update_columns', 'leave stale values in ' ~ name) -%}
    {%- endfor -%}
    {%- for name in excluded if name in added or name.startswith('_own_') -%}
        {%- do resequencer._refuse_config('merge_exclude_columns', 'leave stale values in ' ~ name) -%}
    {%- endfor -%}

    {%- set skipped = excluded | select('in', of_user if user_columns else excluded) | list -%}
    {%- if updated -%}
        {%- set skipped = (of_user if user_columns else ['the columns that it does not list']) | reject('in', updated) | list -%}
    {%- endif -%}
    {%- if skipped and resequencer.is_building() -%}
        {%- do resequencer.warn_of_input(
            'The merge skips ' ~ skipped | join(', ') ~ '. That is safe only if all input rows of one key have the same value there.'
        ) -%}
    {%- endif -%}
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

{% macro _plain_predicates(predicates) -%}
    {#- Case, white space and backticks count only inside a text. -#}
    {%- set plain = [] -%}
    {%- for predicate in predicates -%}
        {%- set pieces = [] -%}
        {%- for piece in predicate.split("'") -%}
            {%- do pieces.append(piece if loop.index is even else modules.re.sub('[\\s`]', '', piece | lower)) -%}
        {%- endfor -%}
        {%- do plain.append(pieces | join("'")) -%}
    {%- endfor -%}
    {%- do return(plain) -%}
{%- endmacro %}

{% macro is_incremental_delta_model() -%}
    {%- set default = 'delta' if target.type == 'databricks' else none -%}
    {%- do return(resequencer.is_incremental_model() and config.get('file_format', default) == 'delta') -%}
{%- endmacro %}
