{% macro stored_format() -%}
    {#-
        The number of the format in which this release stores a lake. The ledger and the arrivals have it as the property
        resequencer.format.
    -#}
    {%- do return(2) -%}
{%- endmacro %}
