{% macro message_pipeline() -%}
    {#- The name of the first pipeline that takes a message, as SQL over its entity; null if none does. -#}
    {%- if not settings().pipelines -%}
        {%- do return('cast(null as string)') -%}
    {%- endif -%}
    case
        {%- for pipeline in settings().pipelines %}
        when {{
             'true' if pipeline.sources is none else 'entity in ' ~ sql_texts(pipeline.sources) if pipeline.sources else 'false' 
        }} then {{ sql_text(pipeline.name) }}
        {%- endfor %}
    end
{%- endmacro %}

{% macro pipeline_message_type() -%}
    {#-
        SQL for the message type: the pipeline's expression, or the column message_type. It reads the message's pipeline and `body`, the
        content of its body part.
    -#}
    {%- set typed = [] -%}
    {%- for pipeline in settings().pipelines if pipeline.message_type is not none -%}
        {%- do typed.append(pipeline) -%}
    {%- endfor %}
    case
        when body_ordinal is null then cast(null as string)
        {%- for pipeline in typed %}
        when pipeline = {{ sql_text(pipeline.name) }} then {{ try_message_expression(pipeline.message_type) }}
        {%- endfor %}
        {{ 'when coalesce(pipeline not in ' ~ sql_texts(typed | map(attribute='name')) ~ ', true)' if typed else 'else' }}
        {{- ' then' if typed }} message_type
    end
{%- endmacro %}

{% macro routable_properties() -%}
    {#- SQL for the properties that a message's pipeline promotes for routing, if they have a value. System names are excluded. -#}
    {%- set properties = "map_filter(coalesce(properties, " ~ no_properties() ~ "), (name, value) -> value is not null and name not in "
        ~ sql_texts(always_promoted_properties().keys()) ~ ')' -%}
    {%- set arms = [] -%}
    {%- for pipeline in settings().pipelines if pipeline.promoted is not none -%}
        {%- set promoted = 'map_filter(' ~ properties ~ ', (name, value) -> name in ' ~ sql_texts(pipeline.promoted) ~ ')'
        if pipeline.promoted
            else no_properties() -%}
        {%- do arms.append('when ' ~ sql_text(pipeline.name) ~ ' then ' ~ promoted) -%}
    {%- endfor -%}
    {%- do return('case pipeline ' ~ arms | join(' ') ~ ' else ' ~ properties ~ ' end' if arms else properties) -%}
{%- endmacro %}

{% macro properties_to_match() -%}
    {#-
        SQL for the promoted properties of a publication that routing reads. Picking a few costs far less than building all of them. A
        Service Bus filter can read any property. A value in the map can be null.
    -#}
    {%- set names = messagebox_run().get('properties') -%}
    {%- if names is none or names | length > 16 or filters_in_use() -%}{%- do return('publications.promoted') -%}{%- endif -%}
    {%- set entries = [] -%}
    {#- The type is always computed, so that a record on which its expression fails is set aside. -#}
    {%- for name in (names + ['message_type']) | unique -%}
        {%- set unpromoted_by = [] -%}
        {%- for pipeline in settings().pipelines if pipeline.promoted is not none and name not in pipeline.promoted -%}
            {%- do unpromoted_by.append(pipeline.name) -%}
        {%- endfor -%}
        {%- set value = 'publications.context[' ~ sql_text(name) ~ ']' -%}
        {%- set value = 'if(pipeline in ' ~ sql_texts(unpromoted_by) ~ ', null, ' ~ value ~ ')' if unpromoted_by else value -%}
        {%- do entries.extend([sql_text(name), always_promoted_properties().get(name, value)]) -%}
    {%- endfor -%}
    {%- do return('map(' ~ entries | join(', ') ~ ')') -%}
{%- endmacro %}

{% macro always_promoted_properties() -%}
    {#- The properties of a message that are promoted whatever its pipeline says, as text: {name: SQL}. -#}
    {%- do return({
        'message_id': 'message_id',
        'sequence_id': 'sequence_id',
        'sequence_number': 'sequence_number',
        'sequence_total': 'cast(sequence_total as string)',
        'is_last': 'cast(is_last as string)',
        'arrived_at': _iso_time('arrived_at'),
        'message_type': 'message_type',
        'entity': 'entity',
        'file_path': 'file_path',
    }) -%}
{%- endmacro %}

{% macro try_message_expression(expression) -%}
    {#- A setting's expression over a message's columns, as a string. A Spark error gives null (macro try_expression). -#}
    {%- do return(try_expression(with_null_key_checks(expression))) -%}
{%- endmacro %}

{% macro no_properties() -%}
    {#- SQL for an empty map of strings. -#}
    {%- do return('cast(map() as map<string, string>)') -%}
{%- endmacro %}

{% macro _iso_time(timestamp) -%}
    {#- A timestamp as ISO 8601 in UTC, to the microsecond, as SQL: 2026-01-31T12:00:00.000000Z, whatever the session's time zone is. -#}
    {%- do return(
        "to_csv(named_struct('at', " ~ timestamp ~ "), map('timeZone', 'UTC', 'timestampFormat', \"yyyy-MM-dd'T'HH:mm:ss.SSSSSSXXX\"))"
    ) -%}
{%- endmacro %}
