{% macro candidate_as_subject(event_fields) -%}
    {#-
        In the fold of int_resequencer__restarts_folded, the candidate as it waits no longer (row event): stopped by a timer it stands just before
        that, else just before the event, which may confirm it. Nulls come first in the order of moments.
    -#}
    {{- row_with('state.candidate', event_fields,
        stands_at="case
            when state.stops_us <= event.arrival_moment.us then named_struct(
                'us', state.stops_us, 'ingest', -9223372036854775808, 'arrived_us', -9223372036854775808, 'intake', -9223372036854775808,
                'place', cast(null as bigint)
            )
            else " ~ row_with('event.arrival_moment', row_fields().moment, place='event.arrival_moment.place - 1') ~ "
        end",
        judged_as="case
            when coalesce(state.stops_us <= event.arrival_moment.us, false) or event.action <> 'message' then 'refuted'
            when rules.linked_by = 'previous' then if(event.previous = state.candidate.position, 'opens', 'refuted')
            when event.position = coalesce(
                rules.wrap_to + pmod(state.candidate.position + state.candidate.width + 1 - rules.wrap_to, rules.wrap_at - rules.wrap_to),
                try_add(state.candidate.position + state.candidate.width, 1)
            ) then 'opens'
            else 'refuted'
        end",
        deadline_us='state.candidate.deadline_us + least(state.stops_us, event.arrival_moment.us) - state.candidate.arrival_moment.us'
    ) -}}
{%- endmacro %}
