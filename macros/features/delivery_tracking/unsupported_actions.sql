{% macro unsupported_action_detail() -%}
    {#-
        The details of actions that an order group never supports, as branches of a `case` over order_group and report.what. This covers
        actions that end or restart a sequence (int_resequencer__close_and_reset_actions), give up missing numbers
        (int_resequencer__skip_actions), or drop messages (int_resequencer__drop_actions).
    -#}
    {%- set branches = [] -%}
    {%- for name, group in order_groups().items() -%}
        {%- if group.session_us is not none -%}
            {%- do branches.append(
                (
                    name,
                    ['terminate', 'close', 'reset', 'skip', 'gap_fill', 'drop', 'resume', 'resend'],
                    'with session_timeout there is no sequence to act on'
                )
            ) -%}
        {%- elif group.linked_by is not none -%}
            {%- do branches.append(
                (name, ['terminate', 'close', 'reset'], 'with ' ~ group.linked_by ~ ' an action cannot end or start a sequence')
            ) -%}
            {%- do branches.append(
                (name, ['skip', 'gap_fill'], 'with ' ~ group.linked_by ~ ' an action cannot skip missing numbers')
            ) -%}
        {%- elif group.wrap_at is not none and not group.follows -%}
            {%- set field = 'duplicates: replace' if group.replaces else 'partial_after' if group.partial_us is not none
                else 'start_after' -%}
            {%- do branches.append((name, ['reset'], 'with wrap_at and ' ~ field ~ ' an action cannot start a sequence')) -%}
        {%- endif -%}
        {%- set compared_by = group.linked_by or (
            'max_gap and on_gap: stand_in' if group.max_gap is not none and group.max_stand_ins is not none
        ) -%}
        {%- if compared_by and group.session_us is none -%}
            {%- do branches.append((name, ['drop'], 'with ' ~ compared_by ~ ' an action cannot drop held messages')) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- for name, actions, why in branches -%}
        when order_group = {{ sql_text(name) }} and report.what in {{ sql_texts(actions) }} then {{ sql_text(why) }}
        {{- ' ' -}}
    {%- endfor -%}
{%- endmacro %}
