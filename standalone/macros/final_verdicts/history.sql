{% macro history_of_open_sequences(rule, previous_run) -%}
    {#- This is the only step that reads the whole model. It reads a few narrow columns once, and shuffles only their summary. -#}
    {%- set names = previous_run.names -%}
    with _open_numbers as (

        -- A number is open if it has a pending row, or if one of its loads has more rows than the model has stored of that load.
        select
            sequence_key,
            min(if(fault is null and number >= coalesce({{ rule.start }}, number), number, null)) as valid_number
        from (select * from _read_rows distribute by sequence_key)
        group by sequence_key, number, load
        having count(row_key) > 0 or sum(if(is_stored, -1, 1)) > 0

    ),

    _open_sequences as (

        select sequence_key as open_key, min(valid_number) as lowest_open_number from _open_numbers group by sequence_key

    ),

    _stored_verdicts as (

        select
            {{ rule.sequence_key }} as sequence_key,
            {{ names.number }} as number,
            {{ names.arrived_us }} as arrived_us,
            {{ names.release_position }} as release_position,
            {{ names.verdict }} = 'released' or {{ names.reason }} = 'late' as is_first_copy,
            {% if rule.has_last %}{{ names.last_number }}{% else %}bigint(null){% endif %} as last_number
        from {{ this }}
        -- The clock and the cursor were read before this query. If they are outdated, the merge must not commit.
        where if({{ names.run }} > {{ previous_run.run }}, raise_error({{ resequencer.sql_text(
            'Another run has written ' ~ model.name ~ ' since this one began, so this one has changed nothing. Fix: run it again.'
        ) }}), true)

    )

    -- One row per settled number from the lowest open one on. All other rows of a sequence form one row without a number.
    select /*+ broadcast(_open_sequences) */
        open_key as sequence_key,
        if(is_first_copy and number >= lowest_open_number, number, null) as number,
        min(arrived_us) as arrived_us,
        max(if(release_position is null, null, number)) as highest_released,
        max(release_position) as released_count,
        max(last_number) as last_number,
        max(if(last_number is null, null, arrived_us)) as announced_us
    from _stored_verdicts
    inner join _open_sequences on sequence_key = open_key
    group by 1, 2
{%- endmacro %}
