{% macro debezium(
    relation, value='value', table=none, key=none, columns=none, connector=none, order_by=none, truncate_scope=none, follow_all_loads=false
) -%}
    {#-
        The checked description of one table's `events`, for latest_state and state_history. It has the arguments, and these entries:
          debezium_events  the input
          types, columns   the declared columns as {name: type}, and as the entries of debezium_column
          large            the names of the columns for which PostgreSQL may send a placeholder
          settings         see connector_settings
    -#}
    {%- set key = resequencer.list_argument('key', key) -%}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_sql_argument('value', value, is_optional=false) -%}
    {%- do resequencer.check_argument(columns is mapping, 'columns', columns, "the database's types, such as {'id': 'int'}") -%}
    {%- do resequencer.check_argument(key and not key | reject('in', columns) | list, 'key', key or none, 'among ' ~ columns | list) -%}
    {%- do resequencer.check_argument(
        truncate_scope in [none, 'own_table', 'all_tables'], 'truncate_scope', truncate_scope, "'own_table' or 'all_tables'"
    ) -%}
    {%- do resequencer.check_argument(follow_all_loads is boolean, 'follow_all_loads', follow_all_loads, 'true or false') -%}

    {%- set settings, typed = resequencer.connector_settings(connector, columns), [] -%}
    {%- for name in columns -%}{%- do typed.append(resequencer.debezium_column(name, columns[name], settings)) -%}{%- endfor -%}
    {%- do return({
        'debezium_events': relation,
        'value': value,
        'tables': resequencer.list_argument('table', table, "a name such as 'public.orders', or a list of names"),
        'key': key,
        'types': columns,
        'columns': typed,
        'large': typed | selectattr('can_be_large') | map(attribute='name') | reject('in', key) | list,
        'settings': settings,
        'order_by': resequencer.list_argument('order_by', order_by),
        'truncate_scope': truncate_scope,
        'follow_all_loads': follow_all_loads,
    }) -%}
{%- endmacro %}
