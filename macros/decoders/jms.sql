{% macro jms(name, message='_raw') -%}
    {#-
        SQL for a string from a JMS message in JSON: a header (JMSMessageID, JMSTimestamp …), a JMS property (JMSXGroupID, JMSXGroupSeq …)
        or else an application property. `body` is the body, and `properties` is all properties as JSON. Null if it is missing. Bridges
        write the names with or without the prefix JMS.
    -#}
    {%- if name is not string or not name.strip() -%}
        {%- do setting_error(
            'jms(' ~ name | tojson ~ ')',
            'is not a valid name',
            "use a header such as jms('JMSMessageID'), a property such as jms('JMSXGroupSeq') or jms('region'), body or properties"
        ) -%}
    {%- endif -%}
    {#- ActiveMQ's console has a map for each type of properties. -#}
    {%- set of_application = ['properties', 'jmsproperties', 'applicationproperties'] -%}
    {%- for type in ['string', 'boolean', 'byte', 'short', 'int', 'long', 'float', 'double'] -%}
        {%- do of_application.append(type ~ 'properties') -%}
    {%- endfor -%}
    {%- set places = ['headers', 'header', 'jmsheaders', 'attributes'] + of_application -%}
    {%- set own = name | lower -%}

    {%- if own == 'body' -%}
        {%- set found = 'coalesce(' ~ message_field(['text', 'body', 'content', 'payload']) ~ ', '
            ~ base64_text(message_field(['bytes'])) ~ ')' -%}
    {%- elif own == 'properties' -%}
        {%- set found = message_properties(of_application) -%}
    {%- elif own in ['jmstimestamp', 'jmsexpiration', 'jmsdeliverytime'] -%}
        {%- set found = message_time(message_field([own, own[3:]], places)) -%}
    {%- elif own.startswith('jmsx') -%}
        {%- set found = message_field([own, own[4:]] + (['groupsequence'] if own == 'jmsxgroupseq' else []), places) -%}
    {%- elif own.startswith('jms') and '_' not in own -%}
        {%- set found = message_field([own, own[3:]], places) -%}
    {%- else -%}
        {%- set found = message_property(name, of_application) -%}
    {%- endif -%}
    {%- do return(with_json_fields(message, found)) -%}
{%- endmacro %}

{% macro unwrapped_jms_property(value) -%}
    {#-
        SQL that unwraps a typed property of Kafka Connect's JMS sources, such as {"propertyType": "integer", "integer": 5}. Any other value
        is unchanged.
    -#}
    {%- set typed = 'get_json_object(' ~ value ~ ", concat('$.', get_json_object(" ~ value ~ ", '$.propertyType')))" -%}
    {%- do return('if(startswith(' ~ value ~ ", '{') and contains(" ~ value ~ ", '\"propertyType\":'), " ~ typed ~ ', ' ~ value ~ ')') -%}
{%- endmacro %}
