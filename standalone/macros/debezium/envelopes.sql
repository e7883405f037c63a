{% macro debezium_envelopes(rows, events, loaded_at=none) -%}
    {#-
        One row per change of the table, from an envelope or a flattened event. `_fields` has its values as text.
        `_fault` is the error for an event that no row of the result could show.
        Unlike a select, a lateral view is not copied into each filter. So the JSON is parsed once.
    -#}
    {%- set databases, fields = resequencer.debezium_databases(), ['connector', 'db', 'schema', 'table', 'collection', 'ts_ms'] -%}
    {%- for entry in databases.values() -%}{%- do fields.extend(entry.fields) -%}{%- endfor -%}
    {#- Numbers are parsed faster than text, but _event_texts may have quoted one that has the name of a column. -#}
    {%- set typed = {} -%}
    {%- for name in fields + ['ts_us'] -%}
        {%- do typed.update({name: name ~ ' string'}) -%}
    {%- endfor -%}
    {%- for name in ['ts_ms', 'ts_us', 'lsn', 'pos', 'row'] if name not in events.types -%}
        {%- do typed.update({name: name ~ ' bigint'}) -%}
    {%- endfor -%}
    {%- set source = 'struct<' ~ (typed.values() | list)[:-1] | join(',') ~ '>' -%}
    {%- set envelope_type = [
        'op string', 'before map<string, string>', 'after map<string, string>', typed.ts_ms, typed.ts_us, 'ddl string', 'source ' ~ source
    ] | join(', ') -%}
    {%- set key = resequencer.text_literals(events.key) -%}
    select
        xxhash64(_payload{% if events.order_by %}, _log{% endif %}) as _event_hash, _load_value, _op, _fields, _table, _log,
        case
            {%- for entry in databases.values() if entry.position and not events.order_by %}
            when _op <> 'r' and {{ entry.position[1] }} is not null then {{ resequencer.stored_log_position(*entry.position) }}
            {%- endfor %}
            when true then _log
        end as _position,
        try_cast(origin.row as bigint) as _row,
        {#- This tells apart the snapshots without a position, and the changes of a compressed transaction. #}
        case when _log is null then _emitted_us when origin.row is not null then hash(string(before)) end as _detail,
        case _op when 'r' then 0 when 't' then 1 when 'd' then 2 else 3 end as _operation_rank,
        _emitted_us,
        timestamp_micros(coalesce(
            try_multiply(nullif(try_cast(origin.ts_ms as bigint), 0), 1000), _emitted_us div 1000 * 1000
        )) as _changed_at,
        case
            {%- for name, entry in databases.items() %}
            when origin.connector in ({{ resequencer.text_literals(entry.connectors) }})
                {%- for field in entry.fields[:1] %} or origin.{{ field }} is not null{% endfor %} then '{{ name }}'
            {%- endfor %}
            else coalesce(origin.connector, '{{ events.settings['connector.class'] }}')
        end as _database,
        if(flat is null, get_json_object(_wrapper, '$.schema.fields[1].fields'), get_json_object(_wrapper, '$.schema.fields')) as _schema,
        {{ resequencer.placeholder_flags(events) }} as _unchanged,
        not map_contains_key(flat, '__deleted') as _lacks_deletes,
        {{ resequencer._envelope_fault(events) }} || ' The event: ' || string(left(binary(_payload), 1000)) as _fault
    from ({{ resequencer._event_texts(rows, events, loaded_at) }})
    lateral view inline(array(if(
        contains(_event, '"payload"') and array_remove(json_object_keys(_event), 'schema') = array('payload'),
        (get_json_object(_event, '$.payload') as _payload, _event as _wrapper), (_event as _payload, null as _wrapper)
    ))) unwrapped
    lateral view inline(array(from_json(
        _payload, '{{ envelope_type }}'
    ))) envelope
    lateral view explode(array(if(source is null, from_json(_payload, 'map<string, string>'), null))) flattened as flat
    lateral view explode(array(coalesce(source, try_cast(from_json(
        replace(replace(_payload, '"__ts_ms"', '"_"'), '"__source_', '"__'), '__{{ fields | join(' string,__') }} string'
    ) as {{ source }})))) of_source as origin
    lateral view inline(array(struct(
        if(origin.table is null, '', concat_ws('.', origin.db, origin.schema, origin.table)) as _table,
        {{ resequencer._log_position(events) }} as _log,
        if(
            flat is null, coalesce(bigint(ts_us), try_multiply(bigint(ts_ms), 1000)),
            coalesce(try_cast(flat['__ts_us'] as bigint), try_multiply(try_cast(flat['__ts_ms'] as bigint), 1000))
        ) as _emitted_us
    ))) placed
    lateral view inline(case
        when flat is not null then array((case
            when flat['__deleted'] = 'true' then 'd'
            when arrays_overlap(map_keys(flat), array('__op', '__deleted', '__table', {{ key }})) then coalesce(flat['__op'], 'u')
        end as op, flat as body))
        {#- An update of the key ends the old key. The sum is null if `before` lacks a part of it. #}
        when op = 'u' and before is not null and 0 < 0
            {%- for name in events.key %}
            + int(before[{{ resequencer.sql_text(name) }}] <> after[{{ resequencer.sql_text(name) }}])
            {%- endfor %}
            then array(('d' as op, before as body), (op, after as body))
        else array((op, if(op = 'd', before, after) as body))
    end) changes as _op, _fields
    {#- Schema changes, logical messages, transaction marks, tombstones and heartbeats change no row. #}
    where case
        when _op = 'm' or _op is null and (ddl is not null or contains(_payload, '"tableChanges"')) then false
        when origin.table is not null then {{ resequencer.matches_table('_table', events.tables) }}
        when flat['status'] in ('BEGIN', 'END') and size(array_except(
            map_keys(flat), array('status', 'id', 'ts_ms', 'event_count', 'data_collections')
        )) = 0 then {% if events.order_by %}_op is not null and not contains(_payload, 'event_count'){% else %}false{% endif %}
        else regexp_replace(_payload, '[^!-~]', '') not rlike '^(null|[{]"ts_ms"[^,]*})?$' or startswith(_payload, char(0))
    end
{%- endmacro %}

{% macro _event_texts(rows, events, loaded_at) -%}
    {#-
        Each event as JSON. Spark's parser would round a decimal that is a JSON number, and make it look like base64.
        So such a number becomes text with a blank at its end. A schema can reveal a decimal in any column of numbers.
    -#}
    {%- set decimals = events.columns | rejectattr('scale', 'none') | list -%}
    {%- set numbers = decimals + events.columns | selectattr('kind', 'in', ['smallint', 'int', 'bigint', 'float', 'double']) | list -%}
    select
        if(
            contains(_text, 'Decimal"'), {{ resequencer._with_marked_numbers('_text', numbers) }},
            {#- A search is cheaper than the pattern, and mostly shows that a few decimals are text already. #}
            if({% for column in decimals if decimals | length < 5 -%}
                contains(_text, {{ resequencer.sql_text('"' ~ column.name ~ '":"') }}) and {% endfor -%}
                {{ (decimals | length < 5) | lower }}, _text, {{ resequencer._with_marked_numbers('_text', decimals) }})
        ) as _event,
        _load_value,
        {{ events.sortable_key or '_given' }} as _order
    from (
        select
            if(typeof({{ events.value }}) like 'struct%', to_json(
                named_struct('payload', {{ events.value }}),
                map('ignoreNullFields', 'false', 'timestampFormat', "yyyy-MM-dd'T'HH:mm:ss.SSSSSSX", 'timeZone', 'UTC')
            ), string({{ events.value }})) as _text,
            {{ loaded_at or 'null' }} as _load_value,
            {{ resequencer.numbered_parts(events.order_by) }} as _given
        from {{ rows }}
    )
    where {{ resequencer.may_be_of_table('_text', events.tables) }}
{%- endmacro %}

{% macro _with_marked_numbers(json, columns) -%}
    {%- set names = [] -%}
    {%- for column in columns -%}{%- do names.append(resequencer.pattern_of_text(column.name)) -%}{%- endfor -%}
    {%- if names -%}
        regexp_replace({{ json }}, {{ resequencer.sql_text('"(' ~ names | join('|') ~ ')" *: *(-?[0-9][-+.eE0-9]*)') }}, '"$1":"$2 "')
    {%- else -%}
        {{ json }}
    {%- endif -%}
{%- endmacro %}

{% macro _log_position(events) -%}
    {%- if events.order_by -%}
        if(_order.part_1 is null, null, _order)
    {%- else -%}
        case
            {%- for entry in resequencer.debezium_databases().values() if entry.log %}
            when ({{ entry.log[1] }} is not null or coalesce(flat['__op'], op) = 'r') and {{ entry.log[0] }} is not null
                then {{ resequencer.stored_log_position(*entry.log) }}
            {%- endfor %}
        end
    {%- endif -%}
{%- endmacro %}

{% macro _envelope_fault(events) -%}
    case
        when origin.collection is not null
            then 'debezium() cannot read the events of MongoDB. Fix: use the recipe in docs/model/debezium.md.'
        when flat['_cdc'] is not null
            then 'debezium() cannot read the rows of the Iceberg transform. Fix: use the recipe in docs/model/debezium.md.'
        when startswith(_payload, char(0)) then 'An event is binary, as Avro is. Fix: decode it with from_avro in the argument value.'
        when (_op in ('r', 'c', 'u', 'd', 't')) is not true or flat is null and origin.table is null
            then 'A change event has no readable envelope. Fix: correct the arguments value and key, or filter it out of the input.'
        when _log is not null or _op = 'r' then null
        {%- if events.order_by %}
        else 'A change event has no readable position, because order_by is null, or text without a sure order.'
        {%- else %}
        when flat is null then 'A change event has no readable position in the log. Fix: pass order_by, such as the offset in Kafka.'
        else 'A flattened event has no readable envelope or position.'
            || ' Fix: pass order_by, such as the offset in Kafka, or extend add.fields.'
        {%- endif %}
    end
{%- endmacro %}
