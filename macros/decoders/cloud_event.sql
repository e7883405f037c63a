{% macro cloud_event(attribute, event='_raw', headers=none) -%}
    {#-
        SQL for a CloudEvent's attribute (id, source, subject, sequence, any extension), its `data`, or its `properties` (all attributes as
        JSON). The result is a string, or null if it is missing. In structured mode, everything is in the event. In binary mode, the
        attributes are in `headers` and the event is the data. An event is in binary mode if it has a specversion header, unless its content
        type begins with application/cloudevents.
    -#}
    {%- if attribute is not string or not modules.re.fullmatch('[a-z0-9_]+', attribute) -%}
        {%- do setting_error(
            'cloud_event(' ~ attribute | tojson ~ ')',
            'is not an attribute',
            "use a lowercase attribute such as cloud_event('id') or cloud_event('sequence'), data or properties"
        ) -%}
    {%- endif -%}
    {%- set data = "coalesce(_json['data'], " ~ base64_text("_json['data_base64']") ~ ')' -%}
    {%- set attributes = "transform_values(map_filter(_json, (_name, _value) -> _name not in ('data', 'data_base64') and _value is not"
    " null), (_name, _value) -> "
        ~ with_original_numbers('_value') ~ ')' -%}
    {%- set structured = with_json_fields(
        event, {'data': data, 'properties': 'to_json(' ~ attributes ~ ')'}.get(attribute, '_json[' ~ sql_text(attribute) ~ ']')
    ) -%}
    {%- if headers is none -%}
        {%- do return(structured) -%}
    {%- endif -%}
    {%- set binary = {
        'data': 'cast(' ~ event ~ ' as string)',
        'properties': 'to_json(map_from_entries(_attributes))',
    }.get(attribute, 'get(filter(_attributes, _one -> _one.name = ' ~ sql_text(attribute) ~ '), 0).value') -%}
    {%- set is_binary = "array_contains(_attributes.name, 'specversion') and not exists(_attributes, _one -> _one.name ="
    " 'datacontenttype' and _one.value ilike 'application/cloudevents%')" -%}
    {%- set found = 'case when ' ~ is_binary ~ ' then ' ~ binary ~ ' else ' ~ structured ~ ' end' -%}
    {%- do return(with_value('_attributes', _cloud_event_headers(headers), found)) -%}
{%- endmacro %}

{% macro _cloud_event_headers(headers) -%}
    {#-
        SQL for the attributes of a CloudEvent in binary mode, as an array of {name, value}. It reads ce_id (Kafka), ce-id (HTTP, with
        percent-encoded and optionally quoted values), cloudEvents:id and cloudEvents_id (AMQP, JMS), and Content-Type as datacontenttype.
        Headers are an array of {key, value}, as in Spark's Kafka source.
    -#}
    {%- set name = "case when _name in ('content-type', 'content_type') then 'datacontenttype' else regexp_extract(_name,"
    " '^(?:ce[_-]|cloudevents[:_])([a-z0-9]+)$', 1) end" -%}
    {%- set unquoted = "if(_value like '\"%\"', regexp_replace(_value, " ~ sql_text('^"|"$|\\\\(.)') ~ ", '$1'), _value)" -%}
    {%- set decoded = with_value('_text', unquoted, "coalesce(try_url_decode(replace(_text, '+', '%2B')), _text)") -%}
    {%- set value = "if(startswith(_name, 'ce-'), " ~ decoded ~ ', _value)' -%}
    {%- set entry = "named_struct('name', " ~ name ~ ", 'value', " ~ value ~ ')' -%}
    {%- set entry = with_value('_value', 'cast(_header.value as string)', with_value('_name', 'lower(_header.key)', entry)) -%}
    {%- do return(
        'filter(transform(coalesce(' ~ headers ~ ", array()), _header -> " ~ entry
        ~ "), _one -> _one.name <> '' and _one.value is not null)"
    ) -%}
{%- endmacro %}
