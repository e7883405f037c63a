{#-
    The model stores each row with its load, so the input's loads can be compared with the model's.
    Each row may have its own load time, so loads are compared in ranges.
-#}

{% macro compare_with_model(relation, rule, cursor, filter) -%}
    {#-
        Asks for the open `ranges` up to the cursor, and whether the model `has_stored_above` it.
        `gone` has the ranges in which only the model has rows.
        `new_rows` is the least number of new rows, and `late_count` has those of them that are not above the cursor.
    -#}
    {%- set query -%}
        select
            collect_list(if(is_open and load_range <> -1, struct(low, high), null)) as ranges,
            collect_list(if(has_input, null, struct(low, high))) as gone,
            count_if(load_range = -1 and has_stored) > 0 as has_stored_above,
            coalesce(sum(greatest(surplus, 0)), 0) as new_rows,
            coalesce(sum(if(load_range = -1, 0, greatest(surplus, 0))), 0) as late_count
        from (
            select
                load_range, min(load) as low, max(load) as high, min(sign) < 0 as has_stored, max(sign) > 0 as has_input,
                sum(sign) as surplus, {{ resequencer.is_open_range('sign') }} as is_open
            from ({{ resequencer._rows_of_both(relation, rule, cursor, filter) }})
            group by load_range
        )
    {%- endset -%}
    {%- do return(resequencer.first_row(query)) -%}
{%- endmacro %}

{% macro open_loads_in_query(relation, rule, stored, cursor) -%}
    {%- set names = resequencer.verdict_names(rule.prefix) -%}
    {%- set is_suspect = names.settled_run ~ ' is null' ~ (' or ' ~ names.run ~ ' = ' ~ stored.run if rule.is_sorted else '') -%}
    _load_checksums as (

        -- One row per input row and per stored row. A range has the loads with about the same distance from the cursor.
        {{ resequencer._rows_of_both(relation, rule, cursor, 'true', is_suspect) }}

    ),

    _open_loads as (

        -- The ranges in which the input has other rows than the model, unless they have only expired, and those of the pending rows.
        select load_range
        from _load_checksums
        group by load_range
        having {{ resequencer.is_open_range('sign') }}
            or max(is_suspect) or max(sign) < 0 and (max(load) < {{ cursor.lowest }}) is not true
        {%- if cursor.is_split %} or load_range = 0{% endif %}

    ),
{%- endmacro %}

{% macro identity_in_load(rule) -%}
    {#- SQL for the values that tell the rows of one load apart, and for the others that can make a row fail. -#}
    {%- set identity = rule.sequence + [resequencer.order_of(rule, rule.number)] + rule.message_id -%}
    {%- for name in rule.columns.checked -%}{%- do identity.append('string(' ~ resequencer.quoted_name(name) ~ ')') -%}{%- endfor -%}
    {%- do return(identity) -%}
{%- endmacro %}

{% macro _rows_of_both(relation, rule, cursor, filter, is_suspect='false') -%}
    {#- The hash follows the union, which gives both sides the same types. -#}
    {%- set identity = resequencer.identity_in_load(rule) -%}
        select
            sign, load, is_suspect,
            {{ resequencer.range_of_load('load', cursor.load) }} as load_range,
            {{ resequencer.row_checksum(identity) }} as checksum
        from (
            {%- for table in [relation, this] %}
            select
                {{ 1 if loop.first else -1 }} as sign,
                {{ 'false' if loop.first else is_suspect }} as is_suspect,
                {%- for sql in identity %} {{ sql }} as key_{{ loop.index }},{% endfor %}
                {{ resequencer.load_number(rule.loaded_at, cursor.input_type) | indent(8) }} as load
            from {{ table }}{% if filter != 'true' %} where {{ filter }}{% endif %}
            {%- if loop.first %}
            union all
            {%- endif %}
            {%- endfor %}
        )
{%- endmacro %}
