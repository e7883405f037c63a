{% macro kafka_ranges_by_offsets(landing, partitions) -%}
    {#-
        The unread range of each partition, from the offsets that Kafka reported: the partitions with first, next and contents
        (kafka_contents). A range ends at the partition's end, so it includes transaction markers and aborted records, and their deletion is
        no loss later. first and next are none while a partition has no record since startingTimestamp.
    -#}
    {%- set ranges, gone = [], [] -%}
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
            {%- do gone.append(
                'in ' ~ one.path ~ ' the offsets ' ~ start ~ ' to ' ~ (one.begin - 1) ~ ' are missing'
            ) if start < one.begin -%}
            {#- Records that were read with read_uncommitted may be beyond the last stable offset. -#}
            {%- set first = [start, one.begin] | max -%}
            {%- do ranges.append(dict(one, first=first, next=[first, one.end] | max)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if gone and kafka_options(landing).get('failondataloss', '') | lower == 'false' -%}
        {%- do exceptions.warn(landing.setting ~ ': ' ~ gone | join('; ') ~ '. The run continues without them,'
            ' because failOnDataLoss is false.') -%}
    {%- elif gone -%}
        {%- do setting_error(
            landing.setting,
            'cannot be read: ' ~ gone | join('; ') ~ '. Some data may have been lost: Kafka deleted them before a run read them',
            'run once with the option failOnDataLoss: false to continue without them'
        ) -%}
    {%- endif -%}
    {%- set unread = [] -%}
    {%- for range in ranges if range.first != range.next -%}{%- do unread.append(range) -%}{%- endfor -%}
    {%- set contents = kafka_contents(landing, unread) -%}
    {%- for range in ranges -%}{%- do range.update(contents=contents.get(range.path)) -%}{%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}
