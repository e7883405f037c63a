{{ config(materialized='view') }}

{%- set checked = settings() -%}
{%- set owned = checked.arrivals_relation is none -%}
{#- Messages have parts only with subscriptions. -#}
{%- set has_parts = has_subscriptions() -%}
{%- set has_text = owned and checked.landing.format == 'text' -%}
{%- set has_rows = owned and checked.landing.format == 'table' -%}
{#- In these formats the fields come from record_json, not from the raw record. -#}
{%- set has_json = checked.landing.format in ['csv', 'kafka'] -%}
{%- set read_as = 'a row' if reads_table_rows() else ('json' if checked.landing.format == 'kafka' else checked.landing.format) -%}
{%- set json = 'record_json' if has_json else 'coalesce(record_json, raw_record)' -%}
{%- set without_python = checked.landing.format in ['json', 'csv'] and not has_python() -%}
{%- set is_parquet = checked.landing.format == 'parquet' -%}
{%- set unread = 'of a type that Spark does not read, two that differ in case only or one named _metadata' -%}
{%- set of_columns = ' has a column ' ~ unread ~ ',' if is_parquet else '' -%}
{%- set arrivals = ref('resequencer__arrivals') if owned else none -%}
{%- set fields = known_fields(arrivals) -%}
{%- set types = column_types(fields) -%}
{%- set risky = computed_columns() -%}
{%- set is_parsed = owned and not has_text and not has_rows -%}
{%- set names = parsed_field_names(fields) if owned and is_parquet and not risky else [] -%}
{%- set has_values = names and names | unique | list == names -%}
{%- set json = 'if(_values is null, raw_record, null)' if has_values else json -%}
{%- set aside = set_aside_hashes() -%}
{#- Spark pushes no filter past the window that numbers identical rows. So the search for bad records leaves it out. -#}
{%- set numbers_copies = has_parts and not owned and not run_cache().get('is_searching') -%}
{%- set aside_place = 'xxhash64(place, row_number() over (partition by intake_cursor, place order by place))' -%}
{%- set is_kept = record_hash() ~ ' not in (' ~ aside.values() | sum(start=[]) | join(', ') ~ ')' if aside else none -%}
{%- for column in risky -%}
    {%- do types.update({column: column_type(types, column)}) -%}
{%- endfor %}

with arrivals as (

    {% if owned %}
    select
        intake as _intake_cursor,
        intake as _intake,
        place as _place,
        raw_record as _raw,
        file_path as _raw_file,
        file_modified_at as _raw_modified_at,
        -- Null in records of earlier releases.
        coalesce(ingested_at, now()) as _raw_ingested_at,
        case when is_timed_by_file then file_modified_at end as _file_time,
        fault as _fault,
        kind = 'unreadable' as _is_unreadable,
        {% if has_values -%}
        -- A Parquet record is parsed only if the ingest has not stored exactly the fields that are read now.
        case when record_values.key = array{{ sql_texts(names) }} then record_values.value end as _values,
        {% endif -%}
        {{ json }} as _json,
        lower({{ json }}) as _lower
    from {{ arrivals }}
    where kind in ('record', 'unreadable')
    {% else %}
    select
        *,
        {{ as_json('struct(*)') }} as _raw,
        cast(null as string) as _raw_file,
        cast(null as timestamp) as _file_time,
        cast(null as string) as _fault,
        false as _is_unreadable
    from {{ checked.arrivals_relation }}
    where not ({{ lacks_cursor(checked.arrivals_cursor, fields) }})
    {% endif %}

),

{% if is_parsed %}
parsed as (

    select
        *,
        {{ parse_json_record('_json', fields) }} as records
    from arrivals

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
                {{ "and rtrim(' \\t', _raw) like '%}'" if not has_json }}
                then records[0]
        end as record
    from parsed

),

exactly as (

    -- Rereads the records whose values Spark would alter.
    select
        *,
        case when record is not null and ({{ needs_exact_reading(fields) }}) then {{ exact_record('_json', fields) }} end as exact
    from single

),

{% endif %}
fields as (

    -- One row per record, with the values read by path (_text_…) and a column for each field that an expression uses.
    {% if has_text %}
    select
        *,
        case when not _is_unreadable then _raw end as value,
        _raw_modified_at as _file_modified_at,
        _raw_ingested_at as _ingested_at,
        not _is_unreadable as _is_readable,
        not _is_unreadable and is_valid_utf8(_raw) as _is_decoded
    from arrivals
    {% elif has_rows %}
    select
        * except (_row),
        _row.*,
        not _is_unreadable as _is_readable,
        true as _is_decoded
    from (select *, {{ parse_table_row('_json', fields) }} as _row from arrivals) as rows_
    {% elif owned %}
    select
        _intake_cursor,
        _intake,
        _place,
        _raw,
        _raw_file,
        _raw_ingested_at,
        _file_time,
        _fault,
        _is_unreadable,
        {% for column in canonical_columns() if column_path(column) is not none -%}
        {{ field_text(column_path(column), fields) }} as _text_{{ column }},
        {% endfor -%}
        {% for name in referenced_fields(fields) -%}
        {%- set own = typed_field(field_text([name], fields), fields[name]) -%}
        {%- set is_stored = name in stored_time_fields() and fields[name] == 'timestamp' %}
        {{ 'coalesce(' ~ own ~ ', ' ~ stored_time_fields()[name] ~ ')' if is_stored else own }} as {{ quoted_name(name) }},
        {% endfor -%}
        not _is_unreadable as _is_readable,
        record is not null as _is_decoded
    {{- and_passthrough(passthrough_texts(fields) ~ ' as _passthrough') }}
    from exactly
    {% else %}
    select
        *,
        {{ checked.arrivals_cursor }} as _intake_cursor,
        {{ cursor_as_bigint(checked.arrivals_cursor, fields) }} as _intake,
        cast(null as bigint) as _place,
        -- Always true, which Spark cannot know (macro try_expression).
        hash({{ checked.arrivals_cursor }}) >= -2147483648 as _is_readable,
        true as _is_decoded
    from arrivals
    {% endif %}

),

{% if risky %}
tried as (

    -- Evaluates the expressions. A Spark error gives null.
    select
        {% for column in risky -%}
        {{ try_expression(with_null_key_checks(checked.columns[column]), types[column]) }} as _tried_{{ column }},
        {% endfor -%}
        *
    from fields

),

{% endif %}
mapped as (

    -- The decoder: resequencer__columns, or the field of the same name.
    select
        _intake_cursor as intake_cursor,
        _intake as intake,
        _place as place,
        _raw,
        _is_unreadable,
        _file_time,
        _fault,
        _is_decoded as is_decoded,
        _raw_file as file_path,
        {% for column in canonical_columns() -%}
        {{ decoded_column(column, fields, types) }} as {{ column }},
        {% endfor -%}
        {{ null_result_detail('arrived_at', fields) }} as null_time,
        {{ first_expression_error_detail(types, fields) }} as raised
    {{- and_passthrough(('_passthrough' if is_parsed else passthrough_texts(fields)) ~ ' as passthrough') }}
    from {{ 'tried' if risky else 'fields' }}

),

{% if owned or risky %}
fenced as (

    -- An optimizer barrier: inline of a one-row array. Without it Spark pushes down each filter and repeats the decoding in it, and
    -- planning takes minutes. Filters on the ingest position are still pushed down.
    select
        intake_cursor,
        intake,
        place,
        _raw,
        _is_unreadable,
        _file_time,
        _fault,
        file_path,
        decoded.*
    from mapped
        lateral view inline(array(struct(
            is_decoded, {{ canonical_columns() | join(', ') ~ and_passthrough() }}, null_time, raised
        ))) decoded

),

{% endif %}
typed as (

    select
        intake_cursor,
        intake,
        {% if owned -%}
        place,
        {%- else -%}
        xxhash64(
            message_id, sequence_id, sequence_number, sequence_total, is_last, arrived_at, message_type,
            {{ 'properties' if types.properties == 'string' else 'map_entries(properties)' }}, body,{{ ' parts,' if has_parts }}
            case when raised is not null then _raw end
        ) as place,
        {%- endif %}
        _raw,
        _is_unreadable,
        _fault,
        file_path,
        is_decoded,
        raised,
        cast(message_id as string) as given_message_id,
        cast(sequence_id as string) as sequence_id,
        cast(sequence_number as string) as sequence_number,
        cast(sequence_total as string) as sequence_total_text,
        {{ as_integer('cast(sequence_total as string)') }} as sequence_total,
        cast(is_last as string) as is_last_text,
        try_cast(cast(is_last as string) as boolean) as is_last,
        coalesce(case when is_decoded then _file_time end, {{ as_utc_timestamp('arrived_at', types.arrived_at) }}) as arrived_at,
        coalesce(cast(arrived_at as string), null_time) as arrived_at_text,
        cast(message_type as string) as message_type,
        {{ exact_map('properties') if types.properties == 'string' else 'properties' }} as properties,
        {{ 'cast(properties as string)' if types.properties == 'string' else 'cast(null as string)' }} as properties_text,
        {% if has_parts -%}
        cast(parts as string) as parts_text,
        {% endif -%}
        cast(body as string) as body
    {{- and_passthrough() }}
    from {{ 'fenced' if owned or risky else 'mapped' }}

),

{% if has_parts %}
{% if numbers_copies %}
placed as (

    -- Identical table rows are separate messages. Each copy after the first gets a different place.
    select
        * except (place, nth),
        case when nth = 1 then place else xxhash64(place, nth) end as place
    from (
        select
            *,
            row_number() over (partition by intake_cursor, place order by intake_cursor) as nth
        from typed
        {{ 'where ' ~ is_kept.replace('raw_record', '_raw') if aside }}
    ) as of_equals

),

{% endif %}
parted as (

    select
        *,
        {{ parse_parts('parts_text') }} as given_parts
    from {{ 'placed' if numbers_copies else 'typed' }}

),

judged as (

    -- Checks the parts of the message.
    select
        *,
        {{ invalid_parts_detail('parts_text', 'given_parts') }} as parts_problem
    from parted

),

{% endif %}

final as (

    select
        intake_cursor,
        intake,
        place,
        -- Invalid UTF-8 cannot be shown.
        {{ 'make_valid_utf8(_raw)' if owned else '_raw' }} as raw_record,
        case
            when not is_decoded and _fault is not null then _fault
            when _is_unreadable
                then concat(
                    'the file cannot be read to its end: it is truncated or corrupt,',
                    '{{ of_columns }} or Spark cannot open a file of its name'
                )
            when not is_decoded
                then concat(
                    if(is_valid_utf8(_raw), 'the record cannot be read as {{ read_as }}', 'the record is not UTF-8 text'),
                    {% if without_python -%}
                    '. This target reads one record a line, in UTF-8 and by the given options. Other files need a target with Python',
                    {% endif -%}
                    coalesce(' ({{ 'partition' if checked.landing.format == 'kafka' else 'file' }} ' || file_path || ')', '')
                )
            when raised is not null then raised
            when is_last_text is not null and is_last is null
                then concat('is_last is neither true nor false: ', left(is_last_text, 200))
            when sequence_total_text is not null and coalesce(sequence_total, 0) < 1
                then concat('sequence_total is not a positive whole number of 64 bits: ', left(sequence_total_text, 200))
            when properties_text is not null and properties is null
                then concat('properties are not an object of texts: ', left(properties_text, 200))
            {%- if has_parts %}
            when parts_problem is not null then parts_problem
            {%- endif %}
        end as undecodable,
        -- For an existing table the hash omits the record text, which costs more than all the rest.
        coalesce(
            nullif(given_message_id, ''),
            md5(concat_ws(':', {{ '_raw' if owned else 'sequence_id, sequence_number, body' }}, intake, place))
        ) as message_id,
        sequence_id,
        sequence_number,
        sequence_total,
        coalesce(is_last, false) as is_last,
        arrived_at,
        arrived_at_text,
        message_type,
        -- The last of duplicate keys wins, or Spark could not add a property.
        {{ without_duplicate_keys('properties') if types.properties == 'string' else 'properties' }} as properties,
        {% if has_parts -%}
        file_path,
        {{ typed_parts('given_parts') }} as parts,
        coalesce(undecodable = parts_problem, false) as has_invalid_parts,
        {% endif -%}
        body
    {{- and_passthrough() }}
    from {{ 'judged' if has_parts else 'typed' }}

)

select * from final
{% if aside -%}
-- Records set aside for errors that SQL cannot catch. Spark pushes this filter down to the scan, and never decodes them.
where {{ 'true' if numbers_copies else is_kept }}
{% for detail, hashes in aside.items() -%}
union all
select
    intake_cursor,
    intake,
    {{ aside_place ~ ' as ' if numbers_copies }}place,
    raw_record,
    {{ sql_text(detail) }} as undecodable,
    md5(concat_ws(':', raw_record, intake, {{ aside_place if numbers_copies else 'place' }})) as message_id,
    null as sequence_id,
    null as sequence_number,
    null as sequence_total,
    false as is_last,
    null as arrived_at,
    null as arrived_at_text,
    null as message_type,
    null as properties,
    {% if has_parts -%}
    file_path,
    null as parts,
    false as has_invalid_parts,
    {% endif -%}
    null as body
    {{- and_passthrough('null as passthrough') }}
from {{ raw_records(arrivals) }}
where {{ record_hash() }} in ({{ hashes | join(', ') }})
{% endfor -%}
{% endif -%}
