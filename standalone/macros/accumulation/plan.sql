{% macro plan_of_accumulation(relation, call) -%}
    {#-
        The checked_accumulation, with all that accumulated_rows needs as constants. It stops at a call or an edit that would do harm.
          releases, cursor  see consumers/
          types             the type of each entry. It is empty if dbt compiles without a connection
          step_types        the type that each step gives. It is empty if the input's columns are unknown
          has_all_rows      whether no position of a sequence may be missing
          run               the number of this run
          summary           the valid_summary, if the query can read it in place of the model's older rows
          has_upkeep        whether the post-hook should compact the model or write its summary
    -#}
    {%- do resequencer.allow_deep_query() -%}
    {%- do resequencer.refuse_incremental_model('accumulate without store', "give store='delta'") if call.store is none -%}
    {%- set releases = resequencer.releases_of(relation, call.prefix, needs_runs=call.store is not none) -%}
    {%- set types = resequencer._types_of_initial(call.initial) -%}
    {%- do resequencer._check_names(call, releases) if releases.columns -%}
    {%- set step_types = resequencer._types_of_step(call, releases, types) if releases.columns and resequencer.is_building() else {} -%}

    {%- set cursor = resequencer.cursor_of_consumer(releases) -%}
    {%- set has_all_rows = releases.id is not none and not resequencer.is_partial_run() -%}
    {%- set stored = resequencer.size_of_model(this, releases.names.state_run) if releases.names.state_run in cursor.types
        else {'run': 0, 'table_rows': 0} -%}
    {%- if resequencer.is_building() -%}
        {%- do resequencer._check_accumulating_model(call, releases) if resequencer.is_incremental_model() -%}
        {%- do resequencer._check_continued_states(call, releases, cursor.types, stored.run) if cursor.types -%}
        {%- do resequencer._check_whole_sequences(call, releases) if has_all_rows and not stored.run -%}
        {%- do resequencer.allow_new_columns(releases.columns, cursor.types) if cursor.types -%}
        {%- do resequencer.prepare_databricks_table(cursor.types) -%}
    {%- endif -%}

    {%- do return(dict(
        call, releases=releases, cursor=cursor, types=types, step_types=step_types, has_all_rows=has_all_rows, run=stored.run + 1,
        **resequencer.upkeep_of_states(call, cursor.types, stored)
    )) -%}
{%- endmacro %}

{% macro _types_of_initial(initial) -%}
    {%- if not execute or invocation_args_dict.get('introspect') is false -%}{%- do return({}) -%}{%- endif -%}
    {%- set types = resequencer._types_of_entries(initial, '') -%}
    {%- for name, type in types.items() -%}
        {%- do resequencer.check_argument(
            not modules.re.search('(^|[<:,])void\\b(?!:)', type), 'initial of ' ~ name, initial[name],
            'a value with a type, such as cast(null as string) or cast(array() as array<int>)'
        ) -%}
    {%- endfor -%}
    {%- do return(types) -%}
{%- endmacro %}

{% macro _types_of_step(call, releases, types) -%}
    {#- Spark names any other mistake in the step here, before dbt drops or writes a table. -#}
    {%- set state = 'cast(null as ' ~ resequencer.type_of_state(types) ~ ')' -%}
    {%- set rows -%}
        from (select struct(*) as row, {{ state }} as previous, {{ state }} as state from ({{ resequencer.unread_releases(releases, {}) }}))
    {%- endset -%}
    {#- The further column makes an aggregate an error. -#}
    {%- set given = resequencer._types_of_entries(call.step, ', previous ' ~ rows) -%}
    {%- for name, type in types.items() if not resequencer.can_fit(given[name], type) -%}
        {%- do exceptions.raise_compiler_error(
            'The step of ' ~ name ~ ' gives the type ' ~ given[name] ~ ', but initial gives ' ~ type
            ~ '. Fix: change one of them. The fields of a struct need the same names.'
        ) -%}
    {%- endfor -%}
    {%- do return(given) -%}
{%- endmacro %}

{% macro _types_of_entries(entries, rows) -%}
    {%- set query -%}
        (select {% for sql in entries.values() %}{{ sql }}
            as _type_{{ loop.index }}{{ ', ' if not loop.last }}{% endfor %} {{ rows }})
    {%- endset -%}
    {%- do return(dict(zip(entries, resequencer.types_of_columns(query).values()))) -%}
{%- endmacro %}

{% macro _check_names(call, releases) -%}
    {%- set position = releases.names.release_position -%}
    {%- set columns = releases.columns | list + ([releases.names.run_id] if releases.id else []) -%}
    {%- do resequencer.check_argument(
        position in columns, 'relation', releases.relation | string, 'a model of resequence, or a consumer that stores ' ~ position
    ) -%}
    {%- for name, read in call.reads.items() -%}
        {%- do resequencer.check_fields(name, 'row', read, columns, 'The row has') -%}
        {%- if name | lower in columns | map('lower') -%}
            {%- do exceptions.raise_compiler_error(
                'The state ' ~ name ~ ' has the name of a column of ' ~ releases.relation ~ '. Fix: give the state another name.'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_accumulating_model(call, releases) -%}
    {#- The next run reads the rows back, so none may be dropped, changed or replaced. -#}
    {%- set names = releases.names -%}
    {%- set strategy = [config.get('incremental_strategy')] + resequencer.configured_key() -%}
    {%- if strategy[0] != 'append' and strategy != ['merge', names.state_run] -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' must keep every row, because the next run continues from it.'
            ~ ' Fix: remove its configs incremental_strategy and unique_key, and select the newest rows in a model downstream.'
        ) -%}
    {%- endif -%}
    {%- set needed = [names.release_position, names.settled_run, names.run_id, names.state_run, names.state_definition] -%}
    {%- do resequencer.check_kept_rows() -%}
    {%- do resequencer.check_kept_columns(call.sequence + call.step | list + needed, {}, releases.columns | list) -%}
{%- endmacro %}

{% macro _check_continued_states(call, releases, stored_types, run) -%}
    {%- set names = releases.names -%}
    {%- do resequencer.types_of_own_table(names.state_definition) if names.state_definition not in stored_types -%}
    {%- set query -%}
        select {{ names.state_definition }} from {{ this }} where {{ names.state_run }} = {{ run }} limit 1
    {%- endset -%}
    {%- for row in run_query(query).rows if row[0] != call.definition -%}
        {%- do exceptions.raise_compiler_error(
            'The argument sequence, initial or step of ' ~ model.name ~ ' has changed, so its stored states no longer follow from them.'
            ~ ' Fix: restore it, or run this model once with --full-refresh.'
        ) -%}
    {%- endfor -%}
    {#- An insert would convert the values in silence. Iceberg stores the two smallest whole types as int. -#}
    {%- set small = '\\b(tiny|small)(?=int\\b)' -%}
    {%- for name, type in releases.columns.items()
        if modules.re.sub(small, '', resequencer.stored_type(name, stored_types) or type) != modules.re.sub(small, '', type) -%}
        {%- do exceptions.raise_compiler_error(
            'The column ' ~ name ~ ' has changed its type to ' ~ type ~ ', but ' ~ model.name ~ ' stores '
            ~ resequencer.stored_type(name, stored_types) ~ '. Fix: alter that column, or run this model once with --full-refresh.'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_whole_sequences(call, releases) -%}
    {#- The query stops at missing rows, too. But dbt may have dropped the stored table by then. -#}
    {%- set names, position = releases.names, releases.names.release_position -%}
    {%- do resequencer.checked_definition(releases.relation, call.sequence, names) if releases.is_model -%}
    {%- if resequencer.is_incremental_model() and load_relation(this) and not resequencer.is_replaced_in_one_commit() -%}
        {%- set query -%}
            select raise_error({{ resequencer.missing_rows_error(releases.relation, '_state_key') }})
            from (
                select {{ resequencer.key_of_state(call.sequence) }} as _state_key, max({{ position }}) > count({{ position }}) as _lacks
                from {{ releases.relation }}
                group by 1
            )
            where _lacks
        {%- endset -%}
        {%- do run_query(query) -%}
    {%- endif -%}
{%- endmacro %}
