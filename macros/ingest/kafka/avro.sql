{% macro avro_as_text(bytes, schema) -%}
    {#-
        SQL that decodes Avro to JSON, or to a single value if the schema is that of one.
        Spark's decimals end at 38 digits, and Kafka Connect declares 64.
        So wider ones are read as bytes, and become numbers in the JSON.
        This is not Python, because schema files also work on stock dbt-spark.
    -#}
    {%- set wide = [] -%}
    {%- set marked = _mark_wide_decimals(fromjson(schema), wide) if '"decimal"' in schema else none -%}
    {%- set schema = tojson(marked) if wide else schema -%}

    {%- set record -%}
        from_avro(
            {{ bytes }},
            {{ sql_text(schema) }},
            map('recursiveFieldMaxDepth', '4', 'enableStableIdentifiersForUnionType', 'true')
        )
    {%- endset -%}
    {%- set text = as_json(record, keeps_nulls=true) if modules.re.search('"(record|map|array)"', schema) else record -%}
    {%- do return(_with_marked_decimals_as_numbers(text) if wide else text) -%}
{%- endmacro %}

{% macro _mark_wide_decimals(type, wide) -%}
    {#-
        An Avro type in which each wide decimal is a record with the one field __resequencer_scale_N.
        That has the same encoding. The decimals are appended to `wide`.
        Defaults are dropped: they may no longer fit, and a writer's schema needs none.
    -#}
    {%- if type is string or type is not iterable -%}
        {%- do return(type) -%}
    {%- elif type is not mapping -%}
        {%- set members = [] -%}
        {%- for member in type -%}
            {%- do members.append(_mark_wide_decimals(member, wide)) -%}
        {%- endfor -%}
        {%- do return(members) -%}
    {%- endif -%}

    {%- set precision, scale = type.get('precision'), type.get('scale', 0) -%}
    {#- Bytes with a name are a field, where Avro ignores a logical type. It also ignores an invalid one. -#}
    {%- set is_decimal = type.get('logicalType') == 'decimal'
        and type.get('type') == ('fixed' if 'name' in type else 'bytes')
        and precision is integer and scale is integer and 0 <= scale <= precision -%}
    {%- if is_decimal and precision > 38 -%}
        {%- do wide.append(type) -%}
        {%- do return(_wide_decimal_record(type, scale, 'resequencer.decimal_' ~ wide | length)) -%}
    {%- endif -%}

    {%- set marked = {} -%}
    {%- for key in type if key != 'default' -%}
        {%- set holds_types = key in ['type', 'fields', 'items', 'values'] -%}
        {%- do marked.update({key: _mark_wide_decimals(type[key], wide) if holds_types else type[key]}) -%}
    {%- endfor -%}
    {%- do return(marked) -%}
{%- endmacro %}

{% macro _wide_decimal_record(type, scale, name) -%}
    {#- The Avro record that replaces a wide decimal. `name` is unique in the schema. -#}
    {%- set bytes = {'type': 'fixed', 'name': name, 'size': type.get('size')} if type.type == 'fixed' else 'bytes' -%}
    {%- set record = {
        'type': 'record',
        'name': type.get('name', name),
        'fields': [{'name': '__resequencer_scale_' ~ scale, 'type': bytes}],
    } -%}
    {%- do return(dict(record, namespace=type.namespace) if 'namespace' in type else record) -%}
{%- endmacro %}

{% macro _with_marked_decimals_as_numbers(json) -%}
    {#- SQL that turns each {"__resequencer_scale_2":"BNI="} of a JSON text into its number, 12.34. -#}
    {%- set scale -%} int(substring_index(_piece, '"', 1)) {%- endset -%}
    {%- set bytes -%} unbase64(split_part(_piece, '"', 3)) {%- endset -%}

    array_join(transform(
        split({{ json }}, '[{]"__resequencer_scale_'),
        (_piece, _place) -> if(
            _place = 0,
            _piece,
            {{ _decimal_text(bytes, scale) }} || substring(_piece, instr(_piece, '}') + 1)
        )
    ), '')
{%- endmacro %}

{% macro _decimal_text(bytes, scale) -%}
    {#-
        SQL for the text of a decimal, from its unscaled value in two's complement.
        `transform` over one element names a value.
        More than 400 bytes cause an error, because JSON readers refuse numbers of 1,000 digits.
    -#}
    transform(array(hex({{ bytes }})), _hex -> if(
        length(_hex) not between 2 and 800,
        raise_error('invalid decimal'),
        transform(array({{ _magnitude_digits('_hex') }}), _digits -> concat(
            if(_hex >= '8', '-', ''),
            if(length(_digits) > {{ scale }}, left(_digits, length(_digits) - {{ scale }}), '0'),
            if({{ scale }} > 0, '.', ''),
            lpad(right(_digits, {{ scale }}), {{ scale }}, '0')
        ))[0]
    ))[0]
{%- endmacro %}

{% macro _magnitude_digits(hex) -%}
    {#-
        SQL for the decimal digits of a hexadecimal number in two's complement, without sign or leading zeros.
        It is long multiplication in groups of 15 digits, lowest first: each byte multiplies them by 256 and is added.
        The bytes of a negative number are inverted, and the last gets 1 more.
    -#}
    {%- set base = 10 ** 15 -%}
    {%- set byte -%}
        bigint(conv(substring({{ hex }}, _at - 1, 2), 16, 10))
    {%- endset -%}

    aggregate(
        transform(
            sequence(2, length({{ hex }}), 2),
            _at -> if({{ hex }} >= '8', if(_at = length({{ hex }}), 256, 255) - {{ byte }}, {{ byte }})
        ),
        array(0L),
        (_groups, _byte) -> aggregate(
            _groups,
            named_struct('done', cast(array() as array<bigint>), 'carry', _byte),
            (_sum, _group) -> named_struct(
                'done', array_append(_sum.done, (_group * 256 + _sum.carry) % {{ base }}),
                'carry', (_group * 256 + _sum.carry) div {{ base }}
            ),
            _sum -> if(_sum.carry > 0, array_append(_sum.done, _sum.carry), _sum.done)
        ),
        _groups -> trim(
            leading '0' from array_join(transform(reverse(_groups), _group -> lpad(string(_group), 15, '0')), '')
        )
    )
{%- endmacro %}
