{% macro is_unjudged() -%}
    {#- Whether a ledger row is a held message that has not taken part in its sequence yet. -#}
    coalesce(reason in ('after_clock', 'awaiting_confirmation'), false)
{%- endmacro %}
