{% macro failed_value(rule, reason) -%}
    {#- SQL over a stored row: the text of the value that made it fail, or null if a value is missing. See stored_arrival. -#}
    left(case {{ reason }}
        when 'invalid_key' then string({{ rule.number }})
        when 'no_arrival_time' then string({{ rule.arrived_at }})
        {%- if rule.is_last or rule.total %}
        when 'undecodable' then concat_ws(', ', string({{ [rule.is_last, rule.total] | select | join('), string(') }}))
        {%- endif %}
    end, 100)
{%- endmacro %}

{% macro cause_of_failure(reason, value, rule) -%}
    {#- A sentence on a reason and its failed_value. -#}
    {%- set shown = 'is missing' if value is none else 'is "' ~ value ~ '"' -%}
    {%- set key = 'sort key' if rule.is_sorted else 'number' -%}
    {%- do return({
        'invalid_key': 'Its ' ~ key ~ ' ' ~ shown ~ ', but it must be ' ~ (
            'a time or a number, like the other keys of its sequence.' if rule.is_sorted
            else 'a whole number without formatting, such as 1200.'
        ),
        'no_arrival_time': 'Its arrival time ' ~ shown ~ ', but it must be a time such as 2026-01-31T12:00:00Z.'
            ~ ' Convert another form in arrived_at, as with to_timestamp or timestamp_millis.',
        'undecodable': 'Its last flag or total ' ~ shown ~ ', but a flag must be a boolean, and a total a whole number from 0 on.',
        'repeated_id': 'An earlier row has its message_id, but another sort key. To allow that, ' ~ resequencer.way_to_allow_ids(),
        'before_start': 'Its number ' ~ shown ~ ', but the call has no start. Give start=1 if that is right.'
            ~ ' Another start needs a full refresh.',
        'edited': 'The input has given a stored row another sequence, ' ~ key ~ ' or id. It is not released a second time.',
        'awaiting_confirmation': 'Its number is more than {:,} above the others, so it waits until a row just above it arrives.'.format(
            resequencer.longest_step()
        ),
        'rejected': 'The operation judge_again has rejected it.',
        'missing_key': 'Its ' ~ key ~ ' is null or empty.',
        'missing_sequence_id': 'A column of its sequence is null or empty.',
        'last_conflict': 'It announces a last number that contradicts an earlier announcement, or its own total.',
    }[reason]) -%}
{%- endmacro %}
