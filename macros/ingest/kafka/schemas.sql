{% macro framed_schemas(value, records) -%}
    {#-
        The known schemas among those that the records (with_schema_ids) name: [{id, schema, topics}].
        In a registry with contexts, one id can mean different schemas in different topics.
    -#}
    {%- set counts = _schema_id_counts(records) -%}

    {%- set asked = counts | rejectattr(1, 'in', value.schemas) | list -%}
    {%- set registered = adapter.registry_schemas('resequencer__landing.value.registry', value.registry, asked)
        if value.registry and asked else {} -%}

    {%- set known, unknown = {}, {} -%}
    {%- for (topic, id), count in counts.items() -%}
        {%- set path = value.schemas.get(id) -%}
        {%- set schema = cached('schema_file', schema_in_file, [value.format, path]) if path
            else registered.get((topic, id)) -%}
        {%- if schema -%}
            {%- set entry = known.setdefault((id, schema.get('text')), {'id': id, 'schema': schema, 'topics': []}) -%}
            {%- do entry.topics.append(topic) -%}
        {%- elif id is integer and id not in value.schemas -%}
            {%- do unknown.update({id: unknown.get(id, 0) + count}) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- do _check_unknown_ids(value, unknown) if unknown and value.format != 'json' and not value.accept_undecodable -%}
    {%- do return(known.values() | list) -%}
{%- endmacro %}

{% macro _schema_id_counts(records) -%}
    {#- How many records name each schema: {(topic, id): count}. An id is a number, or a GUID as text. -#}
    {%- set query -%}
        select topic, schema_id, count(*) as n
        from {{ records }}
        group by topic, schema_id
        order by topic, schema_id
    {%- endset -%}

    {%- set counts = {} -%}
    {%- for topic, id, count in run_query(query).rows if id is not none -%}
        {%- do counts.update({(topic, id | int if id.isdigit() else id): count | int}) -%}
    {%- endfor -%}
    {%- do return(counts) -%}
{%- endmacro %}

{% macro _check_unknown_ids(value, counts) -%}
    {#- An id that repeats is a new schema rather than damage. Failures would be final. -#}
    {%- set id, most = counts.items() | max(attribute=1) -%}
    {%- set total = counts.values() | sum -%}
    {%- if (most > 1 and not value.registry) or total > settings().max_undecodable -%}
        {%- do setting_error(
            'resequencer__landing.value', 'has no schema for ' ~ total ~ ' new values, mostly with the id ' ~ id,
            'add its file to value.schemas, or check the registry.'
            ~ ' To accept these values as failures, run once with value.accept_undecodable: true'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro schema_in_file(format, path) -%}
    {#- The schema in a file: {format, text}. Protobuf also has messages: {place in hexadecimal: full name}. -#}
    {%- if format == 'protobuf' -%}
        {%- do return(adapter.protobuf_schema('resequencer__landing.value', path)) -%}
    {%- elif format != 'avro' -%}
        {%- do return({'format': format}) -%}
    {%- endif -%}

    {%- set query -%}
        select cast(content as string) as text from binaryFile.{{ quoted_name(path) }}
    {%- endset -%}
    {%- set rows = query_or_none(query) -%}
    {%- if rows is none or rows | length != 1 -%}
        {%- do setting_error(
            'resequencer__landing.value', 'names ' ~ path ~ ', which cannot be read', 'use the path of one .avsc file'
        ) -%}
    {%- endif -%}
    {%- do return({'format': format, 'text': rows[0][0]}) -%}
{%- endmacro %}
