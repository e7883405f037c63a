{% macro check_final_model(rule, names, input_names) -%}
    {#- A run reads the model's rows back, and its cursor passes the input. So a row that the model fails to store is lost. -#}
    {%- if not resequencer.is_incremental_model() -%}
        {%- if resequencer.is_building() -%}
            {%- do resequencer.warn_of_input(
                "Verdicts are final only in an incremental model. Fix: add the config of docs/final-verdicts.md, or leave out loaded_at."
            ) -%}
        {%- endif -%}
        {%- do return(none) -%}
    {%- endif -%}

    {#- These arguments are also computed on the stored rows, where they would describe the model's own files. -#}
    {%- set of_stored_rows = rule.sequence + rule.tiebreak + [rule.number, rule.is_last, rule.total, rule.loaded_at] -%}
    {%- for sql in of_stored_rows if modules.re.search('(?i)\\b(_metadata[.]|input_file_\\w+ *[(])', sql | string) -%}
        {%- do exceptions.raise_compiler_error(
            'With loaded_at, an argument cannot be ' ~ sql ~ '. Fix: select that as a column in the input, and give its name.'
        ) -%}
    {%- endfor -%}

    {%- if resequencer.model_lists_columns(names.last_run) or resequencer.model_filters_rows() -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ " must store all of the macro's rows and columns unchanged, because the next run reads them back."
            ~ ' Fix: filter, join and rename in a model downstream. This one may only add columns to a `select *`.'
        ) -%}
    {%- endif -%}

    {#- Iceberg would then miss a concurrent run that has added only settled rows. -#}
    {%- set only_pending = [] if config.get('file_format') == 'iceberg' else ['DBT_INTERNAL_DEST.' ~ names.verdict ~ " = 'pending'"] -%}
    {%- if resequencer.hides_stored_rows([names.row_key], only_pending) -%}
        {%- set error -%}
            The config incremental_predicates of {{ model.name }} could store a row twice. Fix: remove it
            {%- for predicate in only_pending %}, or give only this predicate: {{ predicate }}{% endfor %}.
        {%- endset -%}
        {%- do exceptions.raise_compiler_error(error) -%}
    {%- endif -%}
    {%- do resequencer.check_merge_config([names.row_key], names.values() | list, input_names, only_pending) -%}

    {%- if resequencer.is_partial_run() and resequencer.is_building() -%}
        {%- do log(model.name ~ ' gets no rows from a sample, because verdicts on a part of the input would be wrong.', info=true) -%}
    {%- endif -%}
{%- endmacro %}
