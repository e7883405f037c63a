{% macro new_kafka_ranges(arrivals, landing) -%}
    {#-
        The partitions that are new or have moved on since the manifest in `arrivals` (none on the first run), in order of path and in the
        form of new_landing_files: [{number, path, size, modified_us, is_readable, topic, partition, first, next, has_records,
        before_us}]. first and next are the first offset and the one after the last. before_us is the modified_us of the partition's last
        manifest row.
    -#}
    {%- if not execute -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- set options, manifest, partitions = kafka_options(landing), kafka_manifest(arrivals), kafka_partitions(landing) -%}
    {%- do kafka_check_topics(landing, partitions, manifest) -%}

    {#- start: an offset, -2 for the earliest one, or none for startingTimestamp. -#}
    {%- set given = fromjson(options.get('startingoffsets', '{}'), {}) or {} -%}
    {%- for one in partitions -%}
        {%- set next = manifest.get(one.path, {}).get('next') -%}
        {%- set beginning = none if 'startingtimestamp' in options else given.get(one.topic, {}).get(one.partition, -2) -%}
        {%- if next is none and beginning not in [none, -2] and (beginning is not integer or beginning < 0) -%}
            {%- do setting_error(
                landing.setting ~ '.options.startingOffsets',
                'is ' ~ beginning | tojson ~ ' for ' ~ one.path,
                'use an offset, or -2 for the earliest'
            ) -%}
        {%- endif -%}
        {%- do one.update(start=beginning if next is none else next) -%}
    {%- endfor -%}
    {%- set found = kafka_ranges_by_offsets(landing, partitions) if partitions and 'high' in partitions[0]
        else kafka_ranges_by_records(landing, partitions) -%}

    {#- The first ingest needs a record, because the decoder is checked against its fields. -#}
    {%- if not manifest and not found | selectattr('contents') | list -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- set ranges, follows_offsets = [], has_mode('counts_arrivals') -%}
    {%- for range in found if range.path not in manifest or range.next not in [none, manifest[range.path].next] -%}
        {%- set before_us, contents = manifest.get(range.path, {}).get('modified_us'), range.contents -%}
        {%- set modified_us = contents.newest_us if contents else before_us -%}
        {%- if contents and follows_offsets -%}
            {#- The arrival time of the last record (kafka_records). -#}
            {%- set modified_us = [[modified_us, before_us or modified_us] | max, contents.now_us] | min -%}
        {%- endif -%}
        {%- do ranges.append({
            'number': ranges | length, 'path': range.path, 'size': contents.size if contents else 0, 'modified_us': modified_us | tojson,
            'is_readable': true, 'topic': range.topic, 'partition': range.partition, 'first': range.first, 'next': range.next,
            'has_records': contents is not none, 'before_us': before_us | tojson,
        }) -%}
    {%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}
