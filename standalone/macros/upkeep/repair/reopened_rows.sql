{% macro reopened_rows(table, rule, names, given) -%}
    {#-
        The steps up to `_reopened`, which has all rows of the sequences that judge_again may change. `given` has:
          chosen, reject  SQL for the rows of the chosen sequences, and for the wrong rows or none
          may_take_all    whether a sequence without a late row is judged again as a whole
          takes_all       whether each sequence is
    -#}
    with _chosen as (

        select
            {{ resequencer.numbered_struct(rule.sequence or ['true']) }} as sequence_key,
            {{ resequencer.stored_row_key(table, names) }} as row_key,
            {{ resequencer.stored_order(rule, names) }} as number,
            {{ names.verdict }} as verdict,
            nvl({{ names.reason }}, '') as reason,
            {{ names.release_position }} as position,
            {{ names.settled_run }} as settled_run,
            ({{ given.reject or 'false' }}
            ) is true as is_rejected
        from {{ table }}
        where {{ given.chosen }} and not {{ resequencer.is_other_version(names.reason, rule) }}

    ),

    _suspected as (

        select
            *,
            position > nvl(lag(position) over (partition by sequence_key order by position), 0) + 1 as follows_deleted_row,
            max(is_rejected and reason <> 'rejected') over (partition by sequence_key) as has_rejection
        from _chosen
        {%- if not given.may_take_all %}
        left semi join (select sequence_key as suspect from _chosen where reason = 'late' or is_rejected) on sequence_key = suspect
        {%- endif %}

    ),

    _caused as (

        -- A rejected row may have announced the last number. The rows that have contradicted it are then causes, too.
        -- The next run continues from the position before the first reopened row. So all rows up to `kept_number` must stay.
        select
            *,
            reason in ('late', 'reopened')
                or has_rejection and (reason in ('after_last', 'last_conflict') or is_rejected and verdict <> 'failure') as is_cause,
            max(if(follows_deleted_row, number, null)) over (partition by sequence_key) as kept_number
        from _suspected

    ),

    _started as (

        {%- set lowest = 'min(if(kept_number is null, number, null)) over whole' %}
        {%- set of_cause = 'min(if(is_cause and (number <= kept_number) is not true, number, null)) over whole' %}
        {%- set first = [lowest] if given.takes_all else [of_cause, given.may_take_all and lowest] %}

        select *, {{ resequencer.first_not_null(first) }} as first_number
        from _caused
        window whole as (partition by sequence_key)

    ),

    _reopened as (

        select *, reason <> 'rejected' and (is_reopened or is_rejected) as is_changed
        from (
            select *, first_number is not null and (verdict in ('pending', 'failure') or number >= first_number) as is_reopened
            from _started
        )

    )
{%- endmacro %}
