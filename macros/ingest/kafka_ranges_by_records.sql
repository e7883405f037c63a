{% macro kafka_ranges_by_records(landing, partitions) -%}
    {#-
        As kafka_ranges_by_offsets, for targets that cannot ask Kafka: a range reaches from the first to the last record that Spark finds.
        first and next are none where it finds no record.
    -#}
    {%- set by_offset, by_time, ranges = [], [], [] -%}
    {%- for one in partitions -%}
        {%- do (by_time if one.start is none else by_offset).append(dict(one, first=one.start, next=-1)) -%}
    {%- endfor -%}
    {#- Spark's error does not say which offsets are gone. So this reads the remaining records, and check_offsets_gone follows. -#}
    {%- set contents = kafka_contents(landing, by_offset, {'failOnDataLoss': 'false'}) -%}
    {%- do contents.update(kafka_contents(landing, by_time, {'failOnDataLoss': 'false'})) -%}
    {%- for one in partitions -%}
        {%- set found = contents.get(one.path) -%}
        {%- do ranges.append(dict(one, contents=found, first=found.first if found else none, next=found.last + 1 if found else none)) -%}
        {%- do check_offsets_gone(landing, ranges[-1], one.start) if found and one.start is not none -%}
    {%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}
