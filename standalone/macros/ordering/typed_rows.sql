{#- The steps from the input to `_valid_rows`. Each macro gives whole steps, and each step ends with a comma. -#}

{% macro input_rows(relation, rule, input_row=none) -%}
    _input_rows as (

        -- One row per input row, with the values of the arguments.
        select
            {{ resequencer.given_values(rule) }}
            {{ input_row or rule.input_row }} as input_row
        from {{ relation }}

    ),
{%- endmacro %}

{% macro given_values(rule, stops='') -%}
    {#- The start of a select list over the input. `stops` has branches of a `case` that raise an error. -#}
            {{ rule.sequence_key }} as sequence_key,
            {%- if stops | trim %}
            case
                {{ stops | trim }}
                else {{ resequencer.lacks_sequence(rule.sequence, rule.types) }}
            end as lacks_sequence,
            {%- else %}
            {{ resequencer.lacks_sequence(rule.sequence, rule.types) }} as lacks_sequence,
            {%- endif %}
            {{ rule.number }} as given_number,
            {%- for name, sql in {
                'given_time': rule.arrived_at, 'given_flag': rule.is_last, 'given_total': rule.total, 'given_end': rule.end,
                'given_clock': rule.clock.given, 'tiebreak': rule.tiebreak and resequencer._one_value(rule.tiebreak),
                'message_id': rule.message_id and resequencer.message_id_of(rule), 'content': rule.content,
            }.items() if sql %}
            {{ sql }} as {{ name }},
            {%- endfor %}
{%- endmacro %}

{% macro typed_rows(rule, rows='_input_rows', stored_us=none) -%}
    {#- `stored_us` is SQL for an arrival that an earlier run has stored. -#}
    {%- set types = rule.types -%}
    {%- set time = resequencer.microseconds_of_time('given_time', types.get(rule.arrived_at)) if rule.arrived_at else '0L' -%}
    _typed_rows as (

        -- An invalid value becomes null. `_us` is microseconds since 1970.
        select
            *,
            {{ resequencer.order_of(rule, 'given_number') | indent(4) }} as number,
            {%- if rule.mixes_keys %}
            {%- set first = resequencer.parts_of_key(rule, 'given_number')[0] %}
            {{ resequencer.is_time_key(first.sql, first.type) }} as is_time_key,
            {%- endif %}
            {%- if rule.is_last %}
            {{ resequencer.exact_boolean('given_flag', types.get(rule.is_last)) }} as is_last,
            {%- endif %}
            {%- if rule.total %}
            {{ resequencer.exact_bigint('given_total', types.get(rule.total)) | indent(4) }} as total,
            {%- endif %}
            {%- if stored_us %}
            coalesce({{ stored_us }},
                {{ time | indent(8) }}) as arrived_us
            {%- else %}
            {{ time | indent(4) }} as arrived_us
            {%- endif %}
        from {{ rows }}

    ),
{%- endmacro %}

{% macro valid_rows(rule, more=[], earliest_clock_us=none, join=none, arrivals='_typed_rows') -%}
    {#- `more` has further columns of `_typed_rows` to keep, and `join` the rest of the `from` clause. newest_clock takes `arrivals`. -#}
    {%- set kept = ['input_row', 'sequence_key', 'number', 'arrived_us'] + resequencer.optional_columns(rule) + more -%}
    {%- if rule.clock.follows_data -%}
    {{ resequencer.newest_clock(rule, earliest_clock_us, arrivals) }}

    {% endif -%}
    _valid_rows as (

        -- `fault` names a missing or invalid value. Sorting by a hash first is faster.
        select
            {{ kept | join(', ') }},
            {{ resequencer.sequence_hash(rule) }} as sequence_hash,
            {{ resequencer.clock_us(rule, earliest_clock_us) | indent(4) }} as clock_us,
            {{ resequencer.fault_of_row(rule) }} as fault
        from _typed_rows
        {%- if join %}
        {{ join }}
        {%- endif %}

    ),
{%- endmacro %}

{% macro optional_columns(rule) -%}
    {#- The columns of `_valid_rows` that only some calls have. -#}
    {%- set names = [] -%}
    {%- for name in ['tiebreak', 'message_id', 'content', 'is_last', 'total'] if rule[name] -%}{%- do names.append(name) -%}{%- endfor -%}
    {%- do return(names + (['is_time_key'] if rule.mixes_keys else [])) -%}
{%- endmacro %}

{% macro fault_of_row(rule) -%}
    {#- SQL over `_typed_rows`. -#}
    {%- set types, are_empty, are_invalid = rule.types, [], [] -%}
    {%- for part in resequencer.parts_of_key(rule, 'given_number') -%}
        {%- do are_empty.append(resequencer.is_empty(part.sql, part.type)) -%}
        {%- do are_invalid.append(('number.whole_' ~ loop.index if rule.is_wide else 'number') ~ ' is null') -%}
    {%- endfor -%}
            case
                {%- if rule.is_last and types.get(rule.is_last) != 'boolean' %}
                when given_flag is not null and is_last is null then 'undecodable'
                {%- endif %}
                {%- if rule.total and rule.start != 'lowest_number' %}
                when given_total is not null and coalesce(total, -1) < 0 then 'undecodable'
                {%- endif %}
                {%- if rule.arrived_at %}
                when arrived_us is null then 'no_arrival_time'
                {%- endif %}
                when lacks_sequence then 'missing_sequence_id'
                when {{ are_empty | join(' or ') }} then 'missing_key'
                {%- if rule.is_sorted or not resequencer.always_fits_bigint(types.get(rule.number)) %}
                when {{ are_invalid | join(' or ') }} then 'invalid_key'
                {%- endif %}
            end
{%- endmacro %}

{% macro message_id_of(rule) -%}
    {#- It is null if all of its columns are. -#}
    {%- set id = resequencer._one_value(rule.message_id) -%}
    {%- do return('if(isnull(' ~ rule.message_id | join(') and isnull(') ~ '), null, ' ~ id ~ ')' if id not in rule.message_id else id) -%}
{%- endmacro %}

{% macro sequence_key_of(sequence) -%}
    struct({{ sequence | join(', ') or 'true' }})
{%- endmacro %}

{% macro sequence_hash(rule) -%}
    {%- do return('xxhash64(sequence_key)' if rule.has_plain_key else resequencer.hash_of_key('sequence_key')) -%}
{%- endmacro %}

{% macro lacks_sequence(sequence, types={}) -%}
    {%- set conditions = [] -%}
    {%- for sql in sequence -%}{%- do conditions.append(resequencer.is_empty(sql, types.get(sql))) -%}{%- endfor -%}
    {%- do return(conditions | join(' or ') or 'false') -%}
{%- endmacro %}

{% macro _one_value(values) -%}
    {%- set is_name = values | length == 1 and resequencer.operand(values[0]) == values[0] -%}
    {%- do return(values[0] if is_name else 'struct(' ~ values | join(', ') ~ ')') -%}
{%- endmacro %}
