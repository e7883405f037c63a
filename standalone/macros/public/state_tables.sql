{% macro latest_state(
    relation=none, columns=none, deleted_when=none, ignore_nulls=false,
    key=none, order_by=none, unchanged_when=none, truncated_when=none, keep_deleted=true, ruleset=none,
    loaded_at=none, lookback=none, store=none
) -%}
    {{ resequencer._state_table(relation, ruleset, store, resequencer.state_arguments(
        false, columns, deleted_when, ignore_nulls, key, order_by, unchanged_when, truncated_when, keep_deleted, loaded_at, lookback
    )) }}
{%- endmacro %}

{% macro state_history(
    relation=none, columns=none, deleted_when=none, ignore_nulls=false, changed_at=none,
    key=none, order_by=none, unchanged_when=none, truncated_when=none, keep_deleted=true, track=none, ruleset=none,
    loaded_at=none, lookback=none, store=none
) -%}
    {{ resequencer._state_table(relation, ruleset, store, resequencer.state_arguments(
        true, columns, deleted_when, ignore_nulls, key, order_by, unchanged_when, truncated_when, keep_deleted, loaded_at, lookback,
        changed_at, track
    )) }}
{%- endmacro %}

{% macro _state_table(relation, ruleset, store, arguments) -%}
    {%- do resequencer.check_own_table() -%}
    {%- set version = ['version_number'] if arguments.is_history else [] -%}
    {%- if ruleset is not none or (relation is string and not arguments.key and not arguments.order_by) -%}
        {%- do resequencer.configure_store(store, ['sequence_id'] + version) -%}
        {{- resequencer._state_of_ruleset(relation, ruleset, arguments) -}}
    {%- else -%}
        {%- set feed = resequencer.feed_of(relation, arguments) -%}
        {%- do resequencer.configure_store(store, feed.arguments.key + version) -%}
        {%- set hooks = ['{{ resequencer.drop_copy_of_model() }}'] -%}
        {%- do hooks.append('{{ resequencer.note_truncates() }}') if feed.arguments.truncated_when -%}
        {%- do config(post_hook=hooks) if resequencer.is_parsing_model() -%}
        {%- do resequencer.refuse_whole_rebuilds('key') if (store or arguments.loaded_at) and not resequencer.is_incremental_model() -%}
        {{- resequencer._state_of_feed(feed) -}}
    {%- endif -%}
{%- endmacro %}

{% macro _state_of_feed(feed) -%}
    {#- Every check comes before the first write. state_query.sql has the query. -#}
    {%- set spec = resequencer.spec_of_feed(feed) -%}
    {%- set stored = resequencer.stored_state(spec, feed) -%}
    {%- set feed = resequencer.with_text_order(feed, stored.runs, this) -%}
    {%- do resequencer.allow_deep_query() if feed.sortable_key -%}
    {%- set previous_run = resequencer.previous_state_run(spec, feed, stored) -%}
    {%- set schema = resequencer.check_state_schema(spec, feed, previous_run) -%}
    {%- set feed = dict(feed, bad_rows=resequencer.treatment_of_bad_rows(spec, feed, previous_run)) -%}
    {%- do feed.check_input(spec, feed, previous_run) -%}
    {%- set feed, previous_run = resequencer.migrate_state_format_1(spec, feed, previous_run, schema) -%}
    {%- set guard = resequencer.check_refresh_of_state(spec, feed, previous_run) -%}
    {%- set query = resequencer.state_query(spec, feed, previous_run, schema, guard) -%}
    {{- resequencer.note_on_truncates(spec, feed, previous_run) -}}
    {{- resequencer.fitted_into_view(query, [feed.relation | string, feed.hashed, spec.columns, spec.loaded_at] | join(' ')) -}}
{%- endmacro %}

{% macro _state_of_ruleset(relation, ruleset, arguments) -%}
    {%- do resequencer.check_argument('ruleset_state' in resequencer, 'key', none, 'given, because a ruleset needs the whole package') -%}
    {%- do resequencer.check_argument(not arguments.key + arguments.order_by, 'ruleset', ruleset, 'used without key and order_by') -%}
    {%- do resequencer.check_argument(not arguments.loaded_at, 'loaded_at', arguments.loaded_at, 'left out for a ruleset') -%}
    {{- resequencer.call_in_package(resequencer.ruleset_state, ruleset or relation, arguments) -}}
{%- endmacro %}

{% macro feed_of(relation, arguments) -%}
    {%- if relation.debezium_events is defined -%}
        {%- do return(resequencer.debezium_feed(relation, arguments)) -%}
    {%- endif -%}
    {%- do return(resequencer.plain_feed(relation, arguments)) -%}
{%- endmacro %}
