{% macro check_offsets_gone(landing, range, start) -%}
    {#-
        A partition of which the offsets from `start` on were to be read, and of which the first that is there lies above. Compaction leaves such
        holes, and so do transactions; where retention was faster than the runs, messages are lost. Spark can tell, and stops the run.
    -#}
    {%- if 0 <= start < range.first -%}
        {#- Retention deletes from the earliest on: where an earlier record is there, it has deleted none of these. -#}
        {%- set whole = kafka_view(landing, {'assign': {range.topic: [range.partition | int]}, 'startingOffsets': 'earliest', 'failOnDataLoss': 'false'}) -%}
        {%- set is_a_hole = run_query('select 1 from (select offset from ' ~ whole ~ ' limit 1) where offset < ' ~ start).rows | length > 0 -%}
        {%- set gone = landing.setting ~ ': of ' ~ range.path ~ ' the offsets ' ~ start ~ ' to ' ~ (range.first - 1) ~ ' are not there' -%}
        {%- if not is_a_hole and kafka_option(landing, 'failOnDataLoss') | string | lower == 'false' -%}
            {%- do exceptions.warn(gone ~ '; the run goes on without them, as failOnDataLoss says.') -%}
        {%- elif not is_a_hole -%}
            {%- do exceptions.warn(
                gone ~ '. If Kafka has compacted them away, the run goes on; if they were deleted before a run could read them, it ends here. options: {failOnDataLoss: false} goes on without them.'
            ) -%}
            {%- do run_query('select count(*) from ' ~ kafka_stretches(landing, [dict(range, first=start, next=range.first)])) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}
