{% macro memory_columns() -%}
    {#- The columns that let an incremental model outlive its input. columns_for_next_run describes them. -#}
    {%- do return({'_remembered': 'string', '_last_run': 'string', '_last_load': 'bigint'}) -%}
{%- endmacro %}

{% macro stored_model(relation, asked, sender) -%}
    {#-
        The facts about an incremental model that its next query needs as constants:
          remembers     whether the result has the columns for the next run
          types         the stored columns. It is empty in a first run
          definitions   the accepted_hashes of the arguments that must not change
          reading       a hash of the other arguments. If it changes, the whole input is read again
          cursor        the newest load that was read with these arguments
          is_unread     the condition for the input rows to read
          truncates     JSON arrays of the stored truncates
          ignores_load  whether rows that differ only in the column loaded_at are equal
          has_old_rows  whether some rows have no remembered versions, as release 0.5.0 wrote them
          is_upgrade    whether that is true of all rows
    -#}
    {%- set stored = {
        'remembers': resequencer.is_incremental_model() or resequencer.is_incremental_run(),
        'definitions': resequencer.accepted_hashes(*(sender.definition or [asked.key, asked.order_by, asked.truncated_when, asked.track])),
        'reading': resequencer.definition_hash(
            relation | string, resequencer.shape_of_values(asked, sender), asked.loaded_at, config.get('on_schema_change') or 'ignore'
        ),
        'types': {}, 'cursor': none, 'is_unread': 'true', 'truncates': [],
        'ignores_load': asked.loaded_at is not none, 'has_old_rows': false, 'is_upgrade': false,
    } -%}
    {%- if resequencer.is_incremental_model() and is_incremental() -%}
        {%- do stored.update({'types': resequencer.types_of_own_table('_definition')}) -%}
        {%- do resequencer._add_earlier_runs(stored, asked) -%}
    {%- endif -%}

    {%- if asked.loaded_at and stored.cursor is none and resequencer.can_be_queried(relation, [asked.loaded_at]) -%}
        {%- set loads = '(select ' ~ asked.loaded_at ~ ' as load from ' ~ relation ~ ')' -%}
        {%- do resequencer.check_load_type(resequencer.types_of_columns(loads)['load'], asked) -%}
    {%- elif asked.loaded_at and resequencer.can_be_queried(relation, [asked.loaded_at]) and not resequencer.is_partial_run() -%}
        {%- do resequencer.warn_of_restarted_loads(relation, asked, stored) -%}
    {%- endif -%}
    {%- if stored.types and resequencer.is_partial_run() -%}
        {%- do stored.update({'is_unread': 'false', 'is_upgrade': false}) -%}
    {%- endif -%}
    {%- if stored.types and resequencer.is_building() -%}
        {%- do resequencer.upgrade_state_model(relation, asked, stored, sender) -%}
    {%- endif -%}
    {%- do return(stored) -%}
{%- endmacro %}

{% macro shape_of_values(asked, sender) -%}
    {#- A hash of everything that decides which values an input row gives. A sample can change the values of upstream models. -#}
    {%- do return(resequencer.definition_hash(
        asked.own, asked.filled, asked.deleted_when, asked.changed_at, sender.get('decoding'), resequencer.is_partial_run()
    )) -%}
{%- endmacro %}

{% macro stored_column(name, stored) -%}
    {#- SQL for a column of the model, or null if the model lacks it. -#}
    {%- do return(resequencer.quoted_name(name) if name | lower in stored.types | map('lower') | list else 'null') -%}
{%- endmacro %}

{% macro _add_earlier_runs(stored, asked) -%}
    {%- set query -%}
        select
            string({{ resequencer.stored_column('_last_run', stored) }}),
            int({{ resequencer.stored_column('_definition', stored) }}),
            bigint(max({{ resequencer.stored_column('_last_load', stored) }})),
            boolean(max({{ resequencer.stored_column('is_tied', stored) }}))
        from {{ this }}
        group by 1, 2
    {%- endset -%}
    {%- set rows = run_query(query).rows -%}
    {%- for text, definition, load, has_ties in rows -%}
        {%- set run = fromjson(text or '{}') -%}
        {%- if definition is not none and definition | int not in stored.definitions -%}
            {%- do exceptions.raise_compiler_error(resequencer.changed_arguments_error()) -%}
        {%- endif -%}
        {%- if not run -%}
            {%- do stored.update({'has_old_rows': true, 'is_upgrade': rows | length == 1}) -%}
        {%- endif -%}
        {%- if run.get('truncates') -%}
            {%- do stored.truncates.append(run.truncates) -%}
        {%- endif -%}
        {#- Stored versions may differ only in their load time, and a merge cannot make them one. -#}
        {%- if asked.is_history and has_ties and not run.get('ignores_load') -%}
            {%- do stored.update({'ignores_load': false}) -%}
        {%- endif -%}
        {%- if run.get('reading') == stored.reading and load is not none and (stored.cursor is none or load > stored.cursor) -%}
            {%- do stored.update({'cursor': load | int, 'load_type': run.load_type}) -%}
            {%- do stored.update({'is_unread': resequencer.is_from_cursor_on(load | int, run.load_type, asked)}) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}
