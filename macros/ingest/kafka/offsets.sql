{% macro new_kafka_ranges(arrivals, landing) -%}
    {#-
        The partitions that are new or have moved on since the manifest in `arrivals` (none on the first run), in order
        of path and in the form of new_landing_files: [{number, path, size, modified_us, is_readable, topic, partition,
        first, next, has_records, before_us}]. first and next are the first offset and the one after the last.
        before_us is the modified_us of the partition's last manifest row.
        stored_failures is the number of the topic's undecodable values in the table `arrivals`.
    -#}
    {%- if not execute -%}
        {%- do return([]) -%}
    {%- endif -%}

    {%- set options = kafka_options(landing) -%}
    {%- set manifest = _kafka_manifest(arrivals) -%}
    {%- set partitions = kafka_partitions(landing) -%}
    {%- do check_kafka_topics(landing, partitions, manifest) -%}
    {%- do _set_start_offsets(landing, options, partitions, manifest) -%}

    {%- if partitions and 'high' in partitions[0] -%}
        {%- set ranges = _kafka_ranges_by_offsets(landing, partitions) -%}
    {%- else -%}
        {%- set ranges = _kafka_ranges_by_records(landing, partitions) -%}
    {%- endif -%}

    {#- The first ingest needs a record, because the decoder is checked against its fields. -#}
    {%- if not manifest and not ranges | selectattr('contents') | list -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- do return(_kafka_ranges_as_files(ranges, manifest, arrivals)) -%}
{%- endmacro %}

{% macro _set_start_offsets(landing, options, partitions, manifest) -%}
    {#- Gives each partition its `start`: an offset, -2 for the earliest one, or none for startingTimestamp. -#}
    {%- set given = fromjson(options.get('startingoffsets', '{}'), {}) or {} -%}

    {%- for one in partitions -%}
        {%- set next = manifest.get(one.path, {}).get('next') -%}
        {%- set beginning = none if 'startingtimestamp' in options
            else given.get(one.topic, {}).get(one.partition, -2) -%}
        {%- if next is none and beginning not in [none, -2] and (beginning is not integer or beginning < 0) -%}
            {%- do setting_error(
                landing.setting ~ '.options.startingOffsets',
                'is ' ~ beginning | tojson ~ ' for ' ~ one.path,
                'use an offset, or -2 for the earliest'
            ) -%}
        {%- endif -%}
        {%- do one.update(start=beginning if next is none else next) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _kafka_ranges_as_files(ranges, manifest, arrivals) -%}
    {#- The ranges of the partitions that are new or have advanced, in the form of new_landing_files. -#}
    {%- set files, follows_offsets = [], has_mode('counts_arrivals') -%}
    {%- set failing = manifest.values() | selectattr('failures') | list -%}

    {%- for range in ranges if range.path not in manifest or range.next not in [none, manifest[range.path].next] -%}
        {%- set before_us, contents = manifest.get(range.path, {}).get('modified_us'), range.contents -%}
        {%- set modified_us = contents.newest_us if contents else before_us -%}
        {%- if contents and follows_offsets -%}
            {#- The arrival time of the last record (kafka_records). -#}
            {%- set modified_us = [[modified_us, before_us or modified_us] | max, contents.now_us] | min -%}
        {%- endif -%}

        {%- do files.append({
            'number': files | length,
            'path': range.path,
            'size': contents.size if contents else 0,
            'modified_us': modified_us | tojson,
            'is_readable': true,
            'topic': range.topic,
            'partition': range.partition,
            'first': range.first,
            'next': range.next,
            'has_records': contents is not none,
            'before_us': before_us | tojson,
            'value_count': contents.value_count if contents else 0,
            'framed': contents.framed if contents else 0,
            'stored_failures': failing | selectattr('topic', 'eq', range.topic) | sum('failures'),
            'arrivals': arrivals | string,
            'plan': {'state': {'topic_id': range.topic_id}} if range.get('topic_id') else none,
        }) -%}
    {%- endfor -%}
    {%- do return(files) -%}
{%- endmacro %}

{% macro _kafka_ranges_by_offsets(landing, partitions) -%}
    {#-
        The unread range of each partition, from the offsets that Kafka reported: the partitions with first, next and
        contents (_kafka_range_statistics).
        A range ends at the partition's end, so it includes transaction markers and aborted records, and their deletion
        is no loss later. first and next are none while a partition has no record since startingTimestamp.
    -#}
    {%- set ranges = [] -%}
    {%- for one in partitions -%}
        {%- set start = one.since if one.start is none else (one.begin if one.start < 0 else one.start) -%}
        {%- if start is none -%}
            {%- do ranges.append(dict(one, first=none, next=none)) -%}
        {%- elif start > one.high -%}
            {%- do setting_error(
                landing.setting,
                'cannot be read: in ' ~ one.path ~ ' the next offset to read, ' ~ start
                ~ ', is greater than the resolved end offset, ' ~ one.high,
                'if the topic was deleted and created again, give it another name or begin a new lake;'
                ' otherwise correct startingOffsets'
            ) -%}
        {%- else -%}
            {#- Records that were read with read_uncommitted may be beyond the last stable offset. -#}
            {%- set first = [start, one.begin] | max -%}
            {%- do ranges.append(dict(one, first=first, next=[first, one.end] | max)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do _check_deleted_offsets(landing, partitions) -%}

    {%- set unread = [] -%}
    {%- for range in ranges if range.first != range.next -%}
        {%- do unread.append(range) -%}
    {%- endfor -%}

    {%- set contents = _kafka_range_statistics(landing, unread) -%}
    {%- for range in ranges -%}
        {%- do range.update(contents=contents.get(range.path)) -%}
    {%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}

{% macro _kafka_ranges_by_records(landing, partitions) -%}
    {#-
        As _kafka_ranges_by_offsets, for targets that cannot ask Kafka: a range reaches from the first record that Spark
        finds to the end of the partition. first and next are none if the partition has not moved.
    -#}
    {#- The ends come first, so that the queries below see every record before them. -#}
    {%- set ends = _kafka_offsets_at(landing, partitions, '-1') -%}
    {%- set begins = _kafka_offsets_at(landing, partitions, '-2') if ends else {} -%}

    {%- set by_offset, by_time = [], [] -%}
    {%- for one in partitions -%}
        {%- set first = none if one.start is none else begins.get(one.path, one.start) -%}
        {%- do (by_time if first is none else by_offset).append(dict(one, begin=first, first=first, next=-1)) -%}
    {%- endfor -%}
    {%- do _check_deleted_offsets(landing, by_offset) -%}

    {%- set contents = _kafka_range_statistics(landing, by_offset) -%}
    {%- do contents.update(_kafka_range_statistics(landing, by_time)) -%}

    {%- set ranges = [] -%}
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
        The end offsets (timestamp -1) or the earliest offsets (-2) that lie above their partition's start: {path:
        offset}. SQL has no statement for this.
        But Spark asks Kafka for a timestamp's offsets, and names the first partition whose range then runs backwards.
        On a Spark that does not, the result is empty, and each range ends with its last record.
    -#}
    {%- set pattern = 'resolved start offset ([0-9]+) .*? for topic (\\S+) partition ([0-9]+)' -%}
    {%- set offsets = {} -%}

    {%- for _ in partitions -%}
        {%- set ranges = [] -%}
        {%- for one in partitions if one.path not in offsets -%}
            {%- do ranges.append(dict(one, first=none, next=[one.start or 0, 0] | max)) -%}
        {%- endfor -%}

        {%- set query -%}
            select offset from {{ create_kafka_range_view(landing, ranges, {'startingTimestamp': timestamp}) }}
        {%- endset -%}
        {%- set match = modules.re.search(pattern, query_error(query) or '') -%}
        {%- do return(offsets) if not match -%}

        {%- set offset, topic, partition = match.groups() -%}
        {%- do offsets.update({topic ~ '-' ~ partition: offset | int}) -%}
    {%- endfor -%}
    {%- do return(offsets) -%}
{%- endmacro %}

{% macro _kafka_range_statistics(landing, ranges, options={}) -%}
    {#-
        The contents of ranges (create_kafka_range_view), for the partitions that have records there: {path: {first,
        last, size, newest_us, now_us, value_count, framed}}.
        first and last are offsets, size is the bytes of keys and values, newest_us is the newest timestamp, and now_us
        is the time of this query.
    -#}
    {%- if not ranges -%}
        {%- do return({}) -%}
    {%- endif -%}

    {%- set query -%}
        select
            concat(topic, '-', partition) as path,
            min(offset) as first,
            max(offset) as last,
            sum(coalesce(octet_length(key), 0) + coalesce(octet_length(value), 0)) as size,
            unix_micros(max(timestamp)) as newest_us,
            unix_micros(current_timestamp()) as now_us,
            count(value) as value_count,
            count_if({{ has_registry_frame() }}) as framed
        from {{ create_kafka_range_view(landing, ranges, options) }}
        group by topic, partition
    {%- endset -%}

    {%- set contents = {} -%}
    {%- for row in run_query(query).rows -%}
        {%- do contents.update({row.path: dict(zip(row.keys()[1:], row.values()[1:] | map('int')))}) -%}
    {%- endfor -%}
    {%- do return(contents) -%}
{%- endmacro %}

{% macro _check_deleted_offsets(landing, partitions) -%}
    {#- Stops the run, or warns, if a partition begins above the offset where reading was to continue. -#}
    {%- set gone = [] -%}
    {%- for one in partitions if one.start is not none and 0 <= one.start < one.begin -%}
        {%- set last = one.begin - 1 -%}
        {%- do gone.append('in ' ~ one.path ~ ' the offsets ' ~ one.start ~ ' to ' ~ last ~ ' are missing') -%}
    {%- endfor -%}

    {%- if gone and kafka_options(landing).get('failondataloss', '') | lower == 'false' -%}
        {%- do exceptions.warn(landing.setting ~ ': ' ~ gone | join('; ') ~ '. The run continues without them,'
            ' because failOnDataLoss is false.') -%}
    {%- elif gone -%}
        {%- do setting_error(
            landing.setting,
            'cannot be read: ' ~ gone | join('; ')
            ~ '. Some data may have been lost: Kafka deleted them before a run read them',
            'run once with the option failOnDataLoss: false to continue without them'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _kafka_manifest(arrivals) -%}
    {#-
        The state of each partition in the manifest of `arrivals` (none on the first run): {path: {topic, topic_id,
        partition, next, modified_us, failures}}. failures counts undecodable values. next is the offset where reading continues.
        It is none for a partition that a run has seen but not begun.
    -#}
    {%- if arrivals is none -%}
        {%- do return({}) -%}
    {%- endif -%}

    {%- set query -%}
        select
            file_path,
            max(place) filter (where kind = 'file') as next,
            max_by(unix_micros(file_modified_at), intake) filter (where kind = 'file') as modified_us,
            max(get_json_object({{ 'read_state' if 'read_state' in types_of_columns(arrivals) else 'null' }}, '$.topic_id')) as topic_id,
            count_if(kind = 'unreadable') as failures
        from {{ arrivals }}
        where kind in ('file', 'unreadable') and file_path rlike '^[A-Za-z0-9._-]+-[0-9]+$'
        group by file_path
    {%- endset -%}

    {%- set manifest = {} -%}
    {%- for row in run_query(query).rows -%}
        {%- set topic, partition = row.file_path.rsplit('-', 1) -%}
        {%- do manifest.update({row.file_path: {
            'topic': topic,
            'topic_id': row.topic_id,
            'partition': partition,
            'next': none if row.next is none else row.next | int,
            'modified_us': none if row.modified_us is none else row.modified_us | int,
            'failures': row.failures | int,
        }}) -%}
    {%- endfor -%}
    {%- do return(manifest) -%}
{%- endmacro %}

{% macro kafka_offsets(arrivals) -%}
    {#- Where reading continues in each partition (_kafka_manifest): {topic: {partition: offset}}. -#}
    {%- set offsets = {} -%}
    {%- for known in _kafka_manifest(arrivals).values() -%}
        {%- do offsets.setdefault(known.topic, {}).update({known.partition: known.next}) -%}
    {%- endfor -%}
    {%- do return(offsets) -%}
{%- endmacro %}
