{% macro previous_step(step=none) -%}
    {#- The input of a feature step. A model beside the chain names the step whose input it shares. -#}
    {%- do return(with_features(ref('int_resequencer__' ~ _steps_before(step)[0].step), step)) -%}
{%- endmacro %}
