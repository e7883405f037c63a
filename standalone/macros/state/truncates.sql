{#-
    A truncate has these fields:
      sort_key, valid_from  its place in the order, and its time. Both are null in an entry that only names a scope
      scope                 the name of its table, or empty text
      is_applied            whether the stored versions without order values are newer than the truncate
-#}

{% macro known_truncates(spec, feed, previous_run) -%}
    {%- set truncates -%}
        with _read_truncates as (

            -- The truncates of this run. Every other change only adds the name of its table.
            select
                collect_set({{ resequencer._truncate_of_change(previous_run) }}) as truncates,
                {%- if previous_run.is_incremental and previous_run.lowest_bucket is none %}
                {%- set bucket = 'if(is_truncate, null, ' ~ resequencer.bucket_of('row_key') ~ ')' %}
                {{ resequencer._last_needed_bucket('min(' ~ bucket ~ ')', 'approx_count_distinct(' ~ bucket ~ ')') }} as last_bucket
                {%- elif previous_run.is_incremental %}
                {{ resequencer._last_needed_bucket(previous_run.lowest_bucket, previous_run.key_count) }} as last_bucket
                {%- else %}
                0L as last_bucket
                {%- endif %}
            from _changes
            where is_truncate or scope is not null

        )
        {%- if previous_run.is_incremental %},

        _stored_and_new_truncates as (

            select
                array_distinct(known || filter(truncates, one -> {{ resequencer._is_new('one', 'known', spec) }})) as truncates,
                last_bucket
            from (select *, {{ resequencer._stored_truncates('truncates[0]', previous_run) }} as known from _read_truncates)

        )

        -- latest_state needs only the newest truncate of each scope.
        select
            sort_array(filter(truncates, one -> {{ spec.is_history | lower }} or not exists(
                real, other -> other.scope = one.scope and array(other.sort_key) > array(one.sort_key)
            ))) as truncates,
            greatest(last_bucket, {{ 4 * resequencer.bucket_count() }} div greatest(size(array_distinct(real.scope)), 1)) as last_bucket
        from _stored_and_new_truncates
        lateral view explode(array(filter(truncates, one -> one.sort_key is not null))) placed as real
        {%- else %}

        select * from _read_truncates
        {%- endif %}
    {%- endset -%}
    {{ feed.with_checked_scopes(truncates, feed) }}
{%- endmacro %}

{% macro _last_needed_bucket(lowest_bucket, key_count) -%}
    {#-
        A run reads the truncates from all rows, so only the keys up to `last_bucket` store them. Those are all keys, unless more than four
        tables were truncated. About 16 keys always have them, so that erasing a key loses none.
    -#}
    greatest({{ lowest_bucket }}, {{ 16 * resequencer.bucket_count() }} div greatest({{ key_count }}, 1))
{%- endmacro %}

{% macro is_new_truncate(spec, previous_run) -%}
    {#- SQL over unread_changes: whether the row is a truncate that no earlier run has applied. -#}
    {%- if spec.truncated_when -%}
        {%- set truncate = resequencer._truncate_of_change(previous_run) -%}
        is_truncate and {{ resequencer._is_new(truncate, resequencer._stored_truncates(truncate, previous_run), spec) }}
    {%- else -%}
        false
    {%- endif -%}
{%- endmacro %}

{% macro is_ended_by_truncate(feed) -%}
    {#- SQL over a version: whether the truncate `one` ends it. -#}
    if(sort_key is null, not one.is_applied, one.sort_key > sort_key and {{ feed.is_in_truncate }})
{%- endmacro %}

{% macro truncates_as_json(truncates) -%}
    {%- set fields = {} -%}
    {%- for name in resequencer.truncate_keys() -%}{%- do fields.update({name: 'one.' ~ name}) -%}{%- endfor -%}
    {%- set stored = resequencer.with_stored_keys(resequencer.truncate_keys(), fields) -%}
    {{ resequencer.exact_json('transform(' ~ truncates ~ ', one -> ' ~ stored ~ ')') }}
{%- endmacro %}

{% macro _truncate_of_change(previous_run) -%}
    struct(
        if(is_truncate, truncate_sort_key, null) as sort_key,
        if(is_truncate, valid_from, null) as valid_from,
        nvl(scope, '') as scope,
        {{ previous_run.has_applied_truncates | lower }} as is_applied
    )
{%- endmacro %}

{% macro _is_new(one, stored, spec) -%}
    {#- In latest_state, a truncate is also covered by a newer one. An array makes null values comparable. -#}
    not exists(
        {{ stored }},
        other -> other.scope = {{ one }}.scope
        and array(other.sort_key) {% if spec.is_history %}={% else %}>={% endif %} array({{ one }}.sort_key)
    )
{%- endmacro %}

{% macro _stored_truncates(example, previous_run) -%}
    {#- SQL for the array of the stored truncates, with the type of `example`. -#}
    {%- set keys, of_example = resequencer.truncate_keys(), {} -%}
    {%- for name in keys -%}{%- do of_example.update({name: example ~ '.' ~ name}) -%}{%- endfor -%}
    {%- set lists = resequencer.from_exact_json(
        previous_run.truncates,
        'array(array(' ~ resequencer.with_stored_keys(keys, of_example) ~ '))'
    ) -%}
    transform(flatten({{ lists }}), stored -> {{ resequencer.struct_of(resequencer.fields_of_stored(keys, 'stored')) }})
{%- endmacro %}
