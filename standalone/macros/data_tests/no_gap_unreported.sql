{#-
    Tests a table of released messages. Every missing number between two received numbers of a sequence is in the table of missing
    ranges.

    missing_ranges    relation with range_start, range_end
    also_received     list of relations of messages that were received but not released
    sequence_columns  columns that name a sequence, in all relations
    number_column     number of a message
    step              distance between consecutive numbers (default 1)
-#}
{% test no_gap_unreported(model, missing_ranges, sequence_columns, number_column, also_received=[], step=1) %}

{%- set sequence = sequence_columns | join(', ') or 'true' %}

with received as (

    select
        {{ sequence }},
        {{ number_column }} as number_
    from {{ model }}
    where {{ number_column }} is not null
    {% for relation in also_received %}
    union
    select
        {{ sequence }},
        {{ number_column }}
    from {{ relation }}
    where {{ number_column }} is not null
    {% endfor %}

),

neighbours as (

    select
        *,
        lag(number_) over (partition by {{ sequence }} order by try_cast(string(number_) as bigint) asc, number_ asc) as previous_number
    from received

),

gaps as (

    select
        *,
        previous_number + {{ step }} as gap_start,
        number_ - {{ step }} as gap_end
    from neighbours
    where number_ - previous_number > {{ step }}

),

reported as (

    select
        {% for column in sequence_columns -%}
        gaps.{{ column }},
        {% endfor -%}
        gaps.gap_start,
        gaps.gap_end,
        sum(cast(least(missing.range_end, gaps.gap_end) as decimal(20, 0))
            - greatest(missing.range_start, gaps.gap_start) + {{ step }}) as reported
    from gaps
    left join {{ missing_ranges }} as missing
        on {% for column in sequence_columns -%}
        gaps.{{ column }} <=> missing.{{ column }}
        and {% endfor -%}
        gaps.gap_end >= missing.range_start and gaps.gap_start <= missing.range_end
    group by {% for column in sequence_columns %}gaps.{{ column }}, {% endfor %}gaps.gap_start, gaps.gap_end

),

validation_errors as (

    select *
    from reported
    where coalesce(reported, 0) <> cast(gap_end as decimal(20, 0)) - gap_start + {{ step }}

)

select * from validation_errors

{% endtest %}
