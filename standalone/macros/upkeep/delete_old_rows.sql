{% macro delete_old_rows(model, older_than=none, input=none) -%}
    {#- An operation. It deletes the settled rows of final verdicts that no later run, status or gap needs. -#}
    {%- set node = resequencer.model_with('name', model, 'model', model) -%}
    {%- set named = resequencer.named_model(model, node) -%}
    {%- set age_us = resequencer.microseconds_of_duration(older_than) -%}
    {%- do resequencer.check_argument(age_us is not none, 'older_than', older_than, "a duration such as '90d'") -%}
    {%- set input = input or resequencer.input_of_model(node) -%}
    {%- do resequencer.check_argument(input, 'input', none, "a table or a view with the model's loads, as it reads a query") -%}

    {%- set rule = resequencer.ordering_rule(named.table, loaded_at=node.config.meta.resequencer_input.loaded_at, **named.arguments) -%}
    {%- set names = resequencer.verdict_names(rule.prefix, rule.is_sorted) -%}
    {%- set row_key, count = resequencer.stored_row_key(named.table, names), 'select count(*) from ' ~ named.table -%}
    {%- set read_run = resequencer._run_that_consumers_have_read(node, names) -%}
    {%- set before = run_query(count).rows[0][0] -%}
    {%- do run_query(
        'merge into ' ~ named.table ~ ' as stored using (' ~ resequencer._old_rows(named.table, input, rule, names, row_key, age_us)
        ~ ') as old on stored.' ~ row_key ~ ' = old.row_key when matched and stored.' ~ names.settled_run ~ ' < ' ~ read_run
        ~ ' then delete'
    ) -%}
    {%- set after = run_query(count).rows[0][0] | int -%}
    {%- set deleted = resequencer.counted(before | int - after, 'row is', 'rows are') -%}
    {%- do print('{}: {} deleted, and {:,} left.'.format(model, deleted, after)) -%}
{%- endmacro %}

{% macro _run_that_consumers_have_read(node, names) -%}
    {#- The lowest cursor among the model's consumers. The rows of that run stay, too, because a consumer looks them up. -#}
    {%- set newest = resequencer.size_of_model(node.relation_name, names.settled_run).run -%}
    {%- set runs = [newest + 1] -%}
    {%- for child in resequencer.tables_downstream(node) if child.is_incremental and child.is_nearest -%}
        {#- Another model of final verdicts counts its own runs. -#}
        {%- set has_cursor = resequencer.stored_type(names.settled_run, child.types) and names.last_run not in child.types -%}
        {%- set run = resequencer.size_of_model(child.table, names.settled_run).run if has_cursor
            else 0 if child.is_consumer and not child.types else newest + 1 -%}
        {%- do runs.append(run) -%}
        {%- do print(child.table ~ ' has no row after run ' ~ run ~ ', so the rows from that run on are kept for it.') if run < newest -%}
    {%- endfor -%}
    {%- do return(runs | min) -%}
{%- endmacro %}

{% macro _old_rows(table, input, rule, names, row_key, age_us) -%}
    {%- set position, load = names.release_position, resequencer.load_number(rule.loaded_at) -%}
    with _rows as (

        select
            {{ row_key }} as row_key,
            {{ names.run }} as run,
            unix_micros({{ names.settled_at }}) as settled_us,
            {{ load }} as load,
            {%- if rule.is_sorted %}
            -- The rows of the highest released key recognize their copies, and have the last position. The status counts lost rows.
            {{ names.verdict }} <> 'failure' and not {{ names.reason }} <=> 'late' and (
                {{ names.number }} < max(if({{ position }} is null, null, {{ names.number }})) over whole
                or {{ names.number }} = 0 and {{ names.sort_key }} <> max_by({{ names.sort_key }}, {{ position }}) over whole -- Text has 0.
            ) as is_needless
            {%- else %}
            -- Gaps and completeness need the ends of each gapless run, the late rows, and the rows with a last number or a total.
            count({{ position }}) over whole > 0 and {{ names.last_number }} is null and {{ names.total }} is null and (
                {{ position }} > min({{ position }}) over gapless and {{ position }} < max({{ position }}) over gapless
                or {{ names.verdict }} in ('failure', 'bypass') and {{ names.reason }} <> 'late'
            ) as is_needless
            {%- endif %}
        from {{ table }}
        window
            whole as (partition by {{ rule.sequence_key }}),
            gapless as (partition by {{ rule.sequence_key }}, cast({{ names.number }} as decimal(20, 0)) - {{ position }})

    )

    -- A row whose load is still in the input would look new. An empty input may only be between two loads.
    select row_key
    from _rows
    cross join (select max({{ names.run }}) as newest_run from {{ table }})
    left anti join (select distinct {{ load }} as kept_load from {{ input }}) on load <=> kept_load
    where is_needless and settled_us < unix_micros(now()) - {{ age_us }} and run < newest_run and exists (select 1 from {{ input }})
{%- endmacro %}
