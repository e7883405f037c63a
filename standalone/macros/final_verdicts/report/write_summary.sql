{% macro write_summary(rule, names, types, newest, mark, summary) -%}
    {#-
        Replaces the model's summary by one that ends at the `newest` run. It continues the valid `summary`, if there is one.
        The rule must have the model's types.
    -#}
    {%- set stored = dict(
        rule, names=names, columns=types, arguments={}, parts=[], sort_key=names.get('sort_key'), number=names.number,
        order=resequencer.stored_order(rule, names), sequence_key=resequencer.numbered_struct(rule.sequence or ['true'])
    ) -%}
    {%- set steps = resequencer._segments_to_store(stored, newest.run, summary) -%}
    {%- set query = resequencer._query_of_summary(steps, stored, resequencer._end_of_old_rows(steps)) -%}
    {%- do resequencer.replace_summary(query, resequencer.format_of_summary(rule, names, types), newest, mark) -%}
{%- endmacro %}

{% macro _segments_to_store(stored, run, summary) -%}
    {#- The steps up to `_all_segments`. -#}
    {%- set names, one_row = stored.names, {'row_key': resequencer.text_with_content(stored.names)} -%}
    {%- if stored.message_id -%}
        {%- set id = resequencer.message_id_of(stored) -%}
        {%- set parts = 'if(isnull(' ~ id ~ '), null, ' ~ resequencer.numbered_struct(stored.message_id) ~ ')' -%}
        {%- do one_row.update({'message_id': id if id in stored.message_id else parts}) -%}
    {%- elif stored.content_id -%}
        {%- do one_row.update({'content': resequencer.with_content(stored, {}).content}) -%}
    {%- endif -%}
    {%- set columns = (['sequence_key', 'one_row'] + resequencer.aggregates_of_segments(stored) | list) | join(', ') -%}
    {{ resequencer.segments_of_stored_rows(
        this, stored, names.settled_run ~ ' between ' ~ (summary.run + 1 if summary else 0) ~ ' and ' ~ run,
        {'one_row': 'if(' ~ resequencer.is_first_stored_copy(names) ~ ', ' ~ resequencer.struct_of(one_row) ~ ', null)'}
    ) }}

    _all_segments as (

        select {{ columns }} from _row_segments
        {%- if summary %}
        union all
        select {{ columns }} from {{ summary.rows }}
        {%- endif %}

    ),
{%- endmacro %}

{% macro _end_of_old_rows(steps) -%}
    {#- The arrival after which a row is recent, or none if all are. A sample is exact enough. -#}
    {%- set count = resequencer.upkeep_limits().recent_rows -%}
    {%- set sampled = [count, 1000] | min -%}
    {%- set query -%}
        with {{ steps }}
        _sample as (select arrived_us from _all_segments where one_row is not null and rand() < {{ sampled / count }})
        select string(arrived_us) from (select * from _sample order by arrived_us desc limit 1 offset {{ sampled }})
    {%- endset -%}
    {%- do return((run_query(query).rows | map(attribute=0) | list or [none])[0]) -%}
{%- endmacro %}

{% macro _query_of_summary(steps, stored, old_until_us) -%}
    {%- set in_sequence, has_numbers = 'partition by sequence_hash, sequence_key', not stored.sort_key -%}
    {%- set kept_apart = 'one_row' if old_until_us is none else 'if(arrived_us > ' ~ old_until_us | int ~ ', one_row, null)' -%}
    with {{ steps }}

    {{ resequencer.joined_segments('_all_segments', stored, kept_apart) }}

    {{ resequencer.bridged_segments('_segments', '_joined_segments', stored, ['one_row']) }}

    _compared as (

        -- The status counts the bypassed rows after a sequence's newest released one by their arrival, so those stay apart.
        select
            *,
            {%- if has_numbers %}
            one_row is null and (number - 1BD <= max(if(one_row is null, reaches, null)) over lower) is not true as begins_range,
            {%- endif %}
            if(bypassed_us <= max(accepted_us) over ({{ in_sequence }}), null, bypassed_us) as streak_us
        from _segments
        {%- if has_numbers %}
        window lower as ({{ in_sequence }} order by number rows between unbounded preceding and 1 preceding)
        {%- endif %}

    ){{ ',' if has_numbers }}
    {%- if has_numbers %}

    _ranges as (

        -- Old segments form one range while no number is missing between them.
        select *, if(reaches is null, null, max(if(begins_range, number, null)) over ({{ in_sequence }} order by number)) as range_start
        from _compared

    )
    {%- endif %}

    select
        sequence_key,
        one_row,
        {{ resequencer.select_list(resequencer.aggregates_of_segments(stored)) }}
    from {{ '_ranges' if has_numbers else '_compared' }}
    group by sequence_hash, sequence_key, one_row, streak_us{{ ', total, range_start' if has_numbers }}
{%- endmacro %}
