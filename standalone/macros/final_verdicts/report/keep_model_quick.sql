{% macro keep_model_quick() -%}
    {#- The second post-hook of a model of final verdicts. It gives no SQL. -#}
    {%- if resequencer.has_upkeep() -%}
        {%- set names = resequencer.verdict_names(resequencer.named_model(model.name, model).arguments.prefix) -%}
        {%- do resequencer._outdate_summary(names, resequencer.own_run()) -%}
        {%- do resequencer.run_upkeep(names.run, resequencer._renew_summary) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _outdate_summary(names, own) -%}
    {#- A summary counts the failures, so it is wrong once a run has corrected one. It does not count after a deletion. -#}
    {%- if own.has_edits and resequencer.has_summary(this) -%}
        {%- set was_failure = 'contains(' ~ names.last_run ~ ", '" ~ resequencer.run_fact_keys().was_failure ~ "')" -%}
        {%- set rows = this ~ ' where ' ~ names.run ~ ' = ' ~ own.run ~ ' and ' ~ was_failure -%}
        {%- for _ in run_query('select 1 from ' ~ rows ~ ' limit 1').rows -%}
            {%- do run_query('delete from ' ~ resequencer.summary_table(this)) -%}
        {%- endfor -%}
    {%- endif -%}
{%- endmacro %}

{% macro _renew_summary(newest, mark) -%}
    {%- set arguments = resequencer.named_model(model.name, model).arguments -%}
    {%- set rule, types = resequencer.ordering_rule(this, **arguments), resequencer.types_of_columns(this) -%}
    {%- set names = resequencer.verdict_names(rule.prefix, rule.is_sorted) -%}
    {%- set query = 'select ' ~ names.last_run ~ ' from ' ~ this ~ ' where ' ~ names.run ~ ' = ' ~ newest.run ~ ' limit 1' -%}
    {%- set facts = run_query(query).rows -%}
    {%- set text_parts = fromjson(facts[0][0] if facts else '{}').get(resequencer.run_fact_keys().text_parts, []) -%}
    {#- The summary needs only the arguments that identify a row. -#}
    {%- set rule = dict(rule, text_parts=text_parts, arrived_at=none, is_last=none, total=none, tiebreak=[], clock={}) -%}
    {%- set rule = resequencer.with_input_types(rule, this, types) -%}

    {%- set upkeep = resequencer.upkeep_after_run(
        resequencer.format_of_summary(rule, names, types), newest.run, newest.run, newest.table_rows
    ) -%}
    {%- do resequencer.write_summary(rule, names, types, newest, mark, upkeep.summary) if upkeep.is_summary_due -%}
{%- endmacro %}
