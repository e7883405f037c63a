{% macro predicate_holds(predicate, properties, numbers) -%}
    {#-
        SQL, never null: whether a message with these properties (a map) meets a predicate (row `box_predicate`, after
        with_typed_operands). `numbers` are its numeric properties (numeric_properties). It is evaluated only for a message's candidates,
        because Spark interprets it. A missing or null property satisfies only `exists: false`. A value of the wrong type satisfies only
        `exists`.
    -#}
    {%- set value, operator = properties ~ '[' ~ predicate ~ '.property]', predicate ~ '.operator' -%}
    {%- set sign = _compare_with_operand(value, 'operand', operator, numbers ~ '[' ~ predicate ~ '.property]') -%}
    coalesce(case
        when {{ operator }} = 'exists' then ({{ value }} is not null) = get({{ predicate }}.operands, 0).boolean
        else ({{ operator }} in ('ne', 'not_in')) <> exists({{ predicate }}.operands, operand -> array_contains(
            case {{ operator }}
                when 'ge' then array(0, 1) when 'lt' then array(-1) when 'gt' then array(1) when 'le' then array(-1, 0) else array(0)
            end,
            {{ sign }}
        ))
    end, false)
{%- endmacro %}

{% macro with_typed_operands(predicates) -%}
    {#- Predicates with their operands converted for comparison. A number fits a decimal(38, 18), and a pattern stays unchanged. -#}
    transform({{ predicates }}, p -> struct(
            p.property, p.operator, p.ignore_case,
            transform(p.operands, o -> struct(
                o.type, p.ignore_case as ignore_case,
                case when not p.ignore_case then o.value when p.operator = 'pattern' then concat('(?iu)', o.value) else lower(o.value) end as text,
                {{ as_operand_type('number', 'o.value') }} as number,
                o.value = 'true' as boolean,
                {{ as_operand_type('time', 'o.value') if 'time' in comparable_types() else 'cast(null as bigint)' }} as us
            )) as operands
        ))
{%- endmacro %}

{% macro _compare_with_operand(value, operand, operator, number) -%}
    {#-
        Compares a property with an operand (with_typed_operands): -1, 0 or 1, or null if the property does not convert to its type.
        `number` is the property as a number, if it is one. For an operator that tests part of a string or number, 0 means that it holds.
    -#}
    {%- set text %}if({{ operand }}.ignore_case, lower({{ value }}), {{ value }}){% endset -%}
    case
        when {{ operator }} in ('prefix', 'suffix', 'contains', 'pattern', 'bits')
            then if(case {{ operator }}
                when 'prefix' then startswith({{ text }}, {{ operand }}.text)
                when 'suffix' then endswith({{ text }}, {{ operand }}.text)
                when 'contains' then contains({{ text }}, {{ operand }}.text)
                when 'pattern' then {{ value }} rlike {{ operand }}.text
                else try_cast({{ number }} as bigint) = {{ number }}
                    and try_cast({{ number }} as bigint) & bigint({{ operand }}.number) = bigint({{ operand }}.number)
            end, 0, null)
        when {{ operand }}.type = 'number' then if({{ number }} > {{ operand }}.number, 1, -int({{ number }} < {{ operand }}.number))
        when {{ operand }}.type = 'boolean' then int({{ as_operand_type('boolean', value) }}) - int({{ operand }}.boolean)
        {% if 'time' in comparable_types() -%}
        when {{ operand }}.type = 'time' then int(sign(cast({{ as_operand_type('time', value) }} as decimal(20, 0)) - {{ operand }}.us))
        {% endif -%}
        else if({{ text }} > {{ operand }}.text, 1, -int({{ text }} < {{ operand }}.text))
    end
{%- endmacro %}

{% macro as_operand_type(type, value) -%}
    {#- Converts a string to the type of a predicate's value: number, time, boolean or text. Null if it does not convert. -#}
    {%- if type == 'number' -%}
        {{- as_exact_decimal(value) -}}
    {%- elif type == 'time' -%}
        {{- 'unix_micros(' ~ as_utc_timestamp(value) ~ ')' -}}
    {%- elif type == 'boolean' -%}
        case lower({{ value }}) when 'true' then true when 'false' then false end
    {%- else -%}
        {{- value -}}
    {%- endif -%}
{%- endmacro %}

{% macro numeric_properties(properties, names) -%}
    {#-
        The named properties of a message (a map) as decimals, parsed once for all predicates that compare them. A value that is not a
        number is null.
    -#}
    map_from_arrays({{ names }}, transform({{ names }}, name -> {{ with_value(
        'value', properties ~ '[name]', as_operand_type('number', 'value')
    ) }}))
{%- endmacro %}

{% macro correlation_key(names, values_) -%}
    {#-
        The correlation key by which convoys and instances are found: the named values as JSON, sorted by name. The arguments are SQL for an
        array of names and for a map that has them all.
    -#}
    to_json(map_from_arrays(array_sort({{ names }}), transform(array_sort({{ names }}), name -> {{ values_ }}[name])))
{%- endmacro %}

{% macro lacks_correlation(correlate, promoted) -%}
    {#- SQL: whether a message lacks a value that a subscription correlates by. The subscription does not get such a message. -#}
    exists({{ correlate }}, name -> {{ promoted }}[name] is null)
{%- endmacro %}
