{% macro latest_state(
    relation=none, columns=none, deleted_when=none, ignore_nulls=false,
    key=none, order_by=none, unchanged_when=none, truncated_when=none, keep_deleted=true, ruleset=none,
    loaded_at=none, lookback=none
) -%}
    {{ resequencer._state_table(relation, ruleset, {
        'is_history': false, 'columns': columns, 'deleted_when': deleted_when or none, 'ignore_nulls': ignore_nulls,
        'key': key, 'order_by': order_by, 'unchanged_when': unchanged_when or {}, 'truncated_when': truncated_when,
        'keep_deleted': keep_deleted, 'changed_at': none, 'track': none, 'loaded_at': loaded_at, 'lookback': lookback,
    }) }}
{%- endmacro %}

{% macro state_history(
    relation=none, columns=none, deleted_when=none, ignore_nulls=false, changed_at=none,
    key=none, order_by=none, unchanged_when=none, truncated_when=none, keep_deleted=true, track=none, ruleset=none,
    loaded_at=none, lookback=none
) -%}
    {{ resequencer._state_table(relation, ruleset, {
        'is_history': true, 'columns': columns, 'deleted_when': deleted_when or none, 'ignore_nulls': ignore_nulls,
        'key': key, 'order_by': order_by, 'unchanged_when': unchanged_when or {}, 'truncated_when': truncated_when,
        'keep_deleted': keep_deleted, 'changed_at': changed_at, 'track': track, 'loaded_at': loaded_at, 'lookback': lookback,
    }) }}
{%- endmacro %}

{% macro _state_table(relation, ruleset, asked) -%}
    {#- Chooses the source of versions. Each passes them to states_of_versions. -#}
    {%- for name in ['key', 'order_by', 'track'] -%}
        {%- do asked.update({name: resequencer.list_argument(name, asked[name])}) -%}
    {%- endfor -%}
    {%- do resequencer.check_sql_argument('truncated_when', asked.truncated_when) -%}
    {%- do resequencer.check_cursor_arguments(asked) -%}
    {%- do resequencer.check_argument(asked.unchanged_when is mapping, 'unchanged_when', asked.unchanged_when, "{'column': 'SQL'}") -%}
    {%- do resequencer.check_argument(asked.keep_deleted is boolean, 'keep_deleted', asked.keep_deleted, 'true or false') -%}
    {%- do resequencer.refuse_incremental_model(
        'keep_deleted=false', "remove it and add this view: select * from {{ ref('" ~ model.name ~ "') }} where not is_deleted"
    ) if not asked.keep_deleted -%}

    {%- if ruleset is not none or (relation is string and not asked.key and not asked.order_by) -%}
        {%- do resequencer.check_argument('ruleset_state' in resequencer, 'key', none, 'given, because a ruleset needs the whole package') -%}
        {%- do resequencer.check_argument(not asked.key + asked.order_by, 'ruleset', ruleset, 'used without key and order_by') -%}
        {%- do resequencer.check_argument(not asked.loaded_at, 'loaded_at', asked.loaded_at, 'left out for a ruleset') -%}
        {{- resequencer.call_in_package(resequencer.ruleset_state, ruleset or relation, asked) -}}
    {%- elif relation.debezium_events is defined -%}
        {{- resequencer.debezium_state(relation, asked) -}}
    {%- else -%}
        {{- resequencer.relation_state(relation, asked) -}}
    {%- endif -%}
{%- endmacro %}
