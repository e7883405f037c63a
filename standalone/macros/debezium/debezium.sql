{% macro debezium(relation, value='value', table=none, key=none, columns=none) -%}
    {#- The change events of one table, for latest_state and state_history. -#}
    {%- set key = resequencer.list_argument('key', key) -%}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_sql_argument('value', value, is_optional=false) -%}
    {%- do resequencer.check_argument(table is string, 'table', table, "a name such as 'customers' or 'public.customers'") -%}
    {%- do resequencer.check_argument(columns is mapping, 'columns', columns, "the database's types, such as {'id': 'int'}") -%}
    {%- do resequencer.check_argument(key and not key | reject('in', columns) | list, 'key', key or none, 'among ' ~ columns | list) -%}

    {%- set texts, values, unchanged, absent = {}, {}, {}, {} -%}
    {%- for name in columns -%}
        {%- set text = 'try_element_at(_fields, ' ~ resequencer.text_literal(name) ~ ')' -%}
        {%- set is_placeholder = resequencer.is_debezium_placeholder(text, columns[name]) -%}
        {%- do unchanged.update({name: is_placeholder}) if is_placeholder and name not in key -%}
        {#- A delete has made-up values beside the key. -#}
        {%- do texts.update({name: text if name in key else "if(_op = 'd' or " ~ (is_placeholder or 'false') ~ ', null, ' ~ text ~ ')'}) -%}
        {%- do values.update({name: resequencer.debezium_value('_texts.' ~ resequencer.backquoted(name), name, columns[name])}) -%}
        {%- do absent.update({name: 'not map_contains_key(_fields, ' ~ resequencer.text_literal(name) ~ ')'}) -%}
    {%- endfor -%}

    {%- set events -%}
        (
            select
                {%- for name in columns %}
                {{ 'coalesce(' ~ values[name] ~ ', ' ~ resequencer._unreadable_event('key ' ~ name, "_op <> 't'", 'to_json(_fields)') ~ ')'
                    if name in key else values[name] }} as {{ resequencer.backquoted(name) }},
                {%- endfor %}
                *
            from (select *, {{ resequencer.struct_of(texts) }} as _texts from _needed)
        )
    {%- endset -%}
    {%- set fault -%}
        nullif(concat_ws('; '
            {%- for name in columns %},
            case when {{ resequencer.backquoted(name) }} is null then
                {{ resequencer.text_literal(name ~ ' cannot be read as ' ~ columns[name] ~ ': ') }} || left(_texts.{{ resequencer.backquoted(name) }}, 200)
            end
            {%- endfor %}
        ), '')
    {%- endset -%}
    {%- do return({
        'debezium_events': relation, 'value': value, 'table': table, 'decoded': events, 'types': columns, 'key': key, 'columns': columns | list, 'unchanged_when': unchanged,
        'notes': {'absent_columns': resequencer.names_where(absent), 'read_error': fault},
    }) -%}
{%- endmacro %}

{% macro debezium_state(events, asked) -%}
    {%- for name in ['key', 'order_by', 'truncated_when'] -%}
        {%- do resequencer.check_argument(not asked[name], name, asked[name], 'left out, because debezium() supplies it') -%}
    {%- endfor -%}

    {#- A chosen column may be a table's column under another name. An expression could not keep its earlier value. -#}
    {%- set columns, unchanged = resequencer.named_columns(asked.columns or events.columns), {} -%}
    {%- for name in columns -%}
        {%- set source = columns[name] | trim('`') -%}
        {%- do resequencer.check_argument(source in events.columns, 'columns', asked.columns, 'limited to the columns of debezium()') -%}
        {%- do unchanged.update({name: events.unchanged_when[source]}) if source in events.unchanged_when -%}
    {%- endfor -%}

    {{- resequencer.relation_state(events.debezium_events, dict(
        asked, events=events, key=events.key, columns=columns, unchanged_when=dict(unchanged, **asked.unchanged_when),
        order_by=['_log'], deleted_when="_op = 'd' or " ~ (asked.deleted_when or 'false'), truncated_when="_op = 't'",
        changed_at=asked.changed_at or '_changed_at', has_unreliable_times=not asked.changed_at,
        needs_all_events=asked.is_history or asked.ignore_nulls or asked.unchanged_when
    ), dict(
        resequencer.debezium_order(),
        events=resequencer._debezium_events, notes=events.notes, decoding=[events.value, events.table, events.types],
        checksum='_event_hash', is_in_truncate='true', with_checked_tables=resequencer.with_checked_tables,
        definition=resequencer.definition_hash(
            events.key, ['_position', '_step', '_emitted_us', '_table'], "contains(_event, '\"t\"') and _op = 't'", []
        )
    )) -}}
{%- endmacro %}

{% macro _debezium_events(unread, asked, stored) -%}
    _needed as (

        {{ resequencer.needed_events(resequencer._envelopes(unread, asked), asked, stored) }}

    ),

    _events as {{ asked.events.decoded }}
{%- endmacro %}

{% macro _envelopes(unread, asked) -%}
    {%- set value, table = asked.events.value, asked.events.table -%}
    {#- One row per change event of the table. -#}
    {%- set envelope -%}
        op string, before map<string, string>, after map<string, string>, ts_ms bigint, ts_us bigint, ddl string, status string,
        source struct<
            db string, schema string, table string, ts_ms bigint, lsn bigint, sequence string, file string, pos bigint, row bigint
        >
    {%- endset -%}
    {%- set table_name = "concat_ws('.', source.db, source.schema, source.table)" -%}
    {%- set file = "try_cast(substring_index(source.file, '.', -1) as bigint)" -%}
    {%- set commit = "try_cast(get_json_object(source.sequence, '$[0]') as bigint)" -%}
    select
        xxhash64(_event) as _event_hash, _load_value,
        op as _op,
        if(op = 'd', before, after) as _fields,
        {{ resequencer.names_where(asked.events.unchanged_when) }} as _unchanged,
        case
            when source.lsn is not null or op = 'r' and {{ commit }} is not null then struct(greatest({{ commit }}, source.lsn) as major, source.lsn as minor)
            when source.pos is not null then struct({{ file }} as major, source.pos as minor)
            else {{ resequencer._unreadable_event('position in the log', "op <> 'r'") }}
        end as _log,
        if(source.lsn is not null and op <> 'r', struct(0L as major, source.lsn as minor), _log) as _position,
        source.row as _row,
        bigint(null) as _detail,
        case op when 'r' then 0 when 't' then 1 when 'd' then 2 else 3 end as _step,
        coalesce(ts_us, try_multiply(ts_ms, 1000)) as _emitted_us,
        timestamp_micros(try_multiply(coalesce(nullif(source.ts_ms, 0), ts_ms), 1000)) as _changed_at,
        source.file is not null as _is_mysql,
        {{ table_name }} as _table
    from (select string({{ value }}) as _event, {{ asked.loaded_at or 'null' }} as _load_value from {{ unread }})
    -- Unlike a select, a lateral view is not copied into each filter. So the JSON is parsed once.
    lateral view explode(array(if(
        contains(_event, '"payload"') and array_remove(json_object_keys(_event), 'schema') = array('payload'),
        get_json_object(_event, '$.payload'),
        _event
    ))) unwrapped as _payload
    lateral view inline(array(from_json(_payload, '{{ envelope }}'))) envelope
    where case
        when source.table is not null and not endswith('.' || {{ table_name }}, {{ resequencer.text_literal('.' ~ table) }}) then false
        when op in ('r', 'c', 'u', 'd', 't') and source.table is not null then true
        -- Tombstones, heartbeats, schema changes, transaction marks and logical messages change no row.
        when coalesce(_payload, '') rlike '^\\s*(null|[{]\\s*"ts_ms"[^,]*})?\\s*$' then false
        when op = 'm' or ddl is not null or status in ('BEGIN', 'END') then false
        else {{ resequencer._unreadable_event('envelope', 'true') }}
    end
{%- endmacro %}

{% macro _unreadable_event(part, condition, event='_event') -%}
    {#- No row of the result could show such an event. -#}
    {%- set message = 'A change event has no readable ' ~ part ~ '. Fix: correct the arguments, or filter it out of the input: ' -%}
    if({{ condition }}, raise_error({{ resequencer.text_literal(message) }} || left({{ event }}, 1000)), null)
{%- endmacro %}

{% macro with_checked_tables(truncates, asked) -%}
    select * from ({{ truncates }})
    where if(array_min(truncates.scope) <=> array_max(truncates.scope), true, raise_error(
        concat('The argument table matches both ', array_max(truncates.scope), ' and ', array_min(truncates.scope), ', so give one of these names.')
    ))
{%- endmacro %}
