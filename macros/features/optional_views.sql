{% macro view_enabled() -%}
    {#- Whether any of the named views is built. With resequencer__lean, a setting must use it or resequencer__extra_views must list it. -#}
    {%- if not settings().lean or settings().all_features -%}
        {%- do return(true) -%}
    {%- endif -%}

    {%- set used = cached('views', used_views) -%}
    {%- for view in varargs if used[view] or view in settings().extra_views -%}
        {%- do return(true) -%}
    {%- endfor -%}
    {%- do return(false) -%}
{%- endmacro %}

{% macro used_views() -%}
    {#- Which of the optional views the settings use: {name without its prefix: boolean}. -#}
    {%- set checked = settings() -%}
    {%- do return({
        'acknowledgeable': _any_ruleset_has('acknowledge'),
        'actions_applied': checked.actions is not none,
        'dead_letter': checked.deliveries is not none,
        'delivery': checked.deliveries is not none,
        'delivery_attempts': checked.deliveries is not none,
        'flow_control': checked.resend is not none or _any_ruleset_has('session_size'),
        'format_errors': _any_ruleset_has('format', 'set_properties'),
        'forwarded': checked.forwarding is not none,
        'handover': checked.deliveries is not none or _any_ruleset_has('outlets', 'capacity', 'partition'),
        'rejected_inputs': has_inputs(),
        'resend_requests': checked.resend is not none,
        'ruleset_status': _any_ruleset_has('summary', 'mask'),
        'session_history': false,
    }) -%}
{%- endmacro %}

{% macro check_extra_views() -%}
    {%- for name in settings().extra_views if name not in used_views() -%}
        {%- do setting_error('resequencer__extra_views', 'has ' ~ name | tojson, 'use any of ' ~ used_views() | join(', ')) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _any_ruleset_has() -%}
    {#- Whether a ruleset sets one of the named fields. Subscriptions in a table or in files are read later, and may set any. -#}
    {%- set subscriptions = cached('subscriptions', subscriptions_setting, [var('resequencer__subscriptions', none)]) -%}
    {%- if subscriptions is mapping -%}
        {%- do return(true) -%}
    {%- endif -%}

    {%- set entries = ruleset_entries(subscriptions) -%}
    {%- for entry in (entries if entries is sequence else []) if entry is mapping -%}
        {%- for field in varargs if entry.get(field) is not none -%}
            {%- do return(true) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(false) -%}
{%- endmacro %}
