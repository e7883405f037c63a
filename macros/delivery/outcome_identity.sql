{% macro outcome_identity(input) -%}
    {#- The fields that an outcome shares with its duplicates. -#}
    struct({{ input }}.message_id, {{ input }}.ruleset, {{ input }}.sequence_id, {{ input }}.outcome, {{ input }}.`at`, {{ input }}.attempt)
{%- endmacro %}
