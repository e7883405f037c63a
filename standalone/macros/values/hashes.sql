{% macro definition_hash() -%}
    {#-
        Incremental models store this hash of their arguments. Each engine of dbt prints values in its own way, so the text is built here.
        Texts and lists have Python's notation. A relation's hash of release 0.5.0 therefore stays the same, also on another engine.
    -#}
    {%- set text -%}
        ({% for value in varargs recursive -%}
            {%- if value is string -%}
                {%- set quote = '"' if "'" in value and '"' not in value else "'" -%}
                {{ quote ~ value.replace('\\', '\\\\').replace('\n', '\\n').replace(quote, '\\' ~ quote) ~ quote }}
            {%- elif value is none -%}None
            {%- elif value is boolean -%}{{ 'True' if value else 'False' }}
            {%- elif value is mapping -%}[{{ loop(value.items() | list) }}]
            {%- elif value is sequence -%}[{{ loop(value) }}]
            {%- else -%}{{ value }}
            {%- endif -%}
            {{ '' if loop.last else ', ' }}
        {%- endfor %})
    {%- endset -%}
    {%- do return(local_md5(text)[:7] | int(base=16)) -%}
{%- endmacro %}

{% macro accepted_hashes() -%}
    {#- The hash that releases up to 0.5.0 have stored for these arguments, and then their definition_hash. -#}
    {%- do return([local_md5(varargs | string)[:7] | int(base=16), resequencer.definition_hash(*varargs)]) -%}
{%- endmacro %}

{% macro checksum_of(values, types={}) -%}
    {#-
        SQL for a hash of values of any type. It has 36 bits, so that a sum over many rows does not overflow.
        A value with a known type may be hashed as it is. That gives another hash, so a stored checksum takes no `types`.
    -#}
    shiftright(xxhash64(0
        {%- for value in values %},
        {%- if value in types and resequencer.is_ordered_exactly(types[value]) and '<' not in types[value] %}
                isnull({{ value }}), {{ value }}
        {%- else %}
        isnull({{ value }}),
        binary(if(contains(typeof({{ value }}), '<'), {{ resequencer.exact_json('array(' ~ value ~ ')') }}, string({{ value }})))
        {%- endif %}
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
