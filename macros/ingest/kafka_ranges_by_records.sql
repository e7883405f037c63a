{% macro kafka_ranges_by_records(landing, partitions) -%}
    {#-
        As kafka_ranges_by_offsets, for targets that cannot ask Kafka: a range reaches from the first record that Spark finds to the end of
        the partition. first and next are none if the partition has not moved.
    -#}
    {#- The ends come first, so that the queries below see every record before them. -#}
    {%- set ends = _kafka_offsets_at(landing, partitions, '-1') -%}
    {%- set begins = _kafka_offsets_at(landing, partitions, '-2') if ends else {} -%}
    {%- set by_offset, by_time, ranges = [], [], [] -%}
    {%- for one in partitions -%}
        {%- set first = none if one.start is none else begins.get(one.path, one.start) -%}
        {%- do (by_time if first is none else by_offset).append(dict(one, begin=first, first=first, next=-1)) -%}
    {%- endfor -%}
    {%- do check_offsets_gone(landing, by_offset) -%}
    {%- set contents = dict(kafka_contents(landing, by_offset), **kafka_contents(landing, by_time)) -%}
    {%- for one in partitions -%}
        {%- set found = contents.get(one.path) -%}
        {%- set end = ends.get(one.path) if found or one.start is not none else none -%}
        {%- set next = [found.last + 1, end or 0] | max if found else end -%}
        {%- do ranges.append(dict(one, contents=found, first=found.first if found else end, next=next)) -%}
    {%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}

{% macro _kafka_offsets_at(landing, partitions, timestamp) -%}
    {#-
        The end offsets (timestamp -1) or the earliest offsets (-2) that lie above their partition's start: {path: offset}.
        SQL has no statement for this. But Spark asks Kafka for a timestamp's offsets, and names the first partition whose range then runs
        backwards. On a Spark that does not, the result is empty, and each range ends with its last record.
    -#}
    {%- set offsets = {} -%}
    {%- for _ in partitions -%}
        {%- set ranges = [] -%}
        {%- for one in partitions if one.path not in offsets -%}
            {%- do ranges.append(dict(one, first=none, next=[one.start or 0, 0] | max)) -%}
        {%- endfor -%}
        {%- set problem = query_error('select offset from ' ~ kafka_stretches(landing, ranges, {'startingTimestamp': timestamp})) -%}
        {%- set named = modules.re.search('resolved start offset ([0-9]+) .*? for topic (\\S+) partition ([0-9]+)', problem or '') -%}
        {%- do return(offsets) if not named -%}
        {%- do offsets.update({named[2] ~ '-' ~ named[3]: named[1] | int}) -%}
    {%- endfor -%}
    {%- do return(offsets) -%}
{%- endmacro %}
