{% macro record_source(arrivals) -%}
    {#-
        How stg_resequencer__records reads its source. `arrivals` is the table of landed records, or none for a table
        that is read in place.
          fields, types  the fields of a record and the types of the canonical columns, as {name: type}
          query          one row per record, with a column for each field that an expression uses, and these columns:
            _intake_cursor, _intake, _place  the record's position
            _raw, _raw_file, _file_time      its text, its file, and the time of a file whose records have none
            _fault, _is_unreadable           what its reader has found wrong, and whether that is certain
            _is_readable, _is_decoded        whether expressions are evaluated on it, and whether it has fields
          passthrough    SQL over that query for the texts of the passthrough columns
          place, raw_record, identity
                         SQL over the decoded columns: the place, the text to show, and the text for a
                         generated message id
          needs_barrier  whether the decoding is too costly to be repeated in each filter
    -#}
    {%- do require_spark_conf() -%}
    {%- set fields = known_fields(arrivals) -%}
    {%- set types = column_types(fields) -%}
    {%- for column in computed_columns() -%}{%- do types.update({column: column_type(types, column)}) -%}{%- endfor -%}

    {%- set source = {
        'fields': fields,
        'types': types,
        'place': 'place',
        'raw_record': 'make_valid_utf8(_raw)',
        'identity': '_raw',
        'needs_barrier': true,
    } -%}

    {%- if arrivals is none -%}
        {#- The id of a table's row omits its text, which costs more than all the rest. -#}
        {%- do source.update(
            query=_source_table_fields(fields),
            passthrough=passthrough_texts(fields),
            place=_row_hash(types),
            raw_record='_raw',
            identity='sequence_id, sequence_number, body',
            needs_barrier=computed_columns() | length > 0
        ) -%}
    {%- elif settings().landing.format == 'text' -%}
        {%- do source.update(query=_text_fields(arrivals, fields), passthrough=passthrough_texts(fields)) -%}
    {%- elif settings().landing.format == 'table' -%}
        {%- do source.update(query=_copied_table_fields(arrivals, fields), passthrough=passthrough_texts(fields)) -%}
    {%- else -%}
        {%- do source.update(query=_json_fields(arrivals, fields), passthrough='_passthrough') -%}
    {%- endif -%}
    {%- do return(source) -%}
{%- endmacro %}

{% macro _json_fields(arrivals, fields) -%}
    {#- JSON records. The ingest has converted CSV, Parquet, Avro and Kafka records to JSON. -#}
    {%- set format = settings().landing.format -%}
    {%- set is_converted = format in ['csv', 'kafka'] -%}
    {%- set names = parsed_field_names(fields) if format == 'parquet' and not computed_columns() else [] -%}
    {%- set has_values = names and names | unique | list == names -%}
    {%- set json = 'if(_values is null, raw_record, null)' if has_values else 'record_json' if is_converted
        else 'coalesce(record_json, raw_record)' -%}

    with landed as (
        select
            {{ _landed_columns() }},
            {% if has_values -%}
            -- A Parquet record is parsed only if the ingest has not stored exactly the fields that are read now.
            case when record_values.key = array{{ sql_texts(names) }} then record_values.value end as _values,
            {% endif -%}
            {{ json }} as _json,
            lower({{ json }}) as _lower
        from {{ arrivals }}
        where kind in ('record', 'unreadable')
    ),

    parsed as (
        select *, {{ parse_json_record('_json', fields) }} as records from landed
    ),

    single as (
        -- A record must be exactly one JSON object. An empty object is appended to it, so a valid record parses as two objects.
        select
            *,
            case
                {% if has_values -%}
                when _values is not null then struct(
                    {% for name in names -%}
                    _values[{{ loop.index0 }}] as {{ quoted_name(name) }}{{ ',' if not loop.last }}
                    {% endfor %}
                )
                {% endif -%}
                when
                    not _is_unreadable and is_valid_utf8(_raw) and size(records) = 2
                    {{ "and trim(trailing ' \\t' from _raw) like '%}'" if not is_converted }}
                    then records[0]
            end as record
        from parsed
    ),

    exactly as (
        -- Rereads the records whose values Spark would alter.
        select
            *,
            case
                when record is not null and ({{ needs_exact_reading(fields) }}) then {{ exact_record('_json', fields) }}
            end as exact
        from single
    )

    select
        _intake_cursor, _intake, _place, _raw, _raw_file, _raw_ingested_at, _file_time, _fault, _is_unreadable,
        {% for column in canonical_columns() if column_path(column) is not none -%}
        {{ bare_field_text(column_path(column), fields) }} as _text_{{ column }},
        {% endfor -%}
        {% for name in referenced_fields(fields) -%}
        {%- set own = typed_field(field_text([name], fields), fields[name]) -%}
        {%- if name in stored_time_fields() and fields[name] == 'timestamp' %}
        coalesce({{ own }}, {{ stored_time_fields()[name] }}) as {{ quoted_name(name) }},
        {%- else %}
        {{ own }} as {{ quoted_name(name) }},
        {%- endif %}
        {% endfor -%}
        not _is_unreadable as _is_readable,
        record is not null as _is_decoded
        {{- and_passthrough(passthrough_texts(fields) ~ ' as _passthrough') }}
    from exactly
{%- endmacro %}

{% macro _text_fields(arrivals, fields) -%}
    {#- Lines of text. The only field is `value`. -#}
    select
        *,
        case when not _is_unreadable then _raw end as value,
        _raw_modified_at as _file_modified_at,
        _raw_ingested_at as _ingested_at,
        not _is_unreadable as _is_readable,
        not _is_unreadable and is_valid_utf8(_raw) as _is_decoded
    from (select {{ _landed_columns() }} from {{ arrivals }} where kind in ('record', 'unreadable')) as landed
{%- endmacro %}

{% macro _copied_table_fields(arrivals, fields) -%}
    {#- The rows of a table with a cursor per partition. The ingest has copied them as JSON. -#}
    select
        * except (_row),
        _row.*,
        not _is_unreadable as _is_readable,
        true as _is_decoded
    from (
        select {{ _landed_columns() }}, {{ parse_table_row('coalesce(record_json, raw_record)', fields) }} as _row
        from {{ arrivals }}
        where kind in ('record', 'unreadable')
    ) as landed
{%- endmacro %}

{% macro _source_table_fields(fields) -%}
    {#-
        The rows of a table that is read in place. _is_readable is always true, which Spark cannot know
        (try_expression).
    -#}
    {%- set cursor = settings().arrivals_cursor -%}
    select
        *,
        {{ as_json('struct(*)') }} as _raw,
        cast(null as string) as _raw_file,
        cast(null as timestamp) as _file_time,
        cast(null as string) as _fault,
        false as _is_unreadable,
        {{ comparable_cursor() }} as _intake_cursor,
        {{ cursor_as_bigint(cursor, fields) }} as _intake,
        cast(null as bigint) as _place,
        hash({{ cursor }}) >= -2147483648 as _is_readable,
        true as _is_decoded
    from {{ settings().arrivals_relation }}
    where not ({{ lacks_cursor(cursor, fields) }})
{%- endmacro %}

{% macro _landed_columns() -%}
    {#- The columns of every landed record. ingested_at is null in records of earlier releases. -#}
    intake as _intake_cursor,
    intake as _intake,
    place as _place,
    raw_record as _raw,
    file_path as _raw_file,
    file_modified_at as _raw_modified_at,
    coalesce(ingested_at, now()) as _raw_ingested_at,
    case when is_timed_by_file then file_modified_at end as _file_time,
    fault as _fault,
    kind = 'unreadable' as _is_unreadable
{%- endmacro %}

{% macro _row_hash(types) -%}
    {#- The place of a table's row. It tells the rows of one cursor value apart by their decoded contents. -#}
    xxhash64(
        message_id, sequence_id, sequence_number, sequence_total, is_last, arrived_at, message_type,
        {{ 'properties' if types.properties == 'string' else 'map_entries(properties)' }},
        body,{{ ' parts,' if has_subscriptions() }}
        case when raised is not null then _raw end
    )
{%- endmacro %}

{% macro unreadable_detail() -%}
    {#- SQL over the decoded columns: why a record has no fields. -#}
    {%- set format = settings().landing.format -%}
    {%- set read_as = 'a row' if reads_table_rows() else 'json' if format == 'kafka' else format -%}
    {%- set columns = ' has a column of a type that Spark does not read,'
        ' two that differ in case only or one named _metadata,' -%}

    case
        when _fault is not null then _fault
        when _is_unreadable then concat(
            'the file cannot be read to its end: it is truncated or corrupt,',
            '{{ columns if format == 'parquet' }} or Spark cannot open a file of its name'
        )
        else concat(
            if(is_valid_utf8(_raw), 'the record cannot be read as {{ read_as }}', 'the record is not UTF-8 text'),
            {% if format in ['json', 'csv'] and not has_python() -%}
            '. This target reads one record a line, in UTF-8 and by the given options. Other files need a target with Python',
            {% endif -%}
            coalesce(' ({{ 'partition' if format == 'kafka' else 'file' }} ' || file_path || ')', '')
        )
    end
{%- endmacro %}
