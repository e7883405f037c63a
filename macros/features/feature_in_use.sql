{% macro feature_in_use(feature) -%}
    {#-
        Whether this batch needs a feature. Some are planned only if the batch has such an action or such rows.
        While dbt parses, every enabled feature counts, so that dbt sees each ref() that a run may follow.
    -#}
    {%- if not execute or model.resource_type == 'unit_test' -%}
        {%- do return(feature_enabled(feature)) -%}
    {%- elif not _is_used(feature) -%}
        {%- do return(false) -%}
    {%- elif feature == 'lookback' -%}
        {%- do return(current_batch().get('looks_back', false)) -%}
    {%- elif feature == 'skips_and_resets' -%}
        {%- do return(has_action('fills') or has_action('reset')) -%}
    {%- elif feature == 'resends' -%}
        {%- do return(has_action('resend')) -%}
    {%- elif feature == 'drops' -%}
        {%- do return(has_mode('max_stand_ins') or has_action('drop')) -%}
    {%- elif feature == 'epochs' -%}
        {%- do return(has_mode('reopens') or has_mode('follows') or has_action('reset')) -%}
    {%- elif feature == 'reopens' -%}
        {#- The fold of restarts also reopens the sequences of its own order groups. -#}
        {%- set groups = order_groups().values() | rejectattr('follows') | list -%}
        {%- do return(groups | length > 0 and (groups | selectattr('reopens') | list | length > 0 or has_action('reset'))) -%}
    {%- endif -%}
    {%- do return(true) -%}
{%- endmacro %}
