{% macro missing_numbers(
    relation, sequence=none, number=none, arrived_at=none, bake_time=none, start=1,
    is_last=none, total=none, tiebreak=none, as_of=none, prefix=''
) -%}
    {%- set rule = resequencer.ordering_rule(
        relation, sequence, number, arrived_at, bake_time, start, is_last, total, tiebreak, as_of, prefix
    ) -%}
    {%- do resequencer.refuse_incremental_model('missing_numbers') -%}
    {%- set is_checked = resequencer.check_valid_rows(relation, rule, stops=true) and config.get('materialized') == 'table' -%}

    select
        {{ 'sequence_key.*,' if rule.sequence }}
        bigint(gap.range_start) as {{ prefix }}range_start,
        bigint(gap.range_end) as {{ prefix }}range_end,
        if(gap.range_end < highest_released, 'skipped', 'open') as {{ prefix }}status
    from ({{ resequencer.rows_with_gaps(relation, rule) }})
    lateral view explode(array(gap_below, gap_to_last)) gaps as gap
    where gap is not null {{ 'or ' ~ resequencer.error_without_valid_rows(relation, rule) if not is_checked }}
{%- endmacro %}
