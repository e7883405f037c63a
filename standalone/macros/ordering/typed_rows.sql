{% macro typed_rows(relation, rule, input_row='struct(*)', more={}) -%}
    {#-
        Each input row as the struct input_row, with the values that order it. `fault` names a missing or invalid value.
        `more` has further columns as {name: SQL over the input}.
    -#}
    select
        input_row, sequence_key, number, arrived_us, is_last, nullif(written_total, 0) as total, clock_us, lacks_sequence,
        {%- for name in more %} {{ name }},{% endfor %}
        -- Sorting by a hash first is faster.
        {{ resequencer.hash_of_key('sequence_key') }} as sequence_hash,
        -- The order of arrival. The row's hash makes every run choose the same one of two tied copies.
        struct(arrived_us as us, tiebreak, number, xxhash64(string(input_row)) as row_hash) as arrival,
        case
            when is_last_text is not null and is_last is null then 'undecodable'
            when total_text is not null and coalesce(written_total, -1) < 0 then 'undecodable'
            when arrived_us is null then 'no_arrival_time'
            when lacks_sequence then 'missing_sequence_id'
            when coalesce(number_text, '') = '' then 'missing_key'
            when number is null then 'invalid_key'
        end as fault,
        -- What an invalid number looks like, for the advice in an error. Text may have a date, too.
        case
            when number_text rlike '^[0-9]{4}-[0-9]{2}-[0-9]{2}$' then 'date'
            when number_text rlike '^[0-9]{4}-[0-9]{2}-[0-9]{2}[T ]' then 'timestamp'
            when number_text rlike '^-?[0-9]*[.][0-9]+$' then 'number'
        end as number_type
    from (
        select
            *,
            {{ resequencer.exact_bigint('number_text') }} as number,
            {{ resequencer.exact_bigint('total_text') }} as written_total,
            try_cast(is_last_text as boolean) as is_last,
            {{ resequencer.microseconds_of_time('arrived_at') }} as arrived_us,
            coalesce({{ resequencer.microseconds_of_time('clock') }}, raise_error('The argument as_of is not a valid time.')) as clock_us
        from (
            select
                {{ input_row }} as input_row,
                {{ rule.sequence_key }} as sequence_key,
                {{ resequencer.lacks_sequence(rule.sequence) }} as lacks_sequence,
                string({{ rule.number }}) as number_text,
                string({{ rule.total }}) as total_text,
                string({{ rule.is_last }}) as is_last_text,
                {{ rule.arrived_at }} as arrived_at,
                struct({{ rule.tiebreak | join(', ') or 'true' }}) as tiebreak,
                {{ rule.clock }} as clock
                {%- for name, sql in more.items() %},
                {{ sql }} as {{ name }}
                {%- endfor %}
            from {{ relation }}
        )
    )
{%- endmacro %}

{% macro sequence_key_of(sequence) -%}
    struct({{ sequence | join(', ') or 'true' }})
{%- endmacro %}

{% macro lacks_sequence(sequence) -%}
    {% for column in sequence %}coalesce(string({{ column }}), '') = '' or {% endfor %}false
{%- endmacro %}
