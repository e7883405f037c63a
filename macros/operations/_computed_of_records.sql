{% macro _computed_of_records() -%}
    {#- All that a run computes of each record, as a relation: intake_cursor, intake, raw_record, computed (JSON). None before its views are there. -#}
    {%- set decoded = model_relation('int_resequencer__forwarded' if has_subscriptions() else 'int_resequencer__routed') -%}
    {%- if decoded is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set published = model_relation('int_resequencer__publications') if has_subscriptions() else none -%}
    (
        select intake_cursor, intake, raw_record, to_json(struct(*)) as computed from {{ decoded }}
        {%- if published is not none %}
        union all
        select intake_cursor, intake, raw_record, to_json(struct(*, transform(
            from_json({{ sql_text(_subscription_patterns() | tojson) }}, 'array<array<string>>'), one -> promoted[one[0]] rlike one[1]
        ))) from {{ published }}
        {%- endif %}
    ) as computed_of_records
{%- endmacro %}
