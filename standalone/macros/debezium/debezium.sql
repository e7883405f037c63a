{% macro debezium(relation, value='value', table=none, key=none, columns=none, connector=none, order_by=none, truncate_scope=none) -%}
    {#- The checked description of one table's change events, for latest_state and state_history. -#}
    {%- set key = resequencer.list_argument('key', key) -%}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_sql_argument('value', value, is_optional=false) -%}
    {%- do resequencer.check_argument(columns is mapping, 'columns', columns, "the database's types, such as {'id': 'int'}") -%}
    {%- do resequencer.check_argument(key and not key | reject('in', columns) | list, 'key', key or none, 'among ' ~ columns | list) -%}
    {%- do resequencer.check_argument(
        truncate_scope in [none, 'own_table', 'all_tables'], 'truncate_scope', truncate_scope, "'own_table' or 'all_tables'"
    ) -%}

    {%- set settings, typed = resequencer.connector_settings(connector, columns), [] -%}
    {%- for name in columns -%}{%- do typed.append(resequencer.debezium_column(name, columns[name], settings)) -%}{%- endfor -%}
    {%- do return({
        'debezium_events': relation, 'value': value, 'key': key, 'types': columns, 'columns': typed, 'settings': settings,
        'tables': resequencer.list_argument('table', table, "a name such as 'public.orders', or a list of names"),
        'order_by': resequencer.list_argument('order_by', order_by), 'truncate_scope': truncate_scope,
    }) -%}
{%- endmacro %}

{% macro debezium_state(events, asked) -%}
    {#-
        Passes the events to relation_state. Its `sender` has the entries of debezium_order, and these:
          with_events          gives the CTE `_needed`, with the unread events
          decoded, with_times  those events with all declared columns, and with the columns that changed_at needs
          notes                further columns of the result, as {name: SQL}
          checksum             SQL for a hash of an event
          decoding             the arguments that decide which values an event gives
          definition           the arguments that must not change. Without order_by, they are those that release 0.5.0 has hashed
          is_in_truncate, with_checked_tables  see tables.sql
    -#}
    {%- for name in ['key', 'truncated_when'] + (['order_by'] if events.order_by else []) -%}
        {%- do resequencer.check_argument(not asked[name], name, asked[name], 'left out, because debezium() supplies it') -%}
    {%- endfor -%}
    {%- set events = dict(events, order_by=events.order_by or asked.order_by) -%}

    {#- A chosen column may be a table's column under another name. An expression could not keep its earlier value. -#}
    {%- set columns, unchanged = resequencer.named_columns(asked.columns or events.types | list), {} -%}
    {%- set large = events.columns | selectattr('can_be_large') | map(attribute='name') | reject('in', events.key) | list -%}
    {%- for name in columns -%}
        {%- set source = columns[name] | trim('`') -%}
        {%- do resequencer.check_argument(source in events.types, 'columns', asked.columns, 'limited to the columns of debezium()') -%}
        {%- if source in large -%}
            {%- do unchanged.update({name: '_unchanged[' ~ large.index(source) ~ ']'}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set events = dict(events, large=large) -%}
    {%- set decoded = resequencer.analyzed_apart(resequencer.decoded_events('_needed', events)) -%}

    {%- set query = resequencer.relation_state(events.debezium_events, dict(
        asked, events=events, key=events.key, columns=columns, unchanged_when=dict(unchanged, **asked.unchanged_when),
        order_by=events.order_by or ['_log'], deleted_when="_op = 'd' or " ~ (asked.deleted_when or 'false'), truncated_when="_op = 't'",
        changed_at=asked.changed_at or '_changed_at', has_unreliable_times=not asked.changed_at,
        needs_all_events=asked.is_history or asked.ignore_nulls or asked.unchanged_when
    ), dict(
        resequencer.debezium_order(),
        with_events=resequencer._with_needed_events, decoded=decoded, with_times=decoded if asked.changed_at else '_needed',
        notes=resequencer.debezium_notes(events), checksum='_event_hash',
        decoding=[events.value, events.tables, events.types, events.settings, events.truncate_scope],
        definition=[events.key, events.order_by or ['_position', '_step', '_emitted_us', '_table'], "contains(_event, '\"t\"') and _op = 't'", []],
        is_in_truncate=resequencer.is_in_truncate(events), with_checked_tables=resequencer.with_checked_tables
    )) -%}
    {{- resequencer._fitted_into_view(query) -}}

    {%- if resequencer.can_check_input(events.debezium_events, [events.value] + events.order_by) -%}
        {%- do resequencer.check_changes(events.debezium_events ~ ' where true', {}, events.order_by) -%}
        {%- do resequencer.warn_of_first_mistakes(events) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _fitted_into_view(query) -%}
    {#- Spark's default metastore stores 32,700 characters of a view. A long query loses its needless blanks and backquotes. -#}
    {%- if query | length < 30000 or config.get('materialized') in ['table', 'incremental'] -%}{%- do return(query) -%}{%- endif -%}
    {%- set kept = ["\\b[rR]'[^']*'", "'(?:[^'\\\\]|\\\\.)*'", '"(?:[^"\\\\]|\\\\.)*"', '`[^`]*`', '--[^\\n]*\\n', '/[*].*?[*]/'] -%}
    {%- set plain_name = '(?<=[ (.])`(?!(?i:current_|session_))((?:[A-Za-z]+_|_)[A-Za-z0-9_]*)`(?=[\\s,)])' -%}
    {%- set blanks = '(?<=[]\\s(),=>|])\\s+|\\s+(?=[()=<|]|->)' -%}
    {%- do return(modules.re.sub('(?s)' ~ plain_name ~ '|(' ~ kept | join('|') ~ ')|' ~ blanks, '\\1\\2', query)) -%}
{%- endmacro %}

{% macro _with_needed_events(asked, stored) -%}
    {%- set unread = asked.events.debezium_events ~ ' where ' ~ stored.is_unread -%}
    {%- set envelopes = resequencer.debezium_envelopes(unread, asked.events, asked.loaded_at) -%}
    with _needed as (

        {{ resequencer.needed_events(resequencer.analyzed_apart(envelopes), asked, stored) }}

    )
{%- endmacro %}
