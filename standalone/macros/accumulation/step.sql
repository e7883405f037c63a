{% macro initial_entries(plan) -%}
    {#- The cast lets each entry become null. -#}
    {%- set values = {} -%}
    {%- for name in plan.initial | sort -%}
        {%- set error = resequencer.sql_text('The initial value of ' ~ name ~ ' does not fit its type.') -%}
        {%- do values.update({name: resequencer.checked_sql(plan.initial[name], error)}) -%}
    {%- endfor -%}
    {%- set state = resequencer.struct_of(values) -%}
    {%- do return('cast(' ~ state ~ ' as ' ~ resequencer.type_of_state(plan.types) ~ ')' if plan.types else state) -%}
{%- endmacro %}

{% macro row_for_step(plan) -%}
    {#- SQL for `row`. It has only the columns that the step reads, because all new rows of one sequence are in memory at once. -#}
    {%- set fields = [plan.releases.names.release_position] -%}
    {%- for read in plan.reads.values() -%}{%- do fields.extend(read.row) -%}{%- endfor -%}
    struct({{ '_released.*' if none in fields else resequencer.named_columns(fields | unique | list).values() | join(', ') }})
{%- endmacro %}

{% macro next_state(plan) -%}
    {#-
        SQL over `previous` and `row` for the state after that row.
        If an entry reads a field that `state` does not have yet, a further lambda binds `state` to all entries above it.
    -#}
    {%- set bindings, bound, values = [], [], {} -%}
    {%- for name, sql in plan.step.items() -%}
        {%- if plan.reads[name].state | map('lower') | reject('in', bound | map('lower') | list) | list -%}
            {%- do bindings.append(resequencer.struct_of(values)) -%}
            {%- do bound.extend(values) -%}
            {%- for earlier in bound -%}{%- do values.update({earlier: 'state.' ~ resequencer.quoted_name(earlier)}) -%}{%- endfor -%}
        {%- endif -%}
        {%- set error = resequencer._misfit_error(name, plan) -%}
        {%- set value = resequencer.checked_sql(sql, error) -%}
        {%- do values.update({
            name: resequencer.fitted_value(value, plan.step_types.get(name), plan.types[name], error) if plan.types else value,
        }) -%}
    {%- endfor -%}

    {%- set texts = [resequencer.struct_of(dict(values | dictsort))] -%}
    {%- for state in bindings | reverse -%}{%- do texts.append(resequencer.with_large_value('state', state, texts[-1])) -%}{%- endfor -%}
    {%- do return(texts[-1]) -%}
{%- endmacro %}

{% macro _misfit_error(name, plan) -%}
    {#- The step repeats this SQL at each operator. The long message is therefore in the column `_misfit`. -#}
    {%- set type = resequencer.sql_text(plan.types.get(name, '').partition('<')[0]) -%}
    format_string(_misfit, '{{ name }}', {{ type }}, string(_state_key), row.{{ plan.releases.names.release_position }})
{%- endmacro %}

{% macro misfit_text() -%}
    {%- do return(resequencer.sql_text(
        'The step of %s overflows, divides by zero, or gives a value that does not fit the type %s, in the sequence %s at position %s.'
        ~ ' Fix: give a wider type in initial, or convert or round the value in step. A model with stored rows then needs a full refresh.'
    )) -%}
{%- endmacro %}
