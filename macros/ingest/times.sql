{% macro ingest_time() -%}
    {#- SQL for the time at which this run reads its input: resequencer__as_of if that is a time, or else now. -#}
    {%- set as_of = settings().clock -%}
    {%- do return('current_timestamp()' if as_of in [none, 'now', 'newest'] else as_utc_timestamp(sql_text(as_of)) | trim) -%}
{%- endmacro %}

{% macro passed_arrival(arrived_at) -%}
    {#- SQL for the newest arrival that is not in the future. -#}
    max(if({{ arrived_at }} <= current_timestamp(), unix_micros({{ arrived_at }}), null))
{%- endmacro %}
