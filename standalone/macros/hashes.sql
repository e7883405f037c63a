{% macro definition_hash() -%}
    {#- Incremental models store this hash of their arguments. -#}
    {%- do return(local_md5(varargs | string)[:7] | int(base=16)) -%}
{%- endmacro %}

{% macro checksum_of(values) -%}
    {#- SQL for a hash of values of any type. It has 36 bits, so that a sum over many rows does not overflow. -#}
    shiftright(xxhash64(0
        {%- for value in values %},
        isnull({{ value }}), binary(if(contains(typeof({{ value }}), '<'), {{ resequencer.exact_json('array(' ~ value ~ ')') }}, string({{ value }})))
        {%- endfor %}
    ), 28)
{%- endmacro %}

{% macro hash_of_key(key) -%}
    {#- SQL for a hash that equal keys share. From Spark 4.1 on, xxhash64 ignores collations. -#}
    if({{ resequencer.is_collated(key) }}, 0, xxhash64({{ key }}))
{%- endmacro %}

{% macro is_collated(key) -%}
    contains(typeof({{ key }}), ' collate ')
{%- endmacro %}
