{% macro kafka_value_decoders(value, records) -%}
    {#-
        [{applies, name, sql}]: a condition on records (with_schema_ids), and the SQL that decodes their values.
        The first match counts.
    -#}
    {%- set has_frames = value.registry or value.schemas -%}
    {%- set decoders = _framed_decoders(value, records) if has_frames else [] -%}

    {%- if value.format == 'json' -%}
        {%- do decoders.append(_decoder(has_registry_frame(), 'substring(value, 6)', value)) -%}
        {%- do decoders.append(_decoder('true', 'value', value)) -%}
    {%- elif value.schema -%}
        {%- set schema = schema_in_file(value.format, value.schema) -%}
        {%- set message = _chosen_message(schema.messages, value.message) if value.format == 'protobuf' else none -%}
        {%- set applies = 'not ' ~ has_registry_frame() if has_frames else 'true' -%}
        {%- do decoders.append(_decoder(applies, 'value', schema, message, ' with ' ~ value.schema)) -%}
    {%- endif -%}
    {%- do return(decoders) -%}
{%- endmacro %}

{% macro _chosen_message(messages, given) -%}
    {#-
        The given message, or else the only one at the top level. The first there has the place 00, and the second 0202.
    -#}
    {%- set names = messages.values() | unique(case_sensitive=true) | list -%}
    {%- if (given and given not in names) or (not given and '0202' in messages) -%}
        {%- do setting_error(
            'resequencer__landing.value.message', 'is ' ~ (given or 'missing'), 'use one of ' ~ names | join(', ')
        ) -%}
    {%- endif -%}
    {%- do return(given or messages['00']) -%}
{%- endmacro %}

{% macro _framed_decoders(value, records) -%}
    {#- A Protobuf schema may declare hundreds of messages, so only those that occur get a decoder. -#}
    {%- set schemas = framed_schemas(value, records) -%}
    {%- set candidates, undeclared = [], [] -%}

    {%- for one in schemas -%}
        {%- set source = ' with schema ' ~ one.id -%}
        {%- set has_id -%}
            schema_id = '{{ one.id }}'
            and topic in ({% for topic in one.topics %}{{ sql_text(topic) }}{{ ', ' if not loop.last }}{% endfor %})
        {%- endset -%}

        {%- for place, message in one.schema.get('messages', {'': none}).items() -%}
            {%- set applies -%} {{ has_id }} and startswith(payload, X'{{ place }}') {%- endset -%}
            {%- set bytes -%} substring(payload, {{ place | length // 2 + 1 }}) {%- endset -%}
            {%- do candidates.append({
                'applies': applies, 'bytes': bytes, 'schema': one.schema, 'message': message, 'source': source,
            }) -%}
        {%- endfor -%}

        {%- if one.schema.format == 'protobuf' -%}
            {%- set name = 'protobuf' ~ source ~ ', which lacks its message type' -%}
            {%- do undeclared.append({'applies': has_id, 'name': name, 'sql': 'null'}) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- set used = _candidates_in_use(candidates, records) if candidates | length > schemas | length else candidates -%}
    {%- set decoders = [] -%}
    {%- for one in used -%}
        {%- do decoders.append(_decoder(**one)) -%}
    {%- endfor -%}
    {%- do return(decoders + undeclared) -%}
{%- endmacro %}

{% macro _candidates_in_use(candidates, records) -%}
    {%- set query -%}
        select distinct
            case
                {%- for one in candidates %}
                when {{ one.applies }} then {{ loop.index0 }}
                {%- endfor %}
            end as candidate
        from {{ records }}
        order by candidate
    {%- endset -%}

    {%- set used = [] -%}
    {%- for row in run_query(query).rows if row[0] is not none -%}
        {%- do used.append(candidates[row[0] | int]) -%}
    {%- endfor -%}
    {%- do return(used) -%}
{%- endmacro %}

{% macro _decoder(applies, bytes, schema, message=none, source='') -%}
    {%- set name = schema.format ~ source -%}
    {%- if schema.format == 'json' -%}
        {%- do return({'applies': applies, 'name': name, 'sql': _bytes_as_valid_json(bytes)}) -%}
    {%- endif -%}

    {%- set text = avro_as_text(bytes, schema.text) if schema.format == 'avro'
        else _protobuf_as_json(bytes, schema.text, message) -%}
    {%- set query -%}
        select {{ text }}
        from (select binary(string(id)) as value, binary(string(id)) as payload from range(1))
    {%- endset -%}

    {%- set problem = query_error(query) -%}
    {%- if problem is not none -%}
        {%- do setting_error(
            'resequencer__landing.value', 'cannot be decoded as ' ~ name ~ ': ' ~ problem[:400],
            "check the schema, and that Spark has the package spark-" ~ schema.format
        ) -%}
    {%- endif -%}
    {%- do return({'applies': applies, 'name': name, 'sql': try_as_string(text)}) -%}
{%- endmacro %}

{% macro _bytes_as_valid_json(bytes) -%}
    {#- SQL for bytes as text, or null unless they are JSON in UTF-8. -#}
    {%- set text -%}
        try_validate_utf8(cast({{ bytes }} as string))
    {%- endset -%}
    if(get_json_object({{ text }}, '$') is null, null, {{ text }})
{%- endmacro %}

{% macro _protobuf_as_json(bytes, descriptors, message) -%}
    {#-
        Protobuf omits zeros and empty texts, so they are filled in.
        Spark's types cannot recurse, so a recursive field ends at a fixed depth.
        Spark keeps an empty message only by giving it a dummy field.
    -#}
    {%- set record -%}
        from_protobuf({{ bytes }}, {{ sql_text(message) }}, X'{{ descriptors }}', map(
            'recursive.fields.max.depth', '4', 'emit.default.values', 'true', 'upcast.unsigned.ints', 'true',
            'unwrap.primitive.wrapper.types', 'true', 'retain.empty.message.types', 'true'
        ))
    {%- endset -%}
    replace({{ as_json(record, keeps_nulls=true) }}, '{"__dummy_field_in_empty_struct":null}', '{}')
{%- endmacro %}
