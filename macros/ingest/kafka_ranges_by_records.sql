{% macro kafka_ranges_by_records(landing, partitions) -%}
    {#-
        As kafka_ranges_by_offsets, for targets that cannot ask Kafka: a range reaches from the first record that Spark finds to the end of
        the partition. first and next are none if the partition has not moved.
    -#}
    {%- set by_offset, by_time, ranges = [], [], [] -%}
    {%- for one in partitions -%}
        {%- do (by_time if one.start is none else by_offset).append(dict(one, first=one.start, next=-1)) -%}
    {%- endfor -%}
    {#- The ends come first, so that the queries below see every record before them. -#}
    {%- set ends = _kafka_ends(landing, partitions) -%}
    {#- Spark's error does not say which offsets are gone. So this reads the remaining records, and check_offsets_gone follows. -#}
    {%- set contents = kafka_contents(landing, by_offset, {'failOnDataLoss': 'false'}) -%}
    {%- do contents.update(kafka_contents(landing, by_time, {'failOnDataLoss': 'false'})) -%}
    {%- for one in partitions -%}
        {%- set found = contents.get(one.path) -%}
        {%- set end = ends.get(one.path) if found or one.start is not none else none -%}
        {%- set next = [found.last + 1, end or 0] | max if found else end -%}
        {%- do ranges.append(dict(one, contents=found, first=found.first if found else end, next=next)) -%}
        {%- do check_offsets_gone(landing, ranges[-1], one.start) if next is not none and one.start is not none -%}
    {%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}

{% macro _kafka_ends(landing, partitions) -%}
    {#-
        The end offsets of the partitions that have moved beyond their start: {path: offset}. They include transaction markers.
        SQL has no statement for this. But Kafka takes the timestamp -1 for the end, and Spark names the first partition whose range then
        runs backwards. On a Spark that does not, the result is empty, and each range ends with its last record.
    -#}
    {%- set ends = {} -%}
    {%- for _ in partitions -%}
        {%- set ranges = [] -%}
        {%- for one in partitions if one.path not in ends -%}
            {%- do ranges.append(dict(one, first=none, next=[one.start or 0, 0] | max)) -%}
        {%- endfor -%}
        {%- set problem = query_error('select offset from ' ~ kafka_stretches(landing, ranges, {'startingTimestamp': '-1'})) -%}
        {%- set named = modules.re.search('resolved start offset ([0-9]+) .*? for topic (\\S+) partition ([0-9]+)', problem or '') -%}
        {%- do return(ends) if not named -%}
        {%- do ends.update({named[2] ~ '-' ~ named[3]: named[1] | int}) -%}
    {%- endfor -%}
    {%- do return(ends) -%}
{%- endmacro %}
