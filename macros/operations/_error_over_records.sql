{% macro _error_over_records(computed, stretch, low, high) -%}
    {#-
        What Spark raises as it computes `computed` (_computed_of_records) over the records of a stretch whose hash is from `low` to
        `high`; else none.
    -#}
    {%- do return(adapter.error_of(
        'select max(length(computed)) from ' ~ computed ~ ' where ' ~ stretch
        ~ ' and ' ~ record_hash() ~ ' >= ' ~ low ~ ' and ' ~ record_hash() ~ ' <= ' ~ high
    )) -%}
{%- endmacro %}
