{% macro kafka_fields() -%}
    {#- The fields that Kafka provides for a record, and the canonical columns that they supply: {name: type}. -#}
    {%- do return({
        'topic': 'string', 'partition': 'int', 'offset': 'bigint', 'timestamp': 'timestamp', 'key': 'string', 'key_base64': 'string',
        'value': 'string', 'value_base64': 'string', 'headers': 'array<struct<key:string,value:string>>',
        'headers_base64': 'array<struct<key:string,value:string>>',
    }) -%}
{%- endmacro %}
