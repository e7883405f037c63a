{#-
    A `segment` stands for one or more rows of a sequence. The status and the gaps are computed from segments.
      number, reaches           the lowest and the highest of its first copies. All numbers in between have arrived.
                                `reaches` is null if it has no first copy
      lowest_released, highest_released, release_position, ready_us   the bounds of its released rows
      accepted_us, bypassed_us  the newest arrival of its released and held rows, and of its bypassed ones
      held_since_us, held_until_us, due_us   the oldest arrival of its held rows, their clock, and the end of their first timer
      pending_count, bypass_count, late_count, failure_count
-#}

{% macro segment_of_row(row) -%}
    {#- A select list for the segment of one row. `row` has SQL for the row's values. -#}
    {%- set is_released, is_held = row.verdict ~ " = 'released'", resequencer.is_held(row.reason) -%}
            if({{ row.is_first_copy }}, {{ row.number }}, null) as reaches,
            if({{ is_released }}, {{ row.number }}, null) as lowest_released,
            if({{ is_released }}, {{ row.number }}, null) as highest_released,
            if({{ is_released }}, {{ row.position }}, null) as release_position,
            if({{ is_released }}, {{ row.ready_us }}, null) as ready_us,
            if({{ is_released }} or {{ is_held }}, {{ row.arrived_us }}, null) as accepted_us,
            if({{ row.verdict }} = 'bypass', {{ row.arrived_us }}, null) as bypassed_us,
            if({{ is_held }}, {{ row.arrived_us }}, null) as held_since_us,
            if({{ is_held }}, greatest({{ row.clock_us }}, {{ row.arrived_us }}), null) as held_until_us,
            if({{ is_held }}, {{ row.due_us }}, null) as due_us,
            bigint({{ row.verdict }} = 'pending') as pending_count,
            bigint({{ row.verdict }} = 'bypass') as bypass_count,
            bigint({{ row.reason }} <=> 'late') as late_count,
            bigint({{ row.verdict }} = 'failure') as failure_count,
{%- endmacro %}

{% macro totals_of_row(total, reason, number, start) -%}
    {#-
        Further columns of that segment, from the row's unannounced_total.
          total, total_from  the number of the sequence's parts, and the lowest number that has said so
          last_by_total      the last number by a row that lies before the start
    -#}
            if({{ reason }} = 'before_start', null, {{ total }}) as total,
            if({{ total }} is null, null, {{ number }}) as total_from,
            if({{ reason }} = 'before_start', try_add({{ start }}, {{ total }} - 1), null) as last_by_total,
{%- endmacro %}

{% macro is_other_version(reason, rule={}) -%}
    {#-
        SQL for whether another stored row stands for the same message, because the input was edited. Such a row is never judged again.
        With a sort key, only an edit makes a duplicate of a row without an id.
    -#}
    {%- set lacks_id = 'isnull(' ~ resequencer.message_id_of(rule) ~ ')' if rule.message_id else 'true' -%}
    ({{ reason }} in ('replaced', 'edited'){{ ' or ' ~ reason ~ " = 'duplicate' and " ~ lacks_id if rule.is_sorted }}) is true
{%- endmacro %}

{% macro is_held(reason) -%}
    {{ reason }} in ('waiting_for_predecessor', 'baking')
{%- endmacro %}
