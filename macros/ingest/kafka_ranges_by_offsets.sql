{% macro kafka_ranges_by_offsets(landing, partitions) -%}
    {#-
        The unread range of each partition, from the offsets that Kafka reported: the partitions with first, next and contents
        (kafka_contents). A range ends at the partition's end, so it includes transaction markers and aborted records, and their deletion is
        no loss later. first and next are none while a partition has no record since startingTimestamp.
    -#}
    {%- set ranges = [] -%}
    {%- for one in partitions -%}
        {%- set start = one.since if one.start is none else (one.begin if one.start < 0 else one.start) -%}
        {%- if start is none -%}
            {%- do ranges.append(dict(one, first=none, next=none)) -%}
        {%- elif start > one.high -%}
            {%- do setting_error(
                landing.setting,
                'cannot be read: in ' ~ one.path ~ ' the next offset to read, ' ~ start ~ ', is greater than the resolved end offset, '
                ~ one.high,
                'if the topic was deleted and created again, give it another name or begin a new lake; otherwise correct startingOffsets'
            ) -%}
        {%- else -%}
            {#- Records that were read with read_uncommitted may be beyond the last stable offset. -#}
            {%- set first = [start, one.begin] | max -%}
            {%- do ranges.append(dict(one, first=first, next=[first, one.end] | max)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do check_offsets_gone(landing, partitions) -%}
    {%- set unread = [] -%}
    {%- for range in ranges if range.first != range.next -%}{%- do unread.append(range) -%}{%- endfor -%}
    {%- set contents = kafka_contents(landing, unread) -%}
    {%- for range in ranges -%}{%- do range.update(contents=contents.get(range.path)) -%}{%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}
