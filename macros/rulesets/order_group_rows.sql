{% macro order_group_rows(rulesets=none) -%}
    {#-
        The order groups as a list of {field: value}. Numbers of a group that counts down are mirrored (`mirrored`): it is ordered
        as one that counts up.
          is_sequence     its numbers have no gaps
          is_unique       a number is one message's
          releases_repeats  a message that comes again is another one
          replaces          while its number waits for its turn it takes the place of the one before it
          bake_us, alarm_us, session_us, heartbeat_us, max_stand_ins, session_size, wrap_at, partial_us, start_after_us   null: none
          wrap_to         the lowest counter
          differs_in_order  the second part of its keys is ordered the other way than the first
          start_number    null: auto, or no sequence
          ttl_us          how long a claim is remembered
          delivers, is_reported, is_acknowledged, on_failure, max_attempts, retry_us, expire_us   as _delivery_setting has them
          counts_arrivals  it has no keys, and leaves as it comes
          follows, max_gap  as _restart_setting has them
          restarts, begins_by_repeat, backward, forward, silence_us, within_us, reopen_after_us, unique_us
                          as _restart_setting has them; only where one of the groups has any
          linked_by       as _link_setting has it; null: its messages say nothing of what they follow
          bake_periods    of bake_time: auto: which bake time was in force when; only where there is one
    -#}
    {%- set known_as = '_resequencer_rows ' ~ context.get('_resequencer_bake_times') ~ context.get('_resequencer_bake_periods') -%}
    {%- if rulesets is none and known_as in context -%}{%- do return(context[known_as]) -%}{%- endif -%}
    {%- set groups = order_groups(rulesets) -%}
    {%- set types = order_group_types(groups) -%}
    {%- set rows_ = [] -%}
    {%- for name, group in groups.items() -%}
        {%- set start = group.start if group.mode == 'sequence' and group.start != 'auto' else none -%}
        {%- set values = dict(
            group,
            order_group=name,
            algorithm=algorithm_of(group),
            alarms=group.alarm_us is not none,
            is_sequence=group.mode == 'sequence',
            is_unique=group.key_type == 'sequence',
            is_session=group.mode == 'session',
            wrap_to=group.wrap_to or 0,
            start_number=-1 - start if start is not none and group.is_descending else start,
            bake_periods=context.get('_resequencer_bake_periods', {}).get(name) or none,
        ) -%}
        {%- set row = {} -%}
        {%- for field, type in types.items() -%}
            {%- set value = values[field] if field in values else none -%}
            {%- do row.update({field: (true if value else false) if type == 'boolean' else value}) -%}
        {%- endfor -%}
        {%- do rows_.append(row) -%}
    {%- endfor -%}
    {%- if rulesets is none -%}{%- do context.update({known_as: rows_}) -%}{%- endif -%}
    {%- do return(rows_) -%}
{%- endmacro %}
