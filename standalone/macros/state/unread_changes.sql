{% macro unread_changes(spec, feed, previous_run, schema=none, has_only_good_rows=true) -%}
    {#- The input's rows in the columns of the later stages. Only this stage and the feed see the input's own columns. -#}
    {%- set is_truncate = 'coalesce(' ~ (spec.truncated_when or 'false') ~ ', false)' -%}
    {%- set checks = schema.checks if schema else [] -%}
    {%- set fields = resequencer.in_stored_types(spec.payload, checks) -%}
    {%- set payload = resequencer.struct_of(fields) if fields else 'struct(*)' -%}
    {%- set key = resequencer.struct_of(resequencer.in_stored_types(resequencer.key_columns(spec), checks)) -%}
    {%- set is_converted = feed.sortable_key and not feed.truncate_sort_key -%}
    {%- set schema_stops -%}
        {% if schema %}{{ resequencer.stop_at_changed_schema(spec, feed, previous_run, schema) }}{% endif %}
    {%- endset -%}
    {%- set bad = resequencer.handling_of_bad_rows(spec, feed) if has_only_good_rows else {} -%}
    select
        *,
        {{ 'case ' ~ bad.stops | join(' ') ~ ' else _key end' if bad.stops else '_key' }} as row_key,
        {%- if not feed.truncate_sort_key %}
        sort_key as truncate_sort_key,
        {%- endif %}
        {{ resequencer.schema_hash(spec, feed, 'payload', previous_run.ignored_columns) }} as schema_hash
    from (
        {%- if is_converted %}select *, {{ feed.sortable_key }} as sort_key from ({% endif %}
        select
            {%- if schema_stops | trim %}
            case {{ schema_stops }} else {{ key }} end as _key,
            {%- else %}
            {{ key }} as _key,
            {%- endif %}
            {{ feed.sort_key }} as {{ '_given' if is_converted else 'sort_key' }},
            {{ payload }} as payload,
            {{ resequencer.checked_delete_flag(spec, feed) }} as is_deleted,
            {{ is_truncate }} as is_truncate,
            {%- if feed.truncate_sort_key %}
            {{ feed.truncate_sort_key }} as truncate_sort_key,
            {%- endif %}
            {%- if feed.bad_rows == 'check_in_query' and feed.faults %}
            {{ feed.faults }} as faults,
            {%- endif %}
            {{ feed.scope }} as scope,
            {{ feed.origin }} as origin,
            {%- if spec.is_history %}
            {{ spec.changed_at or spec.order_by[0] }} as valid_from,
            {%- else %}
            boolean(null) as valid_from,
            {%- endif %}
            {%- if feed.loaded_at %}
            {{ resequencer.load_number(feed.loaded_at, previous_run.cursor.input_type) }} as load,
            {%- else %}
            bigint(null) as load,
            {%- endif %}
            {%- if previous_run.is_incremental %}
            {{ resequencer.type_of_load(feed.loaded_at, previous_run.cursor.input_type) if feed.loaded_at else "'void'" }} as load_type,
            {{ feed.checksum or resequencer.checksum_of(spec.order_by + (fields.values() | list or [payload])) }} as row_checksum,
            {%- endif %}
            {{ resequencer.struct_or_null(feed.diagnostics) }} as diagnostics
        from {{ feed.unread_rows(feed, previous_run) }}
    ){{ ')' if is_converted }}
    {%- if bad.left_out %}
    where ({{ bad.left_out | join(' or ') }}) is not true
    {%- endif %}
{%- endmacro %}
