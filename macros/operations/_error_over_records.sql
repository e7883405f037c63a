{% macro _error_over_records(computed, stretch, low, high) -%}
    {#- What Spark raises as it computes all columns of the view `computed` over the records of a stretch whose hash is from `low` to `high`; else none. -#}
    {%- do return(adapter.error_of(
        'select max(length(to_json(struct(*)))) from ' ~ computed ~ ' where ' ~ stretch
        ~ ' and xxhash64(intake, raw_record) >= ' ~ low ~ ' and xxhash64(intake, raw_record) <= ' ~ high
    )) -%}
{%- endmacro %}
