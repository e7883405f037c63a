{% macro resequence(
    relation, sequence=none, number=none, arrived_at=none, bake_time=none, start=1,
    is_last=none, total=none, tiebreak=none, as_of=none, prefix=''
) -%}
    {%- set rule = resequencer.ordering_rule(
        relation, sequence, number, arrived_at, bake_time, start, is_last, total, tiebreak, as_of, prefix
    ) -%}
    {%- do resequencer.check_sql_argument('arrived_at', arrived_at, is_optional=false) -%}
    {%- do resequencer.check_argument(start != 'auto' or bake_time is not none, 'bake_time', none, "given with start='auto'") -%}
    {%- set row_key = '_row_key' if execute and resequencer.configured_key() == ['_row_key'] else prefix ~ '_row_key' -%}
    {%- set rows = resequencer.rows_to_merge(relation, rule, prefix, row_key) if resequencer.is_incremental_model() else relation -%}
    {%- do resequencer.check_valid_rows(relation, rule) -%}

    select
        input_row.*,
        verdict as {{ prefix }}verdict,
        reason as {{ prefix }}reason,
        timestamp_micros(case verdict when 'released' then ready_us when 'pending' then null else arrived_us end) as {{ prefix }}settled_at,
        if(verdict = 'released', accepted_count, null) as {{ prefix }}release_position,
        if(is_first_copy, greatest(arrived_us - overtaken_us, 0) div 1000, null) as {{ prefix }}lateness_ms
        {%- if resequencer.is_incremental_model() or resequencer.is_incremental_run() %},
        -- A new copy may take the key of another. No key ever vanishes, so a merge needs no delete.
        -- With a collation, each spelling of a sequence counts its own copies.
        {{ resequencer.row_key_of('sequence_key', 'number', 'row_number() over (
            partition by sequence_hash, sequence_key, number,
                if(' ~ resequencer.is_collated('sequence_key') ~ ', to_json(sequence_key), null)
            order by arrival
        )') }} as {{ row_key }}
        {%- endif %}
    from ({{ resequencer.judged_rows(rows, rule) }})
{%- endmacro %}
