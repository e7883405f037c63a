{% macro used_features() -%}
    {#- Which features the settings use: {feature: boolean}. dbt asks while it parses, so this reads no table. -#}
    {%- set groups = (order_groups() if execute else _order_groups_of_vars()).values() | list -%}
    {%- set any = {} -%}
    {%- for field in groups[0] -%}
        {%- do any.update({field: groups | map(attribute=field) | reject('none') | reject('sameas', false) | list | length > 0}) -%}
    {%- endfor -%}
    {%- set algorithms = [] -%}
    {%- for group in groups -%}{%- do algorithms.append(algorithm_of(group)) -%}{%- endfor -%}
    {%- set other_algorithms = algorithms | unique | list != ['contiguous'] -%}
    {%- set actions = settings().actions is not none and any.delivers -%}
    {%- set drops = actions or any.max_stand_ins -%}

    {%- do return({
        'forwarding': settings().forwarding is not none or has_subscriptions(),
        'lookback': settings().arrivals_relation is not none,
        'auto_bake_time': any.auto,
        'sorted_keys': 'sorted' in algorithms,
        'ranked_keys': any.is_ranked,
        'mixed_order': any.differs_in_order,
        'fifo': any.counts_arrivals,
        'wraparound': any.wrap_at,
        'start_after': any.start_after_us,
        'unique_ids': any.unique_us,
        'replace_duplicates': any.replaces,
        'claims': any.claims,
        'session_windows': 'sessions' in algorithms,
        'tumbling_windows': any.is_tumbling,
        'linked_messages': 'linked' in algorithms,
        'stand_ins': any.max_stand_ins,
        'hold': any.holds_whole,
        'partial_release': any.partial_us,
        'heartbeat': any.heartbeat_us,
        'buffer_limit': any.session_size,
        'epochs': any.reopens or any.follows or actions,
        'reopens': any.reopens or actions,
        'restarts': any.follows,
        'expiry': any.expire_us,
        'expiring_epochs': any.expire_us and (any.reopens or any.follows),
        'operator_actions': actions,
        'skips_and_resets': actions,
        'resends': actions and settings().deliveries is not none,
        'drops': drops,
        'delivery_tracking': any.delivers or has_inputs(),
        'send_times': any.delivers,

        'other_algorithms': other_algorithms,
        'forced_deadlines': any.follows or drops,
        'withdrawals': 'sorted' in algorithms or any.holds_whole,
        'forced_verdicts': other_algorithms or drops or any.follows or any.delivers or any.session_size or any.replaces,
    }) -%}
{%- endmacro %}
