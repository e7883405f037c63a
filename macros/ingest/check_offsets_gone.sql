{% macro check_offsets_gone(landing, range, start) -%}
    {#-
        For targets that cannot ask Kafka: checks a partition whose first record lies above `start`, where reading was to continue.
        Compaction and transactions leave such holes. If retention deleted the offsets, Spark notices and stops the run.
    -#}
    {%- if 0 <= start < range.first -%}
        {#- Retention deletes the earliest records first. If an earlier record exists, it has not deleted these. -#}
        {%- set whole = kafka_view(
            landing, {'assign': {range.topic: [range.partition | int]}, 'startingOffsets': 'earliest', 'failOnDataLoss': 'false'}
        ) -%}
        {%- set is_a_hole = run_query(
            'select 1 from (select offset from ' ~ whole ~ ' limit 1) where offset < ' ~ start
        ).rows | length > 0 -%}
        {%- set gone = landing.setting ~ ': in ' ~ range.path ~ ' the offsets ' ~ start ~ ' to ' ~ (range.first - 1) ~ ' are missing' -%}
        {%- if not is_a_hole and kafka_options(landing).get('failondataloss', '') | lower == 'false' -%}
            {%- do exceptions.warn(gone ~ '. The run continues without them, because failOnDataLoss is false.') -%}
        {%- elif not is_a_hole -%}
            {%- do exceptions.warn(
                gone
                ~ '. The run continues if compaction or a transaction left the hole. It stops if retention deleted them.'
                ~ ' To continue without them, set the option failOnDataLoss: false.'
            ) -%}
            {%- do run_query('select count(*) from ' ~ kafka_stretches(landing, [dict(range, first=start, next=range.first)])) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}
