{% macro event(
    came_at, action, position, bakes_us='null', is_last='null', total='null', body_hash='null', to_position='null', width='0', previous='null', of_message='null',
    judged_as='null'
) -%}
    {#- What the fold in int_resequencer__restarts reads (row event). What it finds out about it is null at first. -#}
    cast(named_struct(
        'came_at', {{ came_at }}, 'action', {{ action }}, 'position', {{ position }}, 'bakes_us', {{ bakes_us }}, 'is_last', {{ is_last }},
        'total', {{ total }}, 'body_hash', {{ body_hash }}, 'to_position', {{ to_position }}, 'width', {{ width }}, 'previous', {{ previous }}, 'of_message', {{ of_message }},
        'stands_at', {{ came_at }}, 'judged_as', {{ judged_as }}, 'number', null, 'announced', null, 'is_refused', null, 'is_too_far', null, 'opens', null
    ) as {{ row_type('event') }})
{%- endmacro %}
