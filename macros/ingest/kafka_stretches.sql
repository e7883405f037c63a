{% macro kafka_stretches(landing, ranges, options={}) -%}
    {#-
        A view (kafka_view) of ranges of partitions, each from `first` to before `next`. As in Spark, first -2 is the earliest offset and
        next -1 the latest. Where first is none, which holds for all ranges or for none, startingTimestamp applies.
    -#}
    {%- set partitions, starts, ends = {}, {}, {} -%}
    {%- for range in ranges -%}
        {%- do partitions.setdefault(range.topic, []).append(range.partition | int) -%}
        {%- do starts.setdefault(range.topic, {}).update({range.partition: range.first}) if range.first is not none -%}
        {%- do ends.setdefault(range.topic, {}).update({range.partition: range.next}) -%}
    {%- endfor -%}
    {%- set from = {'startingOffsets': starts} if starts else {'startingOffsetsByTimestampStrategy': 'latest'} -%}
    {%- do return(kafka_view(landing, dict(options, assign=partitions, endingOffsets=ends, **from))) -%}
{%- endmacro %}
