{#-
    Release 0.5.0 remembered no versions. Its rows have no `_remembered`, but these columns:
      _row_count  the number of the key's input rows
      _oldest     a hash of the order values of the key's oldest change
    The input replaces such rows if it still has that change. Otherwise a row of latest_state becomes a version without order values.
    That version is older than any change, but newer than the truncates that the upgrade finds. Those are marked `is_applied`.
-#}

{% macro columns_of_0_5() -%}
    {%- do return({'_row_count': 'bigint', '_oldest': 'int'}) -%}
{%- endmacro %}

{% macro state_of_upgrade(stored_runs) -%}
    {#- Whether some rows, or all rows, are still those of release 0.5.0. A run that reads no input upgrades nothing. -#}
    {%- set old_runs = stored_runs | selectattr('input_config_hash', 'none') | list -%}
    {%- do return({
        'has_old_rows': old_runs | length > 0,
        'has_only_old_rows': old_runs | length == 1 and stored_runs | length == 1 and not resequencer.is_partial_run(),
    }) -%}
{%- endmacro %}

{% macro upgrade_from_0_5(spec, feed, previous_run) -%}
    {#- dbt ignores new columns by default, so this alters the table before the model's query runs. -#}
    {%- if not (previous_run.exists and resequencer.is_building()) -%}{%- do return(none) -%}{%- endif -%}
    {%- if previous_run.upgrade.has_only_old_rows -%}
        {%- do resequencer._warn_of_lost_rows(spec, feed, previous_run) -%}
    {%- endif -%}
    {%- if '_remembered' not in previous_run.types -%}
        {%- set columns = resequencer.memory_columns().items() | map('join', ' ') | join(', ') -%}
        {%- set listed = resequencer.names_in_model() -%}
        {%- if '_oldest' in listed and '_remembered' not in listed -%}
            {%- do exceptions.raise_compiler_error(
                model.name ~ " lists the macro's internal columns in its contract or its SQL. Fix: add these to that list: " ~ columns
            ) -%}
        {%- endif -%}
        {%- do run_query('alter table ' ~ this ~ ' add columns (' ~ columns ~ ')') -%}
    {%- endif -%}
{%- endmacro %}

{% macro empty_columns_of_0_5(previous_run) -%}
    {#- A merge needs every column of an upgraded table. -#}
    {%- if '_oldest' in previous_run.types -%}
        {%- for name, type in resequencer.columns_of_0_5().items() %}{{ type }}(null) as {{ name }}, {% endfor -%}
    {%- endif -%}
{%- endmacro %}

{% macro sort_key_hash_of_0_5(feed, previous_run) -%}
    {#- SQL over an unread row: the value of `_oldest`, if the row is its key's oldest change. -#}
    {%- if previous_run.upgrade.has_old_rows -%}
        hash({{ resequencer.exact_json(feed.sort_key_of_0_5) }})
    {%- else -%}
        int(null)
    {%- endif -%}
{%- endmacro %}

{% macro debezium_sort_key_of_0_5() -%}
    {%- set position -%}
        cast(case
            when _dbz_row is not null then cast(_dbz_log.major as decimal(10, 0)) * 1e22BD + _dbz_log.minor * 1e8BD + _dbz_row
            else if(_dbz_op = 'r', _dbz_log.major, _dbz_log.minor)
        end as decimal(38, 0))
    {%- endset -%}
    {{ resequencer.numbered_parts([position, '_dbz_operation_rank', '_dbz_emitted_us', '_dbz_table']) }}
{%- endmacro %}

{% macro remembered_of_any_release(spec, previous_run) -%}
    {#- SQL over a stored row: the field `remembered`, and the fields that without_replaced_rows_of_0_5 reads. -#}
    {%- if previous_run.upgrade.has_old_rows -%}
        {%- set unknown_flags -%}
            transform(
                nvl({{ resequencer.stored_column('unknown_columns', previous_run.types) }}, array('')),
                name -> '{{ resequencer.unchanged_flag('') }}' || name
            )
        {%- endset -%}
        {%- set version = resequencer.with_stored_keys(resequencer.version_keys(), {'is_deleted': 'is_deleted', 'kept': unknown_flags}) -%}
        nvl({{ resequencer.stored_column('_remembered', previous_run.types) }}, to_json(array({{ version }}))) as remembered,
        _oldest as oldest,
        {% if spec.is_history %}is_current and {% endif %}not is_deleted as is_live
    {%- else -%}
        {{ resequencer.stored_column('_remembered', previous_run.types) }} as remembered
    {%- endif -%}
{%- endmacro %}

{% macro without_replaced_rows_of_0_5(rows, spec, previous_run) -%}
    {#- The rows of rows_of_changed_keys as a relation. A history cannot go on without a key's oldest change. -#}
    {%- if previous_run.upgrade.has_old_rows -%}
        (
            select * from (
                select
                    *,
                    array_contains(collect_set(change.sort_key_hash_of_0_5) over whole, max(stored.oldest) over whole) as has_oldest
                from {{ rows }}
                window whole as (partition by bucket, row_key)
            )
            where case
                when is_stored and has_oldest then false
                {%- if spec.is_history %}
                when not has_oldest then if(
                    has_changed {% if spec.truncated_when %}or changes_all and stored.is_live{% endif %},
                    raise_error({{ resequencer.sql_text(
                        'The input of ' ~ model.name ~ ' has lost rows of a key. Fix: restore them.'
                        ~ ' A --full-refresh would lose their history.'
                    ) }}),
                    false
                )
                {%- endif %}
                else true
            end
        )
    {%- else -%}
        {{ rows }}
    {%- endif -%}
{%- endmacro %}

{% macro _warn_of_lost_rows(spec, feed, previous_run) -%}
    {%- set effect -%}
        {%- if spec.is_history -%}
            The next change of such a key stops the run, unless you restore its rows.
        {%- else -%}
            Such a key's next change wins, even if it is older than the stored row.
        {%- endif -%}
    {%- endset -%}
    {%- set changes = resequencer.unread_changes(spec, feed, previous_run) -%}
    {%- if not resequencer.can_be_queried(feed.relation, [spec | string, feed.hashed | string]) -%}
        {%- do log(model.name ~ ' is being upgraded, and cannot check whether its input has lost rows of a key. ' ~ effect, info=true) -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set query -%}
        select count(*) from (
            select stored_key
            from (
                select {{ resequencer.struct_of(resequencer.named_columns(spec.key)) }} as stored_key, _row_count, _oldest
                from {{ this }} {% if spec.is_history %}where is_current{% endif %}
            ) as old_rows
            left join ({{ changes }}) as changes on not is_truncate and row_key = stored_key
            group by stored_key
            having count(row_key) < max(_row_count) or not max(sort_key_hash_of_0_5 <=> _oldest)
        )
    {%- endset -%}
    {%- set count = run_query(query).rows[0][0] -%}
    {%- if count -%}
        {%- do exceptions.warn(
            'Warning: the input of ' ~ model.name ~ ' has already lost rows of ' ~ count ~ ' of its keys. ' ~ effect
        ) -%}
    {%- endif -%}
{%- endmacro %}
