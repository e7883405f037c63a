{% macro _state_from_format_1(ingest_of) -%}
    {#-
        The state of a sequence (row sequence_state) as SQL over a row of _ledger_from_format_1. Fields of modes that format 1 lacked are
        null.
    -#}
    {%- set gate = row_of('delivery_state',
        waiting='head.gate.waiting', awaited='head.gate.awaited', is_awaiting='head.gate.is_awaiting',
        stops='coalesce(stops, transform(head.gate.stops, one -> struct(cast(null as bigint) as release_position, one.number,'
        ' one.reason)))',
        ended='if(ended is null, null, struct(' ~ _action_moment('ended.us', 'ended.intake', 'ended.place') ~ ', null, ended.ended_by))',
        passed='if(ended is null or has_time_keys, null, ' ~ position_of('head.left_threshold') ~ ')',
        completed_at=moment_of_timer('if(ended is null, head.closed_us, null)'),
        last_activity_us='if(expires, head.gate.last_arrival_us, null)', expires_us='head.gate.expires_us'
    ) -%}
    {%- set fields = {
        'gate': 'case when head.gate is not null then ' ~ gate ~ ' end',
        'last_ingest': ingest_of.format('head.last_intake'),
        'last_arrived_us': 'head.last_us',
        'suspended_by': 'coalesce(suspended_by, head.suspended_at + step)',
        'bypassed_in_a_row': '0',
    } -%}
    {#- Time keys are ranked now, and a rank means nothing in the next run. -#}
    {%- for name in ['threshold', 'left_threshold', 'first_number', 'lowest_held', 'highest_received', 'last_number'] -%}
        {%- do fields.update({name: 'if(has_time_keys, null, head.' ~ name ~ ')'}) -%}
    {%- endfor -%}
    {%- for name in [
        'given_up_places', 'first_us', 'reference', 'arrived_us', 'restarted_us', 'given_up_to', 'pending_numbers', 'skipped_count'
    ] -%}
        {%- do fields.update({name: 'null'}) -%}
    {%- endfor -%}
    {%- do return(_row_like('sequence_state', 'head', **fields)) -%}
{%- endmacro %}
