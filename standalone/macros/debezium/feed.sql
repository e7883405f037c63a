{% macro debezium_feed(described, arguments) -%}
    {#- The feed of Debezium's events. plain_feed describes the entries. Only this folder reads its first three. -#}
    {%- for name in ['key', 'truncated_when', 'order_by'] if name != 'order_by' or described.order_by -%}
        {%- do resequencer.check_argument(not arguments[name], name, arguments[name], 'left out, because debezium() supplies it') -%}
    {%- endfor -%}
    {%- set events = dict(described, order_by=described.order_by or arguments.order_by) -%}

    {#- A chosen column may be a table's column under another name. An expression could not keep its earlier value. -#}
    {%- set columns, flag_numbers, unchanged_when = resequencer.named_columns(arguments.columns or events.types | list), {}, {} -%}
    {%- for name in columns -%}
        {%- set source = columns[name] | trim('`') -%}
        {%- do resequencer.check_argument(source in events.types, 'columns', arguments.columns, 'limited to the columns of debezium()') -%}
        {%- if source in events.large -%}
            {%- do flag_numbers.update({name: events.large.index(source)}) -%}
            {%- do unchanged_when.update({name: '_dbz_unchanged[' ~ flag_numbers[name] ~ ']'}) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- do return({
        'events': events,
        'has_own_deletes': arguments.deleted_when is not none,
        'needs_all_events': arguments.is_history or arguments.ignore_nulls or arguments.unchanged_when,

        'relation': events.debezium_events,
        'arguments': dict(
            arguments, key=events.key, columns=columns, unchanged_when=dict(unchanged_when, **arguments.unchanged_when),
            order_by=events.order_by or ['_dbz_log'], changed_at=arguments.changed_at or '_dbz_changed_at',
            deleted_when="_dbz_op = 'd' or " ~ (arguments.deleted_when or 'false'), truncated_when="_dbz_op = 't'"
        ),
        'hashed': resequencer.hashed_texts_of_debezium(events, arguments, flag_numbers),
        'check_input': resequencer.check_debezium_input,
        'input_types': resequencer._types_of_events,
        'unread_rows': resequencer._unread_events,
        'follows_all_loads': events.follow_all_loads,
        'identity': resequencer._identity_of_events,
        'any_change': resequencer._any_change_event,

        'sort_key': resequencer.stored_event_order('_dbz_position', '_dbz_operation_rank', '_dbz_row', '_dbz_detail'),
        'origin': resequencer.stored_origin('_dbz_emitted_us', '_dbz_log', 'array(_dbz_table)'),
        'loaded_at': arguments.loaded_at and '_dbz_load_value',
        'first_order': none,
        'faults': resequencer.faults_of_event(events, columns.values() | map('trim', '`') | list, arguments.deleted_when is not none),
        'checksum': '_dbz_event_hash',
        'diagnostics': resequencer.debezium_diagnostics(events),
        'scope': '_dbz_table',
        'truncate_sort_key': resequencer.order_of_truncate('_dbz_log'),

        'order_values': resequencer.fields_of_parts(events.order_by, 'sort_key.position'),
        'final_order_values': resequencer.fields_of_parts(events.order_by, 'sort_key.log'),
        'commit_order': resequencer.commit_order_of_event,
        'origin_of_copies': resequencer.origin_of_event_copies(),
        'in_final_order': resequencer.with_placed_snapshots,
        'is_final_delete': resequencer.is_delete_event(),
        'is_in_truncate': resequencer.is_in_truncate(events),
        'with_checked_scopes': resequencer.with_checked_tables,
        'is_needed': resequencer.is_newest_change_event(),
        'can_move': resequencer.can_become_newest_event(),
        'has_unreliable_times': not arguments.changed_at,
    }) -%}
{%- endmacro %}

{% macro _types_of_events(feed, expressions) -%}
    {%- set types = resequencer.types_of_expressions(feed.relation, feed.events.order_by) -%}
    {%- do types.update({'_dbz_changed_at': 'timestamp'}) -%}
    {%- for column in feed.events.columns -%}
        {%- do types.update({column.name: column.spark_type, resequencer.quoted_name(column.name): column.spark_type}) -%}
    {%- endfor -%}
    {%- do return(types) -%}
{%- endmacro %}

{% macro _identity_of_events(spec) -%}
    {#- The key and the position lie within the JSON, which is too wide to scan in each run. -#}
    {%- do return([]) -%}
{%- endmacro %}

{% macro _any_change_event(spec, feed) -%}
    select 1 from ({{ resequencer.debezium_envelopes(feed.relation, feed.events) }}) where not _op <=> 't'
{%- endmacro %}

{% macro _unread_events(feed, previous_run) -%}
    {#- The table's unread events, with the declared columns. -#}
    {%- set events = dict(feed.events, sortable_key=feed.sortable_key) -%}
    {%- set unread = feed.relation ~ ' where ' ~ previous_run.unread_filter -%}
    {%- set envelopes = resequencer.lateral_before_spark_4(resequencer.debezium_envelopes(unread, events, feed.arguments.loaded_at)) -%}
    {%- set needed = resequencer._needed_events(envelopes, events, feed.needs_all_events) -%}
    {{ resequencer.lateral_subquery(resequencer.decoded_events('(' ~ needed ~ ')', events, [
        'event_hash', 'load_value', 'op', 'fields', 'table', 'log', 'position', 'row', 'detail', 'operation_rank', 'emitted_us',
        'changed_at', 'unchanged', 'names', 'sent',
    ] + (['lacks_deletes'] if feed.bad_rows else []))) }}
{%- endmacro %}

{% macro _needed_events(envelopes, events, needs_all) -%}
    {#-
        latest_state drops an event if a later one of the same kind sends the same columns of its key. So few values are decoded.
        inline() makes every reader ask for all columns. The readers then share one shuffle, and the JSON is parsed once.
    -#}
    {%- set texts = [] -%}
    {%- for name in events.key -%}{%- do texts.append('_fields[' ~ resequencer.sql_text(name) ~ ']') -%}{%- endfor -%}
    {%- set key = 'if(_fault is not null, raise_error(_fault), array(' ~ texts | join(', ') ~ '))' -%}
    select inline(array(struct(*))) from (
        {%- if needs_all %}
        select * from {{ envelopes }} distribute by {{ key }}
        {%- else %}
        select * from (
            select *, rank() over (partition by xxhash64(_kind), _kind order by _log desc) as _age
            from (select *, struct({{ key }}, _table, _operation_rank, _unchanged, _log is null) as _kind from {{ envelopes }})
        )
        where _age = 1
        {%- endif %}
    )
{%- endmacro %}
