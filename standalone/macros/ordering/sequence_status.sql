{% macro sequence_status(
    relation, sequence=none, number=none, arrived_at=none, bake_time=none, start=1,
    is_last=none, total=none, tiebreak=none, as_of=none, prefix='', end=none, max_lag=none
) -%}
    {%- set rule = resequencer.ordering_rule(
        relation, sequence, number, arrived_at, bake_time, start, is_last, total, tiebreak, as_of, prefix, max_lag, end=end
    ) -%}
    {%- do resequencer.refuse_incremental_model('sequence_status') -%}
    {%- set rule = resequencer.with_input_types(rule, relation, resequencer.known_columns(relation)) -%}
    {%- do resequencer.check_valid_rows(relation, rule) -%}
    {{ resequencer.status_per_sequence(resequencer.verdicts_for_gaps(relation, rule), rule.sequence, prefix, arrived_at is not none) }}
{%- endmacro %}

{% macro status_per_sequence(verdicts, sequence, prefix, has_times=true) -%}
    {%- set known, has_last = verdicts.known, resequencer.knows_last_number(verdicts.known) -%}
    select * from (
    with {{ verdicts.steps }}

    {{ resequencer.rows_with_gaps(known) }}

    _sequences as (

        -- One row per sequence.
        select
            sequence_key,
            max(first_number) as first_number,
            max(highest_released) as highest_released,
            coalesce(max(release_position), 0) as released_count,
            count_if(verdict = 'pending') as pending_count,
            count_if(verdict = 'bypass') as bypass_count,
            count_if(verdict = 'failure') as failure_count,
            {%- if has_last and known.total %}
            max(if(number <= last_number and not is_before_start, unannounced_total, null)) as expected_parts,
            -- A model of final verdicts may have deleted released rows.
            count_if(is_first_copy and number <= last_number) + coalesce(max(release_position), 0) - count(release_position)
                as received_count,
            {%- endif %}
            {%- if known.announced %}
            max(announced_us) as announced_us,
            {%- endif %}
            {%- if has_last %}
            max(last_number) as last_number,
            min(if(verdict = 'released' and number >= last_number, ready_us, null)) as reached_us,
            coalesce(sum(gap_to_last.range_end - gap_to_last.range_start + 1), 0)
            + coalesce(sum(gap_below.range_end - gap_below.range_start + 1), 0) as missing_count
            {%- else %}
            coalesce(sum(gap_below.range_end - gap_below.range_start + 1), 0) as missing_count
            {%- endif %}
        from _rows_with_gaps
        group by sequence_hash, sequence_key

    ),

    _status as (

        select
            {%- if sequence %}
            sequence_key.*,
            {%- endif %}
            if(highest_released is null, first_number, try_add(highest_released, 1)) as {{ prefix }}next_expected,
            released_count as {{ prefix }}released_count,
            pending_count as {{ prefix }}pending_count,
            bypass_count as {{ prefix }}bypass_count,
            failure_count as {{ prefix }}failure_count,
            cast(missing_count as decimal(20, 0)) as {{ prefix }}missing_count,
            {%- if has_last %}
            last_number as {{ prefix }}last_number,
            first_number is not null and last_number is not null and missing_count = 0
                {%- if known.total %}
                -- With start='auto', only a total can show that the first numbers are missing.
                and (expected_parts is null or received_count >= expected_parts)
                {%- endif %} as {{ prefix }}is_complete,
            {%- else %}
            bigint(null) as {{ prefix }}last_number,
            false as {{ prefix }}is_complete,
            {%- endif %}
            {%- if not (has_last and has_times) %}
            timestamp(null) as {{ prefix }}closed_at
            {%- elif known.announced %}
            -- A sequence closes when its last number is both known and reached.
            timestamp_micros(if(reached_us is null, null, greatest(reached_us, announced_us))) as {{ prefix }}closed_at
            {%- else %}
            timestamp_micros(reached_us) as {{ prefix }}closed_at
            {%- endif %}
        from _sequences

    )

    select * from _status
    )
{%- endmacro %}
