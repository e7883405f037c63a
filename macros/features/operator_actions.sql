{% macro drops_in_ledger(step) -%}
    {#- A dropped message fails when it is dropped, and its number no longer counts as received. -#}
    {%- if step == 'aggregates' %}
        max(case when reason = 'dropped' then position end) as highest_dropped
    {%- elif step == 'state' %}
        case
            when {{ number_at('highest_dropped') }} >= before.highest_received then greatest(
                case when threshold_before is not null then least(before.highest_received, {{ number_at('threshold_before') }}) end,
                {{ number_at('highest_received') }}
            )
            else so_far
        end as highest_received
    {%- elif step == 'details' %}
        if(is_orderable and verdict = 'failure' and reason = 'dropped', 'an operator has dropped it', so_far) as detail
    {%- elif step == 'rows' %}
        if(reason = 'dropped' and rejection_outlet is null, null, so_far) as raw_record,
        if(is_message and reason = 'dropped', timestamp_micros(extras.removed_at.us), so_far) as settled_at
    {%- endif %}
{%- endmacro %}

{% macro filled_numbers_in_ledger(step) -%}
    {#-
        A number that an operator has given up is an entry of the kind `fill`. It is stored until its sequence has passed it, and is then
        a skipped range. So are the missing numbers at the end of a sequence that ends early (`tail`).
    -#}
    {%- if step == 'gaps' %}
        kind = 'fill' and is_queued and not is_released as is_unpassed_fill,
        if(kind = 'message' and was_gap_filled, 1, so_far) as settles,
        if(was_gap_filled, position, so_far) as came_after_all,
        case
            when tail is not null then tail
            when kind = 'fill' and is_accepted and is_eligible and not extras.was_met then named_struct(
                'range_start', position, 'range_end', position,
                'state', case extras.filled_by when 'skip' then 'skipped' else 'filled' end,
                'detected_us', arrival_moment.us,
                'blocking_us', greatest(arrival_moment.us, case when not holds_whole then previous_ready_moment.us end)
            )
        end as filled_range
    {%- elif step == 'entries' %}
        greatest(so_far, left_up_to) as passed_position,
        greatest(so_far, left_up_to) as released_position
    {%- elif step == 'aggregates' %}
        collect_list(filled_range) as filled
    {%- elif step == 'ranges' %}
        -- Merges neighbouring filled ranges that have the same state.
        concat(so_far, aggregate(
            array_sort(filter(filled, one -> one.range_end <= threshold)),
            cast(array() as array<{{ row_type('skipped_range') }}>),
            (joined, one) -> case
                when try_element_at(joined, -1).range_end + 1 = one.range_start and try_element_at(joined, -1).state = one.state
                    then array_append(
                        slice(joined, 1, size(joined) - 1),
                        {{ row_with('try_element_at(joined, -1)', 'skipped_range', range_end='one.range_end') }}
                    )
                else array_append(joined, one)
            end
        )) as known_ranges
    {%- elif step == 'verdicts with state' %}
        sequences.came_after_all as came_now
    {%- elif step == 'releases' %}
        so_far and not was_gap_filled as is_late
    {%- elif step == 'waits' %}
        if(standing.was_gap_filled, null, so_far) as late_by_ms
    {%- elif step == 'row kinds' %}
        concat(so_far, if(is_unpassed_fill and state.closed_us is null, array('fill'), array())) as further_rows
    {%- elif step == 'row flags' %}
        so_far or row_kind = 'fill' as has_arrival
    {%- elif step == 'rows' %}
        if(row_kind = 'fill' and (extras.was_met or array_contains(came_now, position)), 'met', so_far) as reason,
        if(row_kind = 'fill', extras.filled_by, so_far) as detail,
        if(row_kind = 'fill' and is_ready, release_position, so_far) as release_position,
        if(row_kind = 'fill', timestamp_micros(ready_moment.us), so_far) as waits_until,
        if(row_kind = 'fill', is_ready, so_far) as is_ready,
        if(row_kind = 'fill' and is_ready, ready_moment, so_far) as ready_at
    {%- endif %}
{%- endmacro %}
