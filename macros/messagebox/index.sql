{% macro index_keys(predicates) -%}
    {#-
        SQL for the index keys of a predicate group: a list of struct(operator, property, type, keys). These are all its equalities, or else
        its shortest list of values, or else the pieces that a numeric interval touches (_interval_index_keys). A group with none of these
        has an empty list, and is evaluated for every message.
    -#}
    {%- set keys -%} array_distinct(transform(p.operands, o -> {{ _lookup_text('o.type', 'o.value') }})) {%- endset -%}
    coalesce(
        nullif(array_sort(transform(
            filter({{ predicates }}, p -> p.operator = 'eq' and not p.ignore_case),
            p -> named_struct('operator', p.operator, 'property', p.property, 'type', p.operands[0].type, 'keys', {{ keys }})
        )), array()),
        nullif(transform(
            slice(array_sort(transform(
                filter({{ predicates }}, p -> p.operator = 'in' and not p.ignore_case),
                p -> named_struct('length', size(p.operands), 'operator', p.operator, 'property', p.property, 'type', p.operands[0].type,
                    'keys', {{ keys }})
            )), 1, 1), p -> struct(p.operator, p.property, p.type, p.keys)
        ), array()),
        {{ _interval_index_keys(predicates) }}
    )
{%- endmacro %}

{% macro _interval_index_keys(predicates) -%}
    {#-
        Like index_keys, for a group with two bounds on one numeric property; the first such property is used. The number line is cut into
        pieces whose length is a power of two and at least that of the interval. So the interval touches two pieces, or three through
        rounding. Intervals longer than 2^40 are not indexed.
    -#}
    {%- set low, high = as_operand_type('number', 'low.operands[0].value'), as_operand_type('number', 'high.operands[0].value') -%}
    transform(
        slice(filter(flatten(transform(
            filter({{ predicates }}, low -> low.operator in ('gt', 'ge') and low.operands[0].type = 'number'),
            low -> transform(
                filter({{ predicates }}, high -> high.property = low.property and high.operator in ('lt', 'le') and high.operands[0].type = 'number'),
                high -> {{ with_value('bounds', 'struct(cast(' ~ low ~ ' as double) as low, cast(' ~ high ~ ' as double) as high)',
                    'struct(low.property, bounds.low, bounds.high, cast(pow(2, greatest(ceil(log2(bounds.high - bounds.low)), 0)) as bigint) as length)') }}
            )
        )), one -> one.low <= one.high and one.length <= 1099511627776), 1, 1),
        one -> named_struct(
            'operator', 'within', 'property', one.property, 'type', concat('pieces of ', one.length),
            'keys', transform(sequence({{ _interval_piece('one.low', 'one.length') }}, {{ _interval_piece('one.high', 'one.length') }}),
                piece -> cast(piece as string))
        )
    )
{%- endmacro %}

{% macro index_signatures() -%}
    {#-
        The signatures in use, as [{text, parts: [{property, type}]}]. A signature is the properties in a group's equalities, by which
        messages look up their candidates. Only the 32 most frequent are indexed. A group with another signature is evaluated for every
        message.
    -#}
    {%- do return(cached('signatures', _query_signatures)) -%}
{%- endmacro %}

{% macro _query_signatures() -%}
    {#- Queries the subscription versions for index_signatures(). Those that the most subscriptions now use come first. -#}
    {%- if not execute or readable_relation('resequencer__subscription_versions') is none -%}{%- do return([]) -%}{%- endif -%}
    {%- set found = run_query(
        'select signature, count_if(is_newest), count(*) from (select is_newest, explode(from_json(definition, '
        ~ sql_text(row_type('box_definition')) ~ ').groups) as predicates from '
        ~ '(select definition, not is_removed and version = max(version) over (partition by subscription) as is_newest from '
        ~ readable_relation('resequencer__subscription_versions') ~ ')) lateral view explode(array(' ~ signature_of(index_keys('predicates'))
        ~ ")) as signature where signature <> '' group by signature order by 2 desc, 3 desc, 1 limit 32"
    ).columns[0].values() -%}
    {%- set signatures = [] -%}
    {%- for text in found -%}{%- do signatures.append({'text': text, 'parts': fromjson(text)}) -%}{%- endfor -%}
    {%- do return(signatures) -%}
{%- endmacro %}

{% macro signature_of(parts) -%}
    {#- A group's index keys (index_keys) without their values, as JSON. It is '' if the group is evaluated for every message. -#}
    coalesce(to_json(nullif(transform({{ parts }}, part -> struct(part.property, part.type)), array())), '')
{%- endmacro %}

{% macro _lookup_text(type, value) -%}
    {#- The lookup text of a value. Two values of a type are equal if their lookup texts are. `type` is SQL. -#}
    case {{ type }}
        {% for name in comparable_types() | reject('equalto', 'text') -%}
        when '{{ name }}' then {{ lookup_text_of(name, value) }}
        {% endfor -%}
        else {{ value }}
    end
{%- endmacro %}

{% macro lookup_text_of(type, value) -%}
    {#- Like _lookup_text, for a type that is known at compile time. For `pieces of <length>`, it is the piece that contains the number. -#}
    {%- if type.startswith('pieces of ') -%}
        {%- do return('cast(' ~ _interval_piece(as_operand_type('number', value), type.split(' ') | last) ~ ' as string)') -%}
    {%- endif -%}
    {%- do return(value if type == 'text' else 'cast(' ~ as_operand_type(type, value) ~ ' as string)') -%}
{%- endmacro %}

{% macro _interval_piece(number, length) -%}
    {#- SQL for the piece of the given length that contains a number. A greater number is never in a lower piece. -#}
    cast(floor(cast({{ number }} as double) / {{ length }}) as bigint)
{%- endmacro %}
