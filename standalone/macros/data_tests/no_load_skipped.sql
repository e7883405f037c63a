{#-
    An incremental state table has read every row of its input below its cursor. One row of the result is one load that it has skipped.
    A skipped row shows if its key is not stored, or if it is newer than all stored versions. In a history, any missing version shows.
-#}
{% test no_load_skipped(model, input, loaded_at, key=none, order_by=none, columns=none, truncated_when=none, debezium=none) %}

{%- do resequencer.refuse_secrets(debezium) %}
{#- While dbt parses a test, it lacks the macros that a feed refers to. #}
{%- if not execute %}{% do return('') %}{% endif %}
{%- set types = resequencer.types_of_columns(model) if flags.WHICH in ['test', 'build'] else {} %}
{%- set is_history = 'version_number' in types %}
{%- set relation = resequencer.debezium(input, **debezium) if debezium else input %}
{%- set chosen = columns or resequencer.list_argument('key', key or (debezium or {}).get('key')) | map('trim', '`') | list %}
{%- set feed = resequencer.feed_of(relation, resequencer.state_arguments(
    is_history, chosen, none, false, key, order_by, none, truncated_when, true, loaded_at, none
)) %}
{%- set spec = resequencer.spec_of_feed(feed) %}
{%- set runs = resequencer.stored_state_runs(spec, model, types) | selectattr('order_types') | list %}
{%- set feed = dict(resequencer.with_text_order(feed, runs, model), bad_rows='leave_out') %}
{%- set previous_run = resequencer.previous_state_run(spec, feed, resequencer.stored_state(spec, feed)) %}
{%- set keys = resequencer.version_keys() %}
{%- set stored = resequencer.fields_of_stored(keys, 'one') %}
{%- set example = resequencer.with_stored_keys(keys, {'sort_key': 'sort_key', 'origin': 'origin'}) %}

with passed_changes as (

    select row_key, sort_key, origin, load
    from ({{ resequencer.unread_changes(spec, feed, previous_run) }})
    where not is_truncate{% for name in spec.key %} and row_key.{{ resequencer.quoted_name(name) }} is not null{% endfor %}
        and load < (select max(_last_load) from {{ model }})

),

stored_keys as (

    select
        {{ resequencer.struct_of(resequencer.named_columns(spec.key)) }} as stored_key,
        '[' || array_join(collect_list({{ resequencer.with_sortable_texts('_remembered', feed, runs) }}), ',') || ']' as remembered
    from {{ model }}
    group by 1

),

compared as (

    select
        *,
        flatten({{ resequencer.from_exact_json('remembered', 'array(array(' ~ example ~ '))') }}) as versions
    from passed_changes
    left join stored_keys on row_key = stored_key

),

validation_errors as (

    -- A key whose rows are not migrated yet remembers nothing.
    select
        load,
        count(*) as skipped_rows,
        min(to_json(row_key)) as example_key
    from compared
    where
        remembered is null
        or remembered <> '[]' and not exists(versions, one -> (
            {{ stored.sort_key }} = sort_key
            {%- if not is_history %}
            or {{ feed.commit_order('sort_key', 'origin') }} is null
            or {{ feed.commit_order(stored.sort_key, stored.origin) }} >= {{ feed.commit_order('sort_key', 'origin') }}
            {%- endif %}
        ) is true)
    group by load

)

select * from validation_errors

{% endtest %}
