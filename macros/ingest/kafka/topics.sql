{% macro kafka_partitions(landing) -%}
    {#-
        The partitions of a landing that exist now, in order of path: [{path, topic, partition}].
        path is topic-partition, as Kafka writes it.
        Where the adapter can ask Kafka, each also has topic_id, begin, end, high and since (kafka.py).
    -#}
    {%- set named = _kafka_named_topics(landing) -%}
    {%- set topics = none if named is none else named | list -%}
    {%- set found = adapter.kafka_partitions(landing.setting, kafka_options(landing), topics)
        if adapter.type() == 'sparksession' else none -%}

    {%- set partitions = [] -%}
    {%- for one in (_kafka_partitions_by_sql(landing, topics) if found is none else found) -%}
        {%- if named is none or named[one.topic] is none or one.partition in named[one.topic] -%}
            {%- set path = one.topic ~ '-' ~ one.partition -%}
            {%- do partitions.append(dict(one, path=path, partition=one.partition | string)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(partitions | sort(attribute='path', case_sensitive=true)) -%}
{%- endmacro %}

{% macro _kafka_partitions_by_sql(landing, topics) -%}
    {#-
        The partitions of `topics` (none: of subscribePattern) for targets that cannot ask Kafka: [{topic, partition}].
        SQL has no statement for this, but Spark lists them when it refuses offsets of a topic that cannot exist.
        Topics are asked for by a pattern, because a deleted one would be an error if it were named.
    -#}
    {%- set options = {'startingOffsets': {'?': {'0': 0}}} -%}
    {%- if topics is not none -%}
        {%- set escaped = [] -%}
        {%- for topic in topics -%}
            {%- do escaped.append(modules.re.escape(topic)) -%}
        {%- endfor -%}
        {%- do options.update(subscribePattern='^(?:' ~ escaped | join('|') ~ ')$') -%}
    {%- endif -%}

    {%- set problem = _kafka_view_error(landing, options) or 'Spark did not list the partitions' -%}
    {#- Scala prints Set(…) up to four elements, and HashSet(…) above. -#}
    {%- set assigned = modules.re.search('Assigned: \\w*\\(([^)]*)\\)', problem) -%}
    {%- if assigned is none -%}
        {%- do setting_error(landing.setting, 'cannot be read: ' ~ problem, 'check the brokers and the Kafka options') -%}
    {%- endif -%}

    {%- set partitions = [] -%}
    {%- for name in assigned.group(1).split(', ') if name -%}
        {%- set topic, partition = name.rsplit('-', 1) -%}
        {%- do partitions.append({'topic': topic, 'partition': partition | int}) -%}
    {%- endfor -%}
    {%- do return(partitions) -%}
{%- endmacro %}

{% macro _kafka_view_error(landing, options={}) -%}
    {#- Spark's error for reading the landing with these options, or none. -#}
    {%- set query -%}
        select offset from {{ create_kafka_view(landing, options) }}
    {%- endset -%}
    {%- do return(query_error(query)) -%}
{%- endmacro %}

{% macro _kafka_named_topics(landing) -%}
    {#-
        The topics that `subscribe` or `assign` names: {topic: partition numbers, or none for all}.
        With subscribePattern: none.
    -#}
    {%- set options, named = kafka_options(landing), {} -%}
    {%- if 'subscribepattern' in options -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- for topic in options.get('subscribe', '').split(',') | map('trim') if topic -%}
        {%- do named.update({topic: none}) -%}
    {%- endfor -%}

    {%- set assigned = fromjson(options.get('assign', '{}')) -%}
    {%- for topic, numbers in (assigned if assigned is mapping else {'': none}).items() -%}
        {%- if numbers is string or numbers is not sequence or numbers | reject('integer') | list -%}
            {%- do setting_error(
                landing.setting ~ '.options.assign',
                'is ' ~ options.assign,
                'list the partition numbers by topic, such as {"orders": [0, 1]}'
            ) -%}
        {%- endif -%}
        {%- do named.update({topic: numbers}) -%}
    {%- endfor -%}
    {%- do return(named) -%}
{%- endmacro %}

{% macro check_kafka_topics(landing, partitions, manifest) -%}
    {#-
        Compares the topics that exist (kafka_partitions) with those that are named and those that earlier runs saw
        (_kafka_manifest). Before anything has been read, a missing topic is a wrong setting.
        Later it has been deleted, and the others are still read.
    -#}
    {%- set named = _kafka_named_topics(landing) -%}
    {%- set topics = partitions | map(attribute='topic') | unique(case_sensitive=true) | sort -%}
    {%- set before = manifest.values() | map(attribute='topic') | list -%}
    {%- set missing = (before + (named or {}) | list) | reject('in', topics) | unique(case_sensitive=true) | sort -%}
    {%- set matched = 'subscribePattern matches ' ~ (topics | join(', ') or 'no topic') -%}

    {%- do _check_first_kafka_read(landing, missing) if not manifest -%}
    {%- do _check_partial_matches(landing, missing) if named is none -%}
    {%- for one in partitions if one.get('topic_id') and manifest.get(one.path, {}).get('topic_id') not in [none, one.topic_id] -%}
        {%- do setting_error(
            landing.setting,
            'cannot be read: the topic ' ~ one.topic ~ ' was deleted and created again, so its offsets mean other records',
            'give the new topic another name, or begin a new lake'
        ) -%}
    {%- endfor -%}

    {%- for topic in missing -%}
        {%- do exceptions.warn(
            landing.setting ~ ': the topic ' ~ topic ~ ' no longer exists'
            ~ ('' if topic in (named or {}) else ', or the options no longer select it')
            ~ '. The records that were read from it are kept.' ~ (' ' ~ matched ~ '.' if named is none else '')
        ) -%}
    {%- endfor -%}

    {%- set added = topics | reject('in', before) | list -%}
    {%- if named is none and (added or not manifest) -%}
        {%- do log('resequencer, ' ~ matched ~ (' (new: ' ~ added | join(', ') ~ ')' if manifest else ''), info=true) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_partial_matches(landing, missing_topics) -%}
    {#- Up to release 0.8.0, a pattern also matched a part of a name. Such a topic must not be dropped in silence. -#}
    {%- set pattern = lowercase_options(landing).subscribepattern -%}
    {%- set query -%}
        select topic from (select explode(array({{ text_literals(missing_topics) }})) as topic)
        where topic rlike {{ sql_text(pattern) }} and not topic rlike {{ sql_text(kafka_options(landing).subscribepattern) }}
    {%- endset -%}
    {%- for row in (run_query(query).rows if missing_topics else []) -%}
        {%- do setting_error(
            landing.setting ~ '.options.subscribePattern',
            'must match a whole name, so it no longer selects the topic ' ~ row[0] ~ ', which the lake has read',
            "write '.*(?:" ~ pattern ~ ").*' to go on reading it, or '^(?:" ~ pattern ~ ")$' to leave it out"
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_first_kafka_read(landing, missing_topics) -%}
    {%- if missing_topics -%}
        {%- do setting_error(
            landing.setting,
            'cannot be read: Kafka has no topic ' ~ missing_topics | join(', '),
            'create the topic, or correct its name'
        ) -%}
    {%- endif -%}

    {#- Spark checks the options that say where to begin. -#}
    {%- set problem = _kafka_view_error(landing) -%}
    {%- if problem is not none -%}
        {%- do setting_error(landing.setting, 'cannot be read: ' ~ problem, 'check the brokers and the Kafka options') -%}
    {%- endif -%}
{%- endmacro %}
