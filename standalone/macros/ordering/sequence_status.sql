{% macro sequence_status(
    relation, sequence=none, number=none, arrived_at=none, bake_time=none, start=1,
    is_last=none, total=none, tiebreak=none, as_of=none, prefix='', end=none, max_lag=none
) -%}
    {%- set rule = resequencer.ordering_rule(
        relation, sequence, number, arrived_at, bake_time, start, is_last, total, tiebreak, as_of, prefix, max_lag
    ) -%}
    {%- do resequencer.refuse_incremental_model('sequence_status') -%}
    {%- do resequencer.check_valid_rows(relation, rule) -%}
    {{ resequencer.status_per_sequence(resequencer.verdicts_for_gaps(relation, rule, end), rule.sequence, prefix, arrived_at is not none) }}
{%- endmacro %}

{% macro status_per_sequence(verdicts, sequence, prefix, has_times=true) -%}
    select
        {% if sequence %}sequence_key.*,{% endif %}
        if(highest_released is null, first_number, try_add(highest_released, 1)) as {{ prefix }}next_expected,
        released_count as {{ prefix }}released_count,
        pending_count as {{ prefix }}pending_count,
        bypass_count as {{ prefix }}bypass_count,
        failure_count as {{ prefix }}failure_count,
        cast(missing_count as decimal(20, 0)) as {{ prefix }}missing_count,
        last_number as {{ prefix }}last_number,
        -- With start='auto', only a total can show that the first numbers are missing.
        first_number is not null and last_number is not null and missing_count = 0
        and (expected_parts is null or received_count >= expected_parts) as {{ prefix }}is_complete,
        -- A sequence closes when its last number is both known and reached.
        timestamp_micros(if({{ has_times | lower }} and reached_us is not null, greatest(reached_us, announced_us), null))
            as {{ prefix }}closed_at
    from (
        select
            sequence_key,
            max(first_number) as first_number,
            max(highest_released) as highest_released,
            coalesce(max(release_position), 0) as released_count,
            count_if(verdict = 'pending') as pending_count,
            count_if(verdict = 'bypass') as bypass_count,
            count_if(verdict = 'failure') as failure_count,
            coalesce(sum(gap_below.range_end - gap_below.range_start + 1), 0)
            + coalesce(sum(gap_to_last.range_end - gap_to_last.range_start + 1), 0) as missing_count,
            max(last_number) as last_number,
            max(if(number <= last_number and not is_before_start, unannounced_total, null)) as expected_parts,
            -- A model of final verdicts may have deleted released rows.
            count_if(is_first_copy and number <= last_number) + coalesce(max(release_position), 0) - count(release_position)
                as received_count,
            max(announced_us) as announced_us,
            min(if(verdict = 'released' and number >= last_number, ready_us, null)) as reached_us
        from ({{ resequencer.rows_with_gaps(verdicts) }})
        group by sequence_hash, sequence_key
    )
{%- endmacro %}
