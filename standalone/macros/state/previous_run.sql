{% macro stored_state(spec, feed) -%}
    {#- The entries `exists`, `types` and `runs` of previous_state_run. -#}
    {%- set exists = resequencer.is_incremental_model() and is_incremental() -%}
    {%- set types = resequencer.types_of_own_table('_definition') if exists else {} -%}
    {%- set runs = resequencer.stored_state_runs(spec, this, types) -%}
    {%- if runs | map(attribute='definition') | reject('none') | reject('in', resequencer.definition_hashes(feed)) | list -%}
        {%- do exceptions.raise_compiler_error(resequencer.changed_arguments_error()) -%}
    {%- endif -%}
    {%- do return({'exists': exists, 'types': types, 'runs': runs}) -%}
{%- endmacro %}

{% macro previous_state_run(spec, feed, stored) -%}
    {#-
        The `previous_run`: the facts about an incremental model that its next query needs as constants.
          is_incremental   whether the result has the columns for the next run. That is also true in a first run
          exists           whether there is a stored table to continue
          types            its columns as {name: type}
          key_count        its number of keys
          lowest_bucket    the lowest bucket of its keys, if the run needs that
          truncates        SQL for its truncates, as a JSON array of arrays
          order_types      the types of its order values
          cursor           see state_cursor
          unread_filter    the condition for the input rows that this run reads
          ignores_load     whether rows that differ only in the column loaded_at are equal
          ignored_columns  the columns that this leaves out of a comparison
          runs             see stored_state_runs
        Only a migration changes these:
          rows                   the relation with the stored rows
          rewrites_all           whether the run writes every key
          has_applied_truncates  whether the stored rows already show the truncates that this run reads
    -#}
    {%- set exists, types, runs = stored.exists, stored.types, stored.runs -%}

    {#- A run with other arguments has read other values, so its cursor does not count. -#}
    {%- set equal_runs = runs | selectattr('input_config_hash', 'eq', resequencer.input_config_hash(spec, feed)) | list -%}
    {#- Release 0.6.0 could store a load time of the future, so its cursor counts only until there is a newer one. -#}
    {%- set trusted_runs = equal_runs | rejectattr('order_types', 'none') | list or equal_runs -%}
    {#- The key with the lowest bucket has the newest digest. -#}
    {%- set lowest = runs | rejectattr('lowest_bucket', 'none') | sort(attribute='lowest_bucket') | first -%}
    {%- set digest = fromjson(lowest.digest) if lowest and lowest.digest and lowest in trusted_runs else none -%}
    {%- set cursor = resequencer.state_cursor(spec, feed, trusted_runs, digest) -%}
    {#- The tied versions of a history may differ only in their load time, and a merge cannot make them one. -#}
    {%- set has_such_ties = spec.is_history and runs | selectattr('has_ties') | rejectattr('ignores_load') | list -%}
    {%- set ignores_load = spec.loaded_at is not none and not has_such_ties -%}
    {%- set truncates = runs | map(attribute='truncates') | select | unique(case_sensitive=true) | list if runs
        else resequencer.noted_truncates() if exists and spec.truncated_when else [] -%}
    {%- set json = resequencer.sql_text('[' ~ truncates | join(',') ~ ']') -%}

    {%- do return({
        'is_incremental': resequencer.is_incremental_model() or resequencer.is_incremental_run(),
        'exists': exists,
        'types': types,
        'key_count': runs | sum(attribute='key_count'),
        'lowest_bucket': lowest.lowest_bucket if lowest else none,
        'truncates': resequencer.with_sortable_texts(json, feed, runs) if truncates else json,
        'order_types': resequencer._stored_order_types(runs, resequencer.order_values(spec, feed), types),
        'cursor': cursor,
        'unread_filter': 'false' if exists and resequencer.is_partial_run() else cursor.unread_filter,
        'ignores_load': ignores_load,
        'ignored_columns': resequencer._columns_of_load(spec) if ignores_load else [],
        'runs': runs,
        'rows': this,
        'rewrites_all': false,
        'has_applied_truncates': false,
    }) -%}
{%- endmacro %}

{% macro changed_arguments_error() -%}
    {%- do return(
        model.name ~ ' was built with other arguments. Fix: restore them, or run this model once with --full-refresh.'
    ) -%}
{%- endmacro %}

{% macro stored_state_runs(spec, table, types) -%}
    {#- One entry per value of `_last_run`. It has the last_run_keys, and facts about the rows with that value. -#}
    {%- if not types -%}{%- do return([]) -%}{%- endif -%}
    {%- set query -%}
        select to_json(struct(
            string({{ resequencer.stored_column('_last_run', types) }}) as last_run,
            int({{ resequencer.stored_column('_definition', types) }}) as definition,
            bigint(max({{ resequencer.stored_column('_last_load', types) }})) as load,
            boolean(max({{ resequencer.stored_column('is_tied', types) }})) as has_ties,
            {%- if spec.truncated_when or spec.loaded_at %}
            {%- set bucket = resequencer.bucket_of(resequencer.struct_of(resequencer.named_columns(spec.key))) %}
            min({{ 'if(is_current, ' ~ bucket ~ ', null)' if spec.is_history else bucket }}) as lowest_bucket,
            {%- else %}
            null as lowest_bucket,
            {%- endif %}
            {% if spec.is_history %}count_if(is_current){% else %}count(*){% endif %} as key_count
        ), map('ignoreNullFields', 'false'))
        from {{ table }}
        group by string({{ resequencer.stored_column('_last_run', types) }}), int({{ resequencer.stored_column('_definition', types) }})
    {%- endset -%}
    {%- set runs = [] -%}
    {%- for row in run_query(query).rows -%}
        {%- set run = fromjson(row[0]) -%}
        {%- set last_run = fromjson(run.pop('last_run') or '{}') -%}
        {%- for name, key in resequencer.last_run_keys().items() -%}{%- do run.update({name: last_run.get(key)}) -%}{%- endfor -%}
        {%- do runs.append(run) -%}
    {%- endfor -%}
    {%- do return(runs) -%}
{%- endmacro %}

{% macro _stored_order_types(runs, order_values, types) -%}
    {%- for run in runs if run.order_types is not none -%}{%- do return(run.order_types) -%}{%- endfor -%}
    {%- if order_values and '_remembered' in types and resequencer.is_building() -%}
        {%- for row in run_query('select left(_remembered, 10000) from ' ~ this ~ " where _remembered <> '[]' limit 1").rows -%}
            {%- do return(resequencer.order_types_in_json(row[0], order_values)) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return([]) -%}
{%- endmacro %}

{% macro _columns_of_load(spec) -%}
    {#- The chosen columns that only show loaded_at, which may cast its column. -#}
    {%- set cast_columns = modules.re.findall('(?i)^\\w+[(]([\\w`]+)(?: as \\w+)?[)]$', spec.loaded_at) -%}
    {%- set name, found = (cast_columns + [spec.loaded_at]) | first | trim('`'), [] -%}
    {%- for column, sql in (spec.columns or {name: name}).items() if sql | string | trim('`') | lower == name | lower -%}
        {%- do found.append(column) -%}
    {%- endfor -%}
    {%- do return(found) -%}
{%- endmacro %}
