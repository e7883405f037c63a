{% macro decoded_kafka_values(landing, ranges) -%}
    {#-
        The records of partition ranges, as a relation with the columns of Spark's Kafka source, and:
          text   the value as text; with resequencer__landing.value, as the JSON that it decodes to
          fault  why it cannot be decoded
    -#}
    {%- set view = create_kafka_range_view(landing, ranges) -%}
    {%- if landing.value is none -%}
        {%- do return(_kafka_values_as_text(view)) -%}
    {%- endif -%}
    {%- do return(cached('kafka_values', _checked_values, [landing, ranges, view])) -%}
{%- endmacro %}

{% macro _kafka_values_as_text(view) -%}
    (
        select
            *,
            try_validate_utf8(cast(value as string)) as text,
            cast(null as string) as fault
        from {{ view }}
    )
{%- endmacro %}

{% macro _checked_values(landing, ranges, view) -%}
    {%- do check_registry_frames(landing, ranges, {}, false) -%}

    {%- set records = with_schema_ids(view, reads_headers=landing.value.registry | length > 0) -%}
    {%- set decoded = _decoded_values(records, kafka_value_decoders(landing.value, records)) -%}

    {%- do _check_undecodable_values(landing, ranges, decoded) -%}
    {%- do return(decoded) -%}
{%- endmacro %}

{% macro _decoded_values(records, decoders) -%}
    (
        select
            *,
            concat(case
                when value is null or text is not null then null
                {%- for decoder in decoders %}
                when {{ decoder.applies }} then {{ sql_text('the value cannot be decoded as ' ~ decoder.name) }}
                {%- endfor %}
                when schema_id is not null then concat(
                    'the value has the schema id ',
                    schema_id,
                    ', whose schema is in neither value.registry nor value.schemas'
                )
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
            from {{ records }}
        )
    )
{%- endmacro %}

{% macro _check_undecodable_values(landing, ranges, decoded) -%}
    {#-
        Stops the run if most new values of a topic fail, or all its values over several runs.
        That points to a wrong schema, and the failures would be final.
    -#}
    {%- set least = 20 -%}
    {%- set new, stored = ranges | sum('value_count'), ranges | map(attribute='stored_failures') | max -%}
    {%- if landing.value.accept_undecodable or not new or new + stored < least -%}
        {%- do return(none) -%}
    {%- endif -%}

    {#- The user has already accepted the ids that value.schemas maps to null. -#}
    {%- set accepted = landing.value.schemas.items() | rejectattr(1) | map('first') | join("', '") -%}
    {%- set query -%}
        select
            topic,
            count(fault) as failed,
            count(value) as total,
            min_by(fault, offset) filter (where fault is not null) as example
        from {{ decoded }}
        {%- if accepted %}
        where schema_id is null or schema_id not in ('{{ accepted }}')
        {%- endif %}
        group by topic
        having failed * 2 > total
        order by topic
    {%- endset -%}

    {%- set problems = [] -%}
    {%- for topic, failed, total, example in run_query(query).rows -%}
        {%- set values = failed ~ ' of the ' ~ total ~ ' new values of the topic ' ~ topic -%}
        {%- set range, missing = ranges | selectattr('topic', 'eq', topic) | first, least - failed | int -%}
        {%- if missing <= 0 -%}
            {%- do problems.append(values ~ '. For example, ' ~ example) -%}
        {%- elif failed == total and range.stored_failures >= missing and _ends_with_failures(range, missing, accepted) -%}
            {%- do problems.append(values ~ ', after at least ' ~ missing ~ ' failures in a row. For example, ' ~ example) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- if problems -%}
        {%- do setting_error(
            landing.setting ~ '.value',
            'cannot decode ' ~ problems | join('. It cannot decode ') ~ '. No offset has advanced',
            'correct the schema or the registry.'
            ' To accept these values as failures, run once with value.accept_undecodable: true'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _ends_with_failures(range, count, accepted) -%}
    {#- Whether the last `count` stored values of a range's topic have all failed. Tombstones and accepted ids do not count. -#}
    {%- set of_topic -%}
        from {{ range.arrivals }}
        where regexp_replace(file_path, '-[0-9]+$', '') = {{ sql_text(range.topic) }}
    {%- endset -%}
    {%- set failures_query -%}
        select shiftright(intake, 24) as ingest
        {{ of_topic }} and kind = 'unreadable'
        {%- if accepted %}
            and regexp_extract(fault, '^the value has the schema id ([^,]+),') not in ('{{ accepted }}')
        {%- endif %}
        order by intake desc
        limit {{ count }}
    {%- endset -%}
    {%- set failures = run_query(failures_query).rows -%}
    {%- if failures | length < count -%}
        {%- do return(false) -%}
    {%- endif -%}

    {#- Partitions have no common order, so one decoded value ends the series for its whole run. -#}
    {%- set decoded_query -%}
        select 1 as n
        {{ of_topic }} and kind = 'record' and intake >= {{ (failures[-1][0] | int) * 2 ** 24 }}
            and get_json_object(raw_record, '$.value_base64') is not null
        limit 1
    {%- endset -%}
    {%- do return(not run_query(decoded_query).rows) -%}
{%- endmacro %}
