{% macro check_final_model(rule, names, input_names) -%}
    {#- A run reads the model's rows back, and its cursor passes the input. So a row that the model fails to store is lost. -#}
    {%- if not resequencer.is_incremental_model() -%}
        {%- do resequencer.refuse_whole_rebuilds('verdict') -%}
        {%- do return(none) -%}
    {%- endif -%}

    {#- Over the stored rows, these would describe the model's own files. -#}
    {%- for sql in resequencer.arguments_over_stored_rows(rule) if modules.re.search('(?i)\\b(_metadata[.]|input_file_\\w+ *[(])', sql) -%}
        {%- do exceptions.raise_compiler_error(
            'With final verdicts, an argument cannot be ' ~ sql ~ '.'
            ~ ' Fix: let the loader store that value as a column, and give its name. In a view, it changes when the files are compacted.'
        ) -%}
    {%- endfor -%}

    {%- for name in input_names if '`' in name and resequencer.is_incremental_delta_model() and resequencer.is_building() -%}
        {%- do exceptions.raise_compiler_error(
            "Delta cannot merge the column " ~ name ~ ', because its name has a backtick. Fix: rename it in the input.'
        ) -%}
    {%- endfor -%}

    {%- do resequencer.check_kept_columns(resequencer.arguments_over_stored_rows(rule), names, input_names) -%}

    {%- set predicates = resequencer._allowed_predicates(names) -%}
    {%- if resequencer.hides_stored_rows([names.row_key], predicates) -%}
        {%- set error -%}
            The config incremental_predicates of {{ model.name }} could store a row twice. Fix: remove it
            {%- for predicate in predicates[:1] %}, or give only this predicate: {{ predicate }}{% endfor %}.
        {%- endset -%}
        {%- do exceptions.raise_compiler_error(error) -%}
    {%- endif -%}
    {%- do resequencer.check_merge_config([names.row_key], names.values() | list, input_names, predicates) -%}

    {%- if resequencer.is_partial_run() and resequencer.is_building() -%}
        {%- do log(model.name ~ ' gets no rows from a sample, because verdicts on a part of the input would be wrong.', info=true) -%}
    {%- endif -%}
{%- endmacro %}

{% macro can_correct_failures(names) -%}
    {%- do return(not resequencer.hides_stored_rows([names.row_key], resequencer._allowed_predicates(names)[:1])) -%}
{%- endmacro %}

{% macro _allowed_predicates(names) -%}
    {#- On Iceberg, a predicate would hide a concurrent run that has added only settled rows. dbt-spark ignores target_alias. -#}
    {%- set alias = (target.type not in ['spark', 'sparksession'] and config.get('target_alias')) or 'DBT_INTERNAL_DEST' -%}
    {%- do return([] if config.get('file_format') == 'iceberg' else resequencer.safe_predicates(alias, names)) -%}
{%- endmacro %}

{% macro check_stored_rows(stored) -%}
    {#- A model that is more than the call stores how many rows the macro gave. Fewer rows may also mean that the user has erased some. -#}
    {%- if stored.row_count is none or not resequencer.is_building() -%}{%- do return(none) -%}{%- endif -%}
    {%- set counts = 'The macro gave ' ~ stored.row_count ~ ' rows in the last run, but '
        ~ model.name ~ ' has ' ~ stored.stored_rows ~ '.' -%}
    {%- if stored.stored_rows > stored.row_count -%}
        {%- do exceptions.raise_compiler_error(
            counts ~ ' Fix: delete the further copies of each _row_key, and move the join around the macro to a model downstream.'
        ) -%}
    {%- elif stored.stored_rows < stored.row_count -%}
        {%- do resequencer.warn_of_input(
            counts ~ ' Unless you have deleted the others, the model drops rows, and later verdicts are wrong.'
            ~ ' Fix: move the filter or the join around the macro to a model downstream.'
        ) -%}
    {%- endif -%}
{%- endmacro %}
