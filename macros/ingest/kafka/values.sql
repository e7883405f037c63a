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
    {%- do check_registry_frames(landing, ranges, false) -%}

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
        Stops the run if most new values of a topic fail.
        That points to a wrong schema, and the failures would be final.
    -#}
    {%- set least = 20 -%}
    {%- if landing.value.accept_undecodable or ranges | sum('value_count') < least -%}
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
        having failed >= {{ least }} and failed * 2 > total
        order by topic
    {%- endset -%}

    {%- set problems = [] -%}
    {%- for topic, failed, total, example in run_query(query).rows -%}
        {%- do problems.append(
            failed ~ ' of the ' ~ total ~ ' new values of the topic ' ~ topic ~ '. For example, ' ~ example
        ) -%}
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
