{% macro rows_with_gaps(verdicts) -%}
    {#-
        Adds the gaps between the first and the last number. A late number has arrived, so it is not missing.
        A row has the `gap_below` its number. The final row of a sequence also has the `gap_to_last`.
        `verdicts` is a query with the columns of verdicts_for_gaps.
    -#}
    {%- set in_order = 'partition by sequence_hash, sequence_key order by number, arrival' -%}
    with _ranged as (

        -- With start='auto', the first released number is the start. An announced last number comes before the expected one.
        select
            *,
            coalesce(start, min(if(verdict = 'released', number, null)) over whole) as first_number,
            coalesce(
                last_announced,
                max(if(lacks_sequence, null, given_end)) over whole,
                max(if(is_before_start, try_add(start, unannounced_total - 1), null)) over whole
            ) as last_number,
            max(if(verdict = 'released', number, null)) over whole as highest_released
        from ({{ verdicts }})
        window whole as ({{ in_order }} rows between unbounded preceding and unbounded following)

    ),

    _received as (

        -- A decimal can go one beyond the ends of 64 bits.
        select
            *,
            case
                when is_first_copy and number between first_number and coalesce(last_number, number)
                    then cast(reaches as decimal(20, 0))
            end as received_up_to
        from _ranged

    ),

    _expected as (

        select
            *,
            coalesce(max(received_up_to) over ({{ in_order }} rows between unbounded preceding and 1 preceding) + 1, first_number)
                as expected,
            lead(sequence_hash) over ({{ in_order }}) is null as is_final_row
        from _received

    )

    select
        *,
        case
            when received_up_to is not null and expected < number
                then struct(expected as range_start, cast(number as decimal(20, 0)) - 1 as range_end)
        end as gap_below,
        case
            when is_final_row and greatest(received_up_to + 1, expected) <= last_number
                then struct(greatest(received_up_to + 1, expected) as range_start, last_number as range_end)
        end as gap_to_last
    from _expected
{%- endmacro %}

{% macro verdicts_for_gaps(relation, rule, end) -%}
    {#-
        Some columns of judged_rows, and those below. With all of them, Spark would infer constraints for minutes.
        A model of final verdicts gives the same ones from its stored rows.
          start, given_end              the arguments start and end. `start` is null for 'auto' with a bake time
          unannounced_total             see that macro
          last_announced, announced_us  the last number that a row has announced, and when
          reaches                       the highest number that has arrived together with this one
    -#}
    {%- set total = rule.given.total -%}
    {%- set rule = resequencer.with_clock(rule, 'select ' ~ rule.arrived_at ~ ' as at from ' ~ relation) -%}
    {%- set typed = resequencer.typed_rows(relation, rule, more={
        'given_end': resequencer.expected_end(end),
        'given_total': 'nullif(' ~ resequencer.exact_bigint('string(' ~ (total or 'null') ~ ')') ~ ', 0)',
    }) -%}
    select
        sequence_hash, sequence_key, lacks_sequence, number, arrival, verdict, is_first_copy, ready_us, fault, number_type, given_end,
        {{ rule.start }} as start,
        {{ resequencer.unannounced_total(rule, 'given_total') }} as unannounced_total,
        ending.number as last_announced,
        ending.arrival.us as announced_us,
        if(verdict = 'released', accepted_count, null) as release_position,
        reason <=> 'before_start' as is_before_start,
        number as reaches
    from ({{ resequencer.judged_rows(typed, rule) }})
{%- endmacro %}

{% macro unannounced_total(rule, total) -%}
    {#-
        SQL over judged_rows: the total of a row that cannot announce a last number. With start='auto', it still counts the parts.
        A constant total also holds for a sequence whose rows all lie before the start.
    -#}
    {%- if rule.given.start == 'auto' -%}
        if(rejection is null, {{ total }}, null)
    {%- elif modules.re.fullmatch('[0-9]+', rule.given.total | string) -%}
        if(reason = 'before_start', {{ total }}, null)
    {%- else -%}
        bigint(null)
    {%- endif -%}
{%- endmacro %}

{% macro expected_end(end) -%}
    {#- SQL over an input row for the argument `end`. -#}
    {%- if end is none -%}{%- do return('bigint(null)') -%}{%- endif -%}
    {%- do resequencer.check_argument(
        (end is string and end | trim) or (end is integer and end is not boolean), 'end', end, 'a whole number, or SQL for one'
    ) -%}
    {%- do resequencer.check_argument(
        not modules.re.match('[0-9]{4}-[0-9]{2}-[0-9]{2}', end | string), 'end', end, "a whole number, such as unix_date(date '2026-01-31')"
    ) -%}
    coalesce(
        {{ resequencer.exact_bigint('string(' ~ end ~ ')') }},
        if(({{ end }}) is null, null, raise_error('The argument end must be a whole number, but it is ' || string({{ end }}) || '.'))
    )
{%- endmacro %}
