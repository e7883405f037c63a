{% macro kafka_records(landing, ranges) -%}
    {#-
        The records of partition ranges (new_kafka_ranges) in the form of landing_records, with the offset as place.
        raw_record is the whole Kafka record. Its fields (record_json) are those of the value, if that is a JSON object.
        Kafka's own fields, and the canonical columns that they supply, are added unless the value uses their names.
        raw_record has base64 only for bytes that are not UTF-8, and for values that are decoded.
        The fields have it always, except for a JSON value that no setting decodes.
    -#}
    {%- set ranges = ranges | selectattr('has_records') | list -%}

    {%- if not ranges -%}
    select *, cast(null as string) as fault
    from ({{ no_records() }})
    {%- else -%}
    {%- set follows_offsets = has_mode('counts_arrivals') -%}
    {%- set raw_record -%}
        struct({{ kafka_fields() | reject('eq', landing.value and 'value') | join(', ') }})
    {%- endset %}
    select
        file_path,
        place,
        {{ as_json(raw_record) }} as raw_record,
        concat('{', concat_ws(
            ',',
            own_fields,
            nullif(regexp_extract({{ as_json(_added_kafka_fields(landing, follows_offsets)) }}, '(?s)^.(.*).$'), '')
        ), '}') as record_json,
        fault
    from ({{ _kafka_records_with_fields(landing, ranges, follows_offsets) }}) as named
    {%- endif -%}
{%- endmacro %}

{% macro _added_kafka_fields(landing, follows_offsets) -%}
    {#- SQL for a struct of the fields that Kafka supplies. Each is null if the value has a field of its name. -#}
    {%- set uses_base64 = 'value_base64' in settings() | string | lower -%}
    {%- set kafka_names = kafka_fields() | list -%}
    {%- set fields = dict(
        zip(kafka_names, kafka_names),
        sequence_id=_text_or_base64('key_bytes'),
        body='value' if landing.value else _text_or_base64('value_bytes'),
        properties='properties',
        key_base64='base64(key_bytes)',
        headers_base64='encoded_headers',
        value_base64='base64(value_bytes)' if uses_base64 else 'if(object is null, base64(value_bytes), null)',
        arrived_at='in_order_at' if follows_offsets else 'timestamp'
    ) -%}

    struct(
        {%- for name, field in fields.items() %}
        case when not array_contains(names, '{{ name }}') then {{ field }} end as {{ name }}{{ ',' if not loop.last }}
        {%- endfor %}
    )
{%- endmacro %}

{% macro _kafka_records_with_fields(landing, ranges, follows_offsets) -%}
    {#-
        A query of the records, with the `names` and the text (own_fields) of the fields in each value's JSON object.
        With key_type: arrival, the default arrived_at (in_order_at) follows the offsets, whatever the producers' clocks
        say.
        It is the newest timestamp of the partition up to this record (before_us covers earlier runs), and at most the
        time of reading (which limits modified_us).
    -#}
    select
        *,
        {%- if follows_offsets %}
        case when timestamp is not null then timestamp_micros(least(
            greatest(
                unix_micros(max(timestamp) over (partition by file_path order by place rows unbounded preceding)),
                before_us
            ),
            modified_us
        )) end as in_order_at,
        {%- endif %}
        transform(coalesce(json_object_keys(object), array()), _name -> lower(_name)) as names,
        nullif(trim(both ' \t\r\n' from regexp_extract(object, '(?s)^.(.*).$')), '') as own_fields
    from (
        select
            *,
            case
                when startswith(trimmed, '{') and endswith(trimmed, '}') and json_object_keys(trimmed) is not null
                    then trimmed
            end as object
        from ({{ _kafka_records_as_text(landing, ranges) }}) as sent
    ) as records
    {%- if follows_offsets %}
    inner join (
        values
        {%- for range in ranges %}
        ({{ sql_text(range.path) }}, cast({{ range.before_us }} as bigint), cast({{ range.modified_us }} as bigint))
        {{- ',' if not loop.last }}
        {%- endfor %}
    ) as times (file_path, before_us, modified_us) using (file_path)
    {%- endif %}
{%- endmacro %}

{% macro _kafka_records_as_text(landing, ranges) -%}
    {#- A query of the records, with key, value and headers as text and as base64. -#}
    select
        concat(topic, '-', partition) as file_path,
        offset as place,
        topic,
        partition,
        offset,
        key as key_bytes,
        value as value_bytes,
        nullif(timestamp, timestamp_millis(-1)) as timestamp,
        case when is_valid_utf8(cast(key as string)) then cast(key as string) end as key,
        case when not is_valid_utf8(cast(key as string)) then base64(key) end as key_base64,
        fault,
        text as value,
        case when {{ 'true' if landing.value else 'text is null' }} then base64(value) end as value_base64,
        trim(both ' \t\r\n' from text) as trimmed,
        transform(
            headers, _header -> struct(_header.key as key, make_valid_utf8(cast(_header.value as string)) as value)
        ) as headers,
        transform(headers, _header -> struct(_header.key as key, base64(_header.value) as value)) as encoded_headers,
        if(
            exists(headers, _header -> not is_valid_utf8(cast(_header.value as string))), encoded_headers, null
        ) as headers_base64,
        -- If several headers have the same name, the last one wins.
        map_from_entries(transform(
            filter(
                headers,
                (_header, _at) -> not exists(slice(headers, _at + 2, size(headers)), _later -> _later.key = _header.key)
            ),
            _header -> struct(_header.key, {{ _text_or_base64('_header.value') }})
        )) as properties
    from {{ decoded_kafka_values(landing, ranges) }} as decoded
{%- endmacro %}

{% macro _text_or_base64(bytes) -%}
    {#- SQL for bytes as a string: their text if they are valid UTF-8, or else `base64:` and their encoding. -#}
    if(
        is_valid_utf8(cast({{ bytes }} as string)),
        cast({{ bytes }} as string),
        'base64:' || replace(base64({{ bytes }}), '\r\n')
    )
{%- endmacro %}

{% macro create_kafka_range_view(landing, ranges, options={}) -%}
    {#-
        A view (create_kafka_view) of ranges of partitions, each from `first` to before `next`.
        As in Spark, first -2 is the earliest offset and next -1 the latest.
        Where first is none, which holds for all ranges or for none, startingTimestamp applies.
    -#}
    {%- set partitions, starts, ends = {}, {}, {} -%}
    {%- for range in ranges -%}
        {%- do partitions.setdefault(range.topic, []).append(range.partition | int) -%}
        {%- do starts.setdefault(range.topic, {}).update({range.partition: range.first}) if range.first is not none -%}
        {%- do ends.setdefault(range.topic, {}).update({range.partition: range.next}) -%}
    {%- endfor -%}

    {%- set from = {'startingOffsets': starts} if starts else {'startingOffsetsByTimestampStrategy': 'latest'} -%}
    {%- do return(create_kafka_view(landing, dict(options, assign=partitions, endingOffsets=ends, **from))) -%}
{%- endmacro %}

{% macro create_kafka_view(landing, options={}) -%}
    {#-
        Creates a temporary view of a landing's topics and returns its name. The next call replaces the view.
        An option that is not text becomes JSON.
    -#}
    {%- set view_options = _kafka_view_options(landing, options) -%}
    {%- set statement -%}
        create or replace temporary view resequencer_landing_kafka using kafka options (
            {%- for name, value in view_options.items() %}
            {{ quoted_name(name) }} {{ sql_text(value if value is string else value | tojson) }}
            {{- ',' if not loop.last }}
            {%- endfor %}
        )
    {%- endset -%}

    {%- do run_unlogged(statement) if has_secret_name(view_options) else run_query(statement) -%}
    {%- do return('resequencer_landing_kafka') -%}
{%- endmacro %}

{% macro _kafka_view_options(landing, overrides) -%}
    {#- The options of a view. `overrides` replace the landing's own options, and those that they exclude. -#}
    {%- set options = kafka_options(landing) -%}
    {%- if 'assign' in overrides or 'subscribePattern' in overrides -%}
        {%- for name in ['subscribe', 'subscribepattern', 'assign'] -%}
            {%- do options.pop(name, none) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do options.pop('startingtimestamp', none) if 'startingOffsets' in overrides -%}

    {%- for name, value in dict(overrides, includeHeaders='true').items() -%}
        {%- do options.update({name | lower: value}) -%}
    {%- endfor -%}
    {%- do return(options) -%}
{%- endmacro %}

{% macro kafka_options(landing) -%}
    {#-
        The options of a Kafka landing with our defaults, as text.
        Names are in lower case, because Spark ignores their case.
    -#}
    {%- set options = {'kafka.isolation.level': 'read_committed', 'startingoffsetsbytimestampstrategy': 'latest'} -%}
    {%- for name, value in landing.options.items() -%}
        {%- do options.update({name | lower: value if value is string else value | tojson}) -%}
    {%- endfor -%}

    {%- set level, since = options['kafka.isolation.level'] | trim | lower, options.get('startingtimestamp') -%}
    {%- if level not in ['read_committed', 'read_uncommitted'] -%}
        {%- do setting_error(
            landing.setting ~ '.options.kafka.isolation.level',
            'is ' ~ level | tojson,
            'use read_committed or read_uncommitted'
        ) -%}
    {%- endif -%}
    {%- if since is not none and not modules.re.fullmatch('[0-9]{1,18}', since) -%}
        {%- do setting_error(
            landing.setting ~ '.options.startingTimestamp', 'is ' ~ since | tojson, 'use milliseconds since 1970'
        ) -%}
    {%- endif -%}
    {%- do options.update({'kafka.isolation.level': level}) -%}
    {#- Kafka's own consumer matches whole names, but Spark would search within them. -#}
    {%- do options.update(subscribepattern='^(?:' ~ options.subscribepattern ~ ')$') if 'subscribepattern' in options -%}

    {#- Kafka refuses a limit for a call that is below the limit for one request, which is 30 seconds by default. -#}
    {%- if options.get('kafka.default.api.timeout.ms', '') | int(30000) < 30000 -%}
        {%- do options.setdefault('kafka.request.timeout.ms', options['kafka.default.api.timeout.ms']) -%}
    {%- endif -%}
    {%- do return(options) -%}
{%- endmacro %}
