{% macro decoded_kafka_values(landing, ranges) -%}
    {#-
        The records of partition ranges, as a relation with the columns of Spark's Kafka source, and:
          text   the value as text; with resequencer__landing.value, as the JSON that it decodes to
          fault  why it cannot be decoded
        A schema registry's frame is a zero byte and a schema id of four bytes. In Protobuf, the place of the message's type follows.
    -#}
    {%- set view = create_kafka_range_view(landing, ranges) -%}
    {%- if landing.value is none -%}
        {%- do return('(select *, try_validate_utf8(cast(value as string)) as text, cast(null as string) as fault from ' ~ view ~ ')') -%}
    {%- endif -%}
    {%- set decoders = cached('decoders', _value_decoders, [landing.value, view]) -%}
    (
        select
            *,
            concat(case
                when value is null or text is not null then null
                {%- for decoder in decoders %}
                when {{ decoder.applies }} then {{ sql_text('the value cannot be decoded as ' ~ decoder.name) }}
                {%- endfor %}
                when {{ has_registry_frame() }} then concat('the value has the schema id ', {{ _schema_id() }}, ', whose schema is in neither value.registry nor value.schemas')
                else 'the value lacks the frame of a schema registry. Fix: set resequencer__landing.value.schema for such values'
            end, ' (partition ', topic, '-', partition, ', offset ', offset, ')') as fault
        from (
            select
                *,
                case
                    when value is null then cast(null as string)
                    {%- for decoder in decoders %}
                    when {{ decoder.applies }} then {{ decoder.sql }}
                    {%- endfor %}
                end as text
            from {{ view }}
        )
    )
{%- endmacro %}

{% macro has_registry_frame() -%}
    {#- SQL over a Kafka record: whether its value begins like a schema registry's frame. -#}
    (startswith(value, X'00') and length(value) >= 5)
{%- endmacro %}

{% macro _schema_id() -%}
    cast(conv(hex(substring(value, 2, 4)), 16, 10) as bigint)
{%- endmacro %}

{% macro check_registry_frames(landing, ranges, lacks_fields) -%}
    {#- Reports framed values that no setting decodes. That is an error if the settings need their fields (`lacks_fields`). -#}
    {%- set value, framed = landing.value or {}, ranges | sum('framed') -%}
    {%- set are_all = framed == ranges | sum('value_count') -%}
    {%- if framed and not (value.registry or value.schemas or value.format == 'json' or 'value_base64' in settings().columns | string)
        and value.framed is not false and (are_all or not value) -%}
        {%- set problem = 'has ' ~ framed ~ " new values that begin with a schema registry's frame: a zero byte and a schema id" -%}
        {%- set remedy = 'to decode them, set ' ~ landing.setting ~ '.value to {registry: {url: …}} or {format: json}, or see docs/kafka.md' if not value
            else 'replace value.schema with schemas: {ID: FILE} or registry. If the values have no frame, set value.framed: false' -%}
        {%- set needs_number = not has_subscriptions() and 'sequence_number' not in settings().columns
            and settings().rulesets | map(attribute='key') | map('first') | unique | list == ['##sequence_number##'] -%}
        {%- if value or lacks_fields or (are_all and needs_number) -%}
            {%- do setting_error(landing.setting, problem, remedy) -%}
        {%- endif -%}
        {%- do exceptions.warn(landing.setting ~ ' ' ~ problem ~ '. Fix: ' ~ remedy ~ '.') -%}
    {%- endif -%}
{%- endmacro %}

{% macro _value_decoders(value, view) -%}
    {#- [{applies, name, sql}]: a condition on values, and the SQL that decodes those values. The first match counts. -#}
    {%- set decoders = [] -%}
    {%- if value.registry or value.schemas -%}
        {%- for id, schema in _framed_schemas(value, view).items() -%}
            {%- for place, message in schema.get('messages', {'': none}).items() -%}
                {%- do decoders.append(_decoder('00%08x' | format(id) ~ place, schema, message, ' with schema ' ~ id)) -%}
            {%- endfor -%}
        {%- endfor -%}
    {%- endif -%}
    {%- if value.format == 'json' -%}
        {%- do decoders.extend([dict(_decoder('00' * 5, value), applies=has_registry_frame()), _decoder('', value)]) -%}
    {%- elif value.schema -%}
        {%- set schema = _schema_in_file(value.format, value.schema) -%}
        {%- set names = schema.get('messages', {'': none}).values() | unique(case_sensitive=true) | list -%}
        {%- if (value.message and value.message not in names) or (not value.message and names | length > 1) -%}
            {%- do setting_error('resequencer__landing.value.message', 'is ' ~ (value.message or 'missing'), 'use one of ' ~ names | join(', ')) -%}
        {%- endif -%}
        {%- do decoders.append(_decoder('', schema, value.message or names[0], ' with ' ~ value.schema)) -%}
        {%- do decoders[-1].update(applies='not ' ~ has_registry_frame()) if value.registry or value.schemas -%}
    {%- endif -%}
    {%- do return(decoders) -%}
{%- endmacro %}

{% macro _framed_schemas(value, view) -%}
    {#- The known schemas among those that the new values name: {id: schema}. -#}
    {%- set counts, schemas = {}, {} -%}
    {%- for id, count in run_query(
        'select ' ~ _schema_id() ~ ' as id, count(*) as n from ' ~ view ~ ' where ' ~ has_registry_frame() ~ ' group by id order by n desc'
    ).rows -%}
        {%- do counts.update({id | int: count | int}) -%}
        {%- do schemas.update({id | int: _schema_in_file(value.format, value.schemas[id | int])}) if value.schemas.get(id | int) -%}
    {%- endfor -%}
    {%- set asked = counts | reject('in', value.schemas) | select('lt', 2 ** 31) | list -%}
    {%- if value.registry and asked -%}
        {%- do schemas.update(adapter.registry_schemas('resequencer__landing.value.registry', value.registry, asked)) -%}
    {%- endif -%}
    {%- set unknown = counts.items() | rejectattr(0, 'in', schemas) | rejectattr(0, 'in', value.schemas) | list -%}
    {#- An id that repeats is a new schema rather than damage. Failures would be final. -#}
    {%- if unknown and (unknown[0][1] > 1 and not value.registry or unknown | sum(1) > settings().max_undecodable) and value.format != 'json' -%}
        {%- do setting_error(
            'resequencer__landing.value', 'has no schema for ' ~ unknown | sum(1) ~ ' new values, mostly with the id ' ~ unknown[0][0],
            'add its file to value.schemas, or check the registry. To turn these records into failures, map the id to null there'
        ) -%}
    {%- endif -%}
    {%- do return(schemas) -%}
{%- endmacro %}

{% macro _schema_in_file(format, path) -%}
    {%- if format != 'avro' -%}
        {%- do return(adapter.protobuf_schema('resequencer__landing.value', path) if format == 'protobuf' else {'format': format}) -%}
    {%- endif -%}
    {%- set rows = query_or_none('select cast(content as string) as text from binaryFile.' ~ quoted_name(path)) -%}
    {%- if rows is none or rows | length != 1 -%}
        {%- do setting_error('resequencer__landing.value', 'names ' ~ path ~ ', which cannot be read', 'use the path of one .avsc file') -%}
    {%- endif -%}
    {%- do return({'format': format, 'text': rows[0][0]}) -%}
{%- endmacro %}

{% macro _decoder(frame, schema, message=none, source='') -%}
    {#- Protobuf omits zeros and empty texts, so they are filled in. Spark's types cannot recurse, so a recursive field ends at a fixed depth. -#}
    {%- set bytes, name = 'substring(value, ' ~ (frame | length // 2 + 1) ~ ')', schema.format ~ source -%}
    {%- set applies = "startswith(value, X'" ~ frame ~ "')" -%}
    {%- if schema.format == 'json' -%}
        {%- set text = 'try_validate_utf8(cast(' ~ bytes ~ ' as string))' -%}
        {%- do return({'applies': applies, 'name': name, 'sql': 'if(get_json_object(' ~ text ~ ", '$') is null, null, " ~ text ~ ')'}) -%}
    {%- endif -%}
    {%- set record -%}
        {%- if schema.format == 'avro' -%}
        from_avro({{ bytes }}, {{ sql_text(schema.text) }}, map('recursiveFieldMaxDepth', '4', 'enableStableIdentifiersForUnionType', 'true'))
        {%- else -%}
        from_protobuf({{ bytes }}, {{ sql_text(message) }}, X'{{ schema.text }}', map(
            'recursive.fields.max.depth', '4', 'emit.default.values', 'true', 'upcast.unsigned.ints', 'true',
            'unwrap.primitive.wrapper.types', 'true'
        ))
        {%- endif -%}
    {%- endset -%}
    {%- set is_plain = schema.format == 'avro' and not modules.re.search('"(record|map|array)"', schema.text) -%}
    {%- set text = record if is_plain else as_json(record, keeps_nulls=true) -%}
    {%- set problem = query_error('select ' ~ text ~ ' from (select cast(string(id) as binary) as value from range(1))') -%}
    {%- if problem is not none -%}
        {%- do setting_error(
            'resequencer__landing.value', 'cannot be decoded as ' ~ name ~ ': ' ~ problem[:400],
            "check the schema, and that Spark has the package spark-" ~ schema.format
        ) -%}
    {%- endif -%}
    {%- do return({'applies': applies, 'name': name, 'sql': try_as_string(text)}) -%}
{%- endmacro %}
