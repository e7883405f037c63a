{% macro kafka_partitions(landing) -%}
    {#-
        The partitions of a landing that exist now, in order of path: [{path, topic, partition}]. path is topic-partition, as Kafka writes
        it. Where the adapter can ask Kafka, each also has begin, end, high and since (kafka.py).
    -#}
    {%- set named = kafka_named_topics(landing) -%}
    {%- set topics = none if named is none else named | list -%}
    {%- set found = adapter.kafka_partitions(landing.setting, kafka_options(landing), topics) if adapter.type() == 'sparksession'
        else none -%}
    {%- set partitions = [] -%}
    {%- for one in (kafka_partitions_by_sql(landing, topics) if found is none else found) -%}
        {%- if named is none or named[one.topic] is none or one.partition in named[one.topic] -%}
            {%- do partitions.append(dict(one, path=one.topic ~ '-' ~ one.partition, partition=one.partition | string)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(partitions | sort(attribute='path', case_sensitive=true)) -%}
{%- endmacro %}
