{% macro may_be_bad(rule, cursor) -%}
    {#- SQL over the input. It is true for each row above the cursor that is bad by its own values. -#}
    {%- set number, types = resequencer.order_of(rule, rule.number), rule.types -%}
    {%- set values = [resequencer.microseconds_of_time(rule.arrived_at, types.get(rule.arrived_at))] -%}
    {%- for part in resequencer.parts_of_key(rule, rule.number) if rule.is_sorted -%}
        {%- do values.append(resequencer.sort_number(part)) -%}
    {%- endfor -%}
    {%- do values.append('if(' ~ number ~ ' > 0, 1, null)' if rule.assumes_start else number) if not rule.is_sorted -%}
    {%- for sql, convert in [(rule.is_last, resequencer.exact_boolean), (rule.total, resequencer.exact_bigint)] if sql -%}
        {%- do values.append('nvl2(' ~ sql ~ ', if(bigint(' ~ convert(sql, types.get(sql)) ~ ') >= 0, 1, null), 1)') -%}
    {%- endfor -%}
    {#- This spares the old rows the conversions, unless it is one itself. -#}
    {%- if cursor.load is not none and not resequencer.is_text_load(cursor.type) -%}
        {{ resequencer.comparable_load(rule.loaded_at, cursor.type) }} > {{ resequencer.load_literal(cursor.load, cursor.type) }} and
    {%- endif %} ({{ resequencer.lacks_sequence(rule.sequence, types) }} or isnull({{ values | join(') or isnull(') }}))
{%- endmacro %}

{% macro may_have_bad_load(rule, cursor) -%}
    {#- The check costs a second pass over the new rows, so the plan rules it out where it can. -#}
    {%- if resequencer.accepts_bad_load() or not resequencer.is_incremental_model() -%}{%- do return(false) -%}{%- endif -%}
    {%- set most = cursor.new_rows if resequencer.checks_verdicts(rule, cursor) else cursor.bad_count -%}
    {%- do return(most is none or most > resequencer.handful()) -%}
{%- endmacro %}

{% macro checks_verdicts(rule, cursor) -%}
    {#- Whether a row can be bad because of the others. A run that reads loads again would pay too much to find that out. -#}
    {%- do return(not cursor.rereads and (rule.mixes_keys or (rule.message_id and rule.unique_ids is none))) -%}
{%- endmacro %}
