{% macro properties_to_match() -%}
    {#-
        SQL for the promoted properties of a publication that routing reads. Picking a few costs far less than building all of them.
        A Service Bus filter can read any property.
    -#}
    {%- set names = messagebox_run().get('properties') -%}
    {%- if names is none or names | length > 16 or filters_in_use() -%}{%- do return('publications.promoted') -%}{%- endif -%}
    {%- set entries = [] -%}
    {#- The type is always computed, so that a record on which its expression fails is set aside. -#}
    {%- for name in (names + ['message_type']) | unique -%}
        {%- set unpromoted_by = [] -%}
        {%- for pipeline in settings().pipelines if pipeline.promoted is not none and name not in pipeline.promoted -%}
            {%- do unpromoted_by.append(pipeline.name) -%}
        {%- endfor -%}
        {%- set value = 'publications.context[' ~ sql_text(name) ~ ']' -%}
        {%- set value = 'if(pipeline in ' ~ sql_texts(unpromoted_by) ~ ', null, ' ~ value ~ ')' if unpromoted_by else value -%}
        {%- do entries.extend([sql_text(name), system_properties_of_messages().get(name, value)]) -%}
    {%- endfor -%}
    {%- do return('map(' ~ entries | join(', ') ~ ')') -%}
{%- endmacro %}
