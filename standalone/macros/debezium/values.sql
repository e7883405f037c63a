{% macro decoded_events(envelopes, events, facts, stops=true) -%}
    {#-
        The declared columns of the envelopes. A bad value is null, and a bad key `stops` the query.
        `facts` names the envelope's columns to pass on. `_op` becomes `_dbz_op`, because a table may have a column `_op`.
        A view's text has a limited length. So each decoder is written once, and fills an array for all its columns.
    -#}
    {%- set groups, values = {}, {} -%}
    {%- for column in events.columns if resequencer._decoder_of(column) -%}
        {%- set group = '_' ~ resequencer._decoder_of(column) ~ 's' -%}
        {%- do groups.update({group: groups.get(group, []) + [column]}) -%}
    {%- endfor -%}
    {%- for column in events.columns -%}
        {%- set value = resequencer._value_of_column(column, groups, events) -%}
        {%- if stops and column.name in events.key -%}
            {%- set value -%}
                coalesce({{ value }}, if(_op = 't', null, raise_error(
                    {{ resequencer.sql_text(resequencer.unreadable_key_error(column.name)) }} || left(nvl(to_json(_fields), ''), 1000)
                )))
            {%- endset -%}
        {%- endif -%}
        {%- do values.update({column.name: value}) -%}
    {%- endfor -%}
    {%- set field = 'name string, parameters struct<scale string>' -%}
    select
        {% for name in values %}{{ values[name] }} as {{ resequencer.quoted_name(name) }}, {% endfor %}
        {% for name in facts[:-1] %}_{{ name }} as _dbz_{{ name }}, {% endfor %}_{{ facts[-1] }} as _dbz_{{ facts[-1] }}
    from (
        select *
            {%- for group, columns in groups.items() %},
            {{ resequencer._decoded_group(columns) }} as {{ group }}
            {%- endfor %}
        from {{ envelopes }}
        lateral view inline(array(struct(
            array({{ resequencer.text_literals(events.types) }}) as _names,
            {#- A delete has made-up values beside the key. #}
            map_filter(_fields, (name, text) -> name in ({{ resequencer.text_literals(events.key) }}) or _op <> 'd' and not (
                {{ resequencer._is_placeholder('text', events) }}
            )) as _sent,
            map_from_entries(transform(
                from_json(_schema, 'array<struct<field string, {{ field }}, items struct<{{ field }}>>>'),
                one -> (one.field, concat_ws(
                    '', substring_index(nvl(one.items.name, one.name), '.', -1), one.parameters.scale, one.items.parameters.scale
                ))
            )) as _encodings
        ))) of_event
    )
{%- endmacro %}

{% macro unreadable_key_error(name) -%}
    {%- do return('A change event has no readable key ' ~ name ~ '. Fix: correct the arguments, or filter it out of the input: ') -%}
{%- endmacro %}

{% macro debezium_diagnostics(events) -%}
    {#- The result's columns that name the faults of a row. -#}
    {%- set unread_types = [] -%}
    {%- for column in events.columns -%}
        {%- set type_if_null -%}
            {%- if column.kind == 'string' and not column.is_array -%}
                null
            {%- else -%}
                nvl2({{ resequencer.quoted_name(column.name) }}, null, {{ resequencer.sql_text(events.types[column.name]) }})
            {%- endif -%}
        {%- endset -%}
        {%- do unread_types.append(type_if_null) -%}
    {%- endfor -%}
    {%- set read_error -%}
        nullif(concat_ws('; ', transform(
            array({{ unread_types | join(', ') }}),
            (_type, _at) -> _dbz_names[_at] || ' cannot be read as ' || _type || ': ' || left(rtrim(_dbz_sent[_dbz_names[_at]]), 200)
        )), '')
    {%- endset -%}
    {%- do return({'absent_columns': 'array_except(_dbz_names, map_keys(_dbz_fields))', 'read_error': read_error}) -%}
{%- endmacro %}

{% macro faults_of_event(events, chosen, has_own_deletes) -%}
    {#- SQL for an array of sentences on the `chosen` columns. A sentence that has a colon is about a value, which follows it. -#}
    {%- set faults = [] -%}
    {%- for column in events.columns if column.name in chosen -%}
        {%- set name, value = resequencer.sql_text(column.name), resequencer.quoted_name(column.name) -%}
        {%- set said = resequencer.sql_text(column.name ~ ' cannot be read as ' ~ events.types[column.name] ~ ': ') -%}
        {%- set fault -%}
            case
                when not map_contains_key(_dbz_fields, {{ name }}) then 'The column ' || {{ name }} || ' is in no new event.'
                when {{ value }} is null
                {%- if column.kind == 'timestamp' and not column.is_array %}
                    or unix_micros({{ value }}) between 1 and {{ resequencer.microseconds_of_duration('120d') }}
                    and unix_micros({{ value }}) % 1000000 <> 0
                {%- endif %} then {{ said }} || left(rtrim(_dbz_sent[{{ name }}]), 40) || '.'
            end
        {%- endset -%}
        {%- do faults.append(fault) -%}
    {%- endfor -%}
    {%- do faults.append("if(_dbz_lacks_deletes, 'The flattened events carry no deletes.', null)") if not has_own_deletes -%}
    filter(array({{ (faults + ['string(null)']) | join(', ') }}), _fault -> _fault is not null)
{%- endmacro %}

{% macro placeholder_flags(events) -%}
    {#- SQL for an array with a flag for each column of `events.large`: whether PostgreSQL has left out its unchanged value. -#}
    transform(
        array({{ resequencer.text_literals(events.large or ['']) }}), name -> {{ resequencer._is_placeholder('_fields[name]', events) }}
    )
{%- endmacro %}

{% macro _is_placeholder(text, events) -%}
    {%- set word = resequencer.sql_text(events.settings['unavailable.value.placeholder']) -%}
    {%- set has_arrays = events.columns | selectattr('is_array') | list -%}
    {%- if has_arrays -%}
        {%- set text -%}if(startswith({{ text }}, '['), regexp_replace({{ text }}, '[^!-~]', ''), {{ text }}){%- endset -%}
    {%- endif -%}
    ({{ text }} in (
        {{ word }}, to_json(map({{ word }}, {{ word }}))
        {%- if events.columns | selectattr('kind', 'eq', 'binary') | list %}, base64({{ word }}), lower(hex({{ word }})){% endif %}
        {%- if has_arrays %},
        to_json(array({{ word }})), to_json(array(base64({{ word }}))), '["b68a35a7-17ad-35b3-af2a-ae46edb4545a"]',
        '[95,95,100,101,98,101,122,105,117,109,95,117,110,97,118,97,105,108,97,98,108,101,95,118,97,108,117,101]'
        {%- endif %}
    )) is true
{%- endmacro %}

{% macro _decoder_of(column) -%}
    {%- if column.kind in ['string', 'boolean', 'binary', 'bits'] -%}{%- do return('') -%}{%- endif -%}
    {%- do return({'date': 'instant', 'timestamp': 'instant', 'time': 'time'}.get(column.kind, 'number')) -%}
{%- endmacro %}

{% macro _value_of_column(column, groups, events) -%}
    {#- A group with an array column holds an array for each of its columns. -#}
    {%- set text, group = '_sent[' ~ resequencer.sql_text(column.name) ~ ']', '_' ~ resequencer._decoder_of(column) ~ 's' -%}
    {%- set items = 'from_json(' ~ text ~ ", 'array<string>')" -%}
    {%- set decoded -%}
        {%- if group in groups -%}
            {{ group }}[{{ (groups[group] | map(attribute='name') | list).index(column.name) }}]
            {%- if not column.is_array and groups[group] | selectattr('is_array') | list %}[0]{% endif -%}
        {%- elif column.is_array -%}
            {{ items }}
        {%- else -%}
            {{ text }}
        {%- endif -%}
    {%- endset -%}
    {%- if column.is_array and column.kind != 'string' -%}
        {%- set typed = 'transform(' ~ decoded ~ ', _item -> ' ~ resequencer._typed_value('_item', column, events) ~ ')' -%}
        if(size(array_compact({{ typed }})) = size(array_compact({{ items }})), {{ typed }}, null)
    {%- else -%}
        {{ resequencer._typed_value(decoded, column, events) }}
    {%- endif -%}
{%- endmacro %}

{% macro _decoded_group(columns) -%}
    {#- The schema of an event decides a value's encoding. Without one, the declared type and the connector's settings do. -#}
    {%- set name, entries = resequencer._decoder_of(columns[0]), [] -%}
    {%- set decoder = {
        'number': resequencer.decoded_numbers, 'instant': resequencer.decoded_instants, 'time': resequencer.decoded_times,
    }[name] -%}
    {%- for column in columns -%}
        {%- set entry -%}
            array({{ resequencer.sql_text(column.name) }}, {{ column.encoding }}
            {%- if column.scale is not none %}, '{{ column.scale }}'{% endif %})
        {%- endset -%}
        {%- do entries.append(entry) -%}
    {%- endfor -%}
    {%- set listed = 'array(' ~ entries | join(', ') ~ ')' -%}
    {%- set of_schema = '_encodings[listed[0]]' if name == 'number' else "nullif(_encodings[listed[0]], '')" -%}
    {%- set facts = 'coalesce(' ~ of_schema ~ ', listed[1]) as encoding, int(get(listed, 2)) as scale' -%}
    {%- set arrays = columns | selectattr('is_array') | map(attribute='name') | list -%}
    {%- if arrays -%}
        {%- set items -%}
            transform(if(
                listed[0] in ({{ resequencer.text_literals(arrays) }}),
                transform(from_json(_sent[listed[0]], 'array<string>'), item -> item || if(contains(_sent[listed[0]], '"'), '', ' ')),
                array(_sent[listed[0]])
            ), item -> (item as text, {{ facts }}))
        {%- endset -%}
        transform({{ listed }}, listed -> {{ decoder(items) }})
    {%- else -%}
        {{ decoder('transform(' ~ listed ~ ', listed -> (_sent[listed[0]] as text, ' ~ facts ~ '))') }}
    {%- endif -%}
{%- endmacro %}

{% macro _typed_value(decoded, column, events) -%}
    {%- if column.kind in ['string', 'time'] -%}
        {{ decoded }}
    {%- elif column.kind == 'timestamp' -%}
        timestamp_micros({{ decoded }})
    {%- elif column.kind == 'date' -%}
        date_from_unix_date(int(floor({{ decoded }} / 86400000000BD)))
    {%- elif column.kind == 'binary' and events.settings['binary.handling.mode'] == 'hex' -%}
        try_to_binary({{ decoded }}, 'hex')
    {%- elif column.kind in ['binary', 'bits'] -%}
        try_to_binary(translate({{ decoded }}, '-_', '+/'), 'base64')
    {%- elif column.kind == 'unsigned' -%}
        cast(pmod(try_cast({{ decoded }} as decimal(21,0)), 18446744073709551616) as decimal(20,0))
    {%- else -%}
        try_cast({{ decoded }} as {{ column.result }})
    {%- endif -%}
{%- endmacro %}
