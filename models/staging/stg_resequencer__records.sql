{#- The decoder: turns each raw record into the canonical columns. macros/ingest/record_sources.sql has the query of each source. -#}
{{- config_with_settings() -}}
{%- set arrivals = ref('resequencer__arrivals') if settings().arrivals_relation is none else none -%}
{%- do check_arrivals_model() if arrivals is none -%}
{%- set input = record_source(arrivals) -%}
{%- set fields, types = input.fields, input.types -%}
{%- set has_json_properties = types.properties == 'string' %}

with fields as (

    -- One row per record, with the values read by path (_text_…) and a column for each field that an expression uses.
    {{ input.query }}

),

tried as (

    -- Evaluates the expressions of resequencer__columns. A Spark error gives null.
    select *{{ and_tried_expressions(types) }} from fields

),

mapped as (

    -- Each canonical column is its expression, or the field of the same name.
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
    {{- and_passthrough(input.passthrough ~ ' as passthrough') }}
    from tried

),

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

typed as (

    -- Converts the columns to their types, and keeps the texts that may not convert.
    select
        intake_cursor,
        intake,
        {{ input.place }} as place,
        _raw,
        _is_unreadable,
        _fault,
        file_path,
        is_decoded,
        raised,
        cast(message_id as string) as given_message_id,
        cast(sequence_id as string) as sequence_id,
        {{ text_of_number('sequence_number') }} as sequence_number,
        cast(sequence_total as string) as sequence_total_text,
        {{ exact_bigint('sequence_total') }} as sequence_total,
        cast(is_last as string) as is_last_text,
        try_cast(cast(is_last as string) as boolean) as is_last,
        coalesce(case when is_decoded then _file_time end, {{ as_utc_timestamp('arrived_at', types.arrived_at) }}) as arrived_at,
        coalesce(cast(arrived_at as string), null_time) as arrived_at_text,
        cast(message_type as string) as message_type,
        {{ exact_map('properties') if has_json_properties else 'properties' }} as properties,
        cast({{ 'properties' if has_json_properties else 'null' }} as string) as properties_text,
        cast({{ 'parts' if has_subscriptions() else 'null' }} as string) as parts_text,
        cast(body as string) as body
    {{- and_passthrough() }}
    from {{ 'fenced' if input.needs_barrier else 'mapped' }}

),

checked as (

    -- Adds parts_problem. Messages have parts only with subscriptions.
    {{ with_parts('typed') }}

),

final as (

    select
        intake_cursor,
        intake,
        place,
        {{ input.raw_record }} as raw_record,
        case
            when not is_decoded then {{ unreadable_detail() }}
            when raised is not null then raised
            when greatest(length(given_message_id), length(sequence_id)) > 10000
                then 'message_id or sequence_id has more than 10,000 characters'
            when is_last_text is not null and is_last is null
                then concat('is_last is neither true nor false: ', left(is_last_text, 200))
            when sequence_total_text is not null and coalesce(sequence_total, -1) < 0
                then concat('sequence_total is not a positive whole number of 64 bits: ', left(sequence_total_text, 200))
            when properties_text is not null and properties is null
                then concat('properties are not an object of texts: ', left(properties_text, 200))
            else parts_problem
        end as undecodable,
        coalesce(nullif(given_message_id, ''), {{ generated_message_id(input.identity ~ ', intake, place') }}) as message_id,
        sequence_id,
        sequence_number,
        -- Spring sends 0 if it does not know the size.
        nullif(sequence_total, 0) as sequence_total,
        coalesce(is_last, false) as is_last,
        arrived_at,
        arrived_at_text,
        message_type,
        -- The last of duplicate keys wins, or Spark could not add a property.
        {{ without_duplicate_keys('properties') if has_json_properties else 'properties' }} as properties,
        {% if has_subscriptions() -%}
        file_path,
        {{ typed_parts('given_parts') }} as parts,
        coalesce(undecodable = parts_problem, false) as has_invalid_parts,
        {% endif -%}
        body
    {{- and_passthrough() }}
    from checked

)

select * from final
{{ and_set_aside_records(arrivals) }}
