{% macro state_query(spec, feed, previous_run, schema, guard) -%}
    {#-
        latest_state or state_history of a relation, from the input to the result. stored_format.sql has the format that a model stores.
          spec          the arguments and the columns (spec.sql)
          feed          how to read the input: plain rows or Debezium's events (feed.sql)
          previous_run  what an incremental model has stored (previous_run.sql)
          schema        how the input's types compare with the stored ones (schema_checks.sql)
          guard         the result of check_refresh
        A change is an input row. A version is a distinct change of a key. A state is the key's values as of one version.
        A bucket is a hash of a key. Only the keys up to `last_bucket` store the truncates for later runs (truncates.sql).
        A lateral subquery changes no rows. It keeps a deep stage within the limit of Spark's analyzer.
        The CTEs begin with an underscore, because Spark 3.5 refuses a name that the user's model has too.
    -#}
    select * from (
    with _changes as (

        -- One row per input row that this run reads. With loaded_at, a later run leaves out the old loads that have not changed.
        {{ resequencer.unread_changes(spec, feed, previous_run, schema) }}

    ),

    {% if spec.truncated_when -%}
    _truncates as (

        -- One row, with the array of the truncates that this run and all earlier ones have read.
        {{ resequencer.known_truncates(spec, feed, previous_run) }}

    ),

    {% endif -%}
    {% if previous_run.exists -%}
    _changed_keys as (

        -- The changes and the stored rows of each key whose changes differ from those that the last run read.
        -- A new truncate changes every key. The other keys end here, so dbt's merge leaves their rows as they are.
        {{ resequencer.rows_of_changed_keys(spec, feed, previous_run) }}

    ),

    _versions as (

        -- The changes, and the versions that the stored rows remember. A corrected change replaces its remembered version.
        select * from {{ resequencer.lateral_subquery(resequencer.read_and_recalled_versions(spec, feed, previous_run, schema)) }}

    ),
    {%- else -%}
    _versions as (

        -- A view, a table and a first run have only the changes.
        {{ resequencer.first_versions(spec, feed, previous_run) }}

    ),
    {%- endif %}

    {% if feed.bad_rows == 'check_in_query' -%}
    _bad_loads as (

        -- The run stops if most of its new changes are bad.
        {{ resequencer.bad_loads_of_state(spec, feed, previous_run) }}

    ),

    {% endif -%}
    _distinct_versions as (

        -- Equal changes of a key become one version. The feed then settles the order of each key's versions.
        {{ feed.in_final_order(resequencer.distinct_versions(feed, previous_run), feed) }}

    ),

    _states as (

        -- One row per version, with the key's values at that point and their period. A truncate adds a deleted version.
        select * from {{ resequencer.lateral_before_spark_4(resequencer.states_of_versions(
            '_distinct_versions', spec.truncated_when and '_truncates', spec,
            is_ended=resequencer.is_ended_by_truncate(feed), has_unreliable_times=feed.has_unreliable_times,
            passes_truncates='bucket <= last_bucket'
        )) }}

    ){{ ', _result as (' if guard }}

    -- state_history has every state, and latest_state has the newest one of each key.
    select
        state.*,
        is_deleted,
        {%- if spec.is_history %}
        period_from as valid_from,
        period_to as valid_to,
        is_current,
        version_number,
        {%- endif %}
        is_tied,
        unknown_columns
        {%- for name in feed.diagnostics %},
        if(is_deleted, null, extra.diagnostics.{{ name }}) as {{ name }}
        {%- endfor %}
    {%- if previous_run.is_incremental %},
        -- An incremental model also stores what the next run needs, so that the input may expire: versions, truncates and the cursor.
        {{ resequencer.columns_for_next_run(spec, feed, previous_run) }}
    from ({{ resequencer.states_with_memory(spec, feed) }})
    {%- else %}
    from _states
    {%- endif %}
    {%- if feed.bad_rows == 'check_in_query' %}
    {{ resequencer.join_of_bad_loads('bucket') }}
    {%- endif %}
    where true
        {%- if not spec.is_history %} and is_current{% endif %}
        {%- if not spec.keep_deleted %} and not is_deleted{% endif %}
    {%- if guard %}
    )

    select * from _result
    {{ resequencer.union_with_guard('_result', guard) }}
    {%- endif %}
    )
{%- endmacro %}
