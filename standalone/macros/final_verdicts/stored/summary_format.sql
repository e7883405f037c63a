{#-
    The summary (tables/summary.sql) of final verdicts has the model's settled rows as segments (stored_segments.sql).
    A recent first copy is a segment of its own. Its struct `one_row` has the row_key, and the message_id or its content.
    With a sort key, `number`, `reaches` and `highest_released` have the value by which a run orders the rows.
-#}

{% macro layout_of_summary(sequence, names, types) -%}
    {#- The hash `layout`. Change its first value whenever the summary's columns or their meaning change. -#}
    {%- do return(resequencer.definition_hash(1, sequence, names.run, types)) -%}
{%- endmacro %}

{% macro format_of_summary(rule, names, types) -%}
    {#- Both hashes. Only a run relies on `contents`, and the status does not. -#}
    {%- do return({
        'layout': resequencer.layout_of_summary(rule.sequence, names, types),
        'contents': resequencer.definition_hash(resequencer.stored_order(rule, names), rule.message_id, rule.content_id),
    }) -%}
{%- endmacro %}

{% macro stored_order(rule, names) -%}
    {#- SQL over a stored row for the column `number` of `_typed_rows`. -#}
    {%- do return(resequencer.order_of(rule, rule.number, first_whole=names.number)) -%}
{%- endmacro %}

{% macro is_after_summary(summary, names) -%}
    {#- SQL for the model's rows that the summary lacks. Unlike the partition column `verdict`, `settled_run` lets Spark skip files. -#}
    {%- do return(names.settled_run ~ ' > ' ~ summary.run ~ ' or ' ~ names.settled_run ~ ' is null' if summary else 'true') -%}
{%- endmacro %}
