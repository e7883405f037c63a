{% macro check_offsets_gone(landing, partitions) -%}
    {#- Stops the run, or warns, if a partition begins above the offset where reading was to continue. -#}
    {%- set gone = [] -%}
    {%- for one in partitions if one.start is not none and 0 <= one.start < one.begin -%}
        {%- do gone.append('in ' ~ one.path ~ ' the offsets ' ~ one.start ~ ' to ' ~ (one.begin - 1) ~ ' are missing') -%}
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
{%- endmacro %}
