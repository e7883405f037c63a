{% macro delete_old_rows(model, older_than=none, input=none, whole_sequences=false) -%}
    {#- An operation. It deletes the settled rows of final verdicts that no later run, status or gap needs. -#}
    {%- set node = resequencer.model_with('name', model, 'model', model) -%}
    {%- set named = resequencer.named_model(model, node) -%}
    {%- set age_us = resequencer.microseconds_of_duration(older_than) -%}
    {%- do resequencer.check_argument(age_us is not none, 'older_than', older_than, "a duration such as '90d'") -%}
    {%- do resequencer.check_argument(whole_sequences is boolean, 'whole_sequences', whole_sequences, 'true or false') -%}
    {%- set input = input or resequencer.input_of_model(node) -%}
    {%- do resequencer.check_argument(input, 'input', none, "a table or a view with the model's loads, as it reads a query") -%}

    {%- set rule = resequencer.ordering_rule(named.table, loaded_at=node.config.meta.resequencer_input.loaded_at, **named.arguments) -%}
    {%- set names = resequencer.consumer_names(rule.prefix) -%}
    {%- set row_key = resequencer.stored_row_key(named.table, names) -%}
    {%- set size = resequencer.size_of_model(named.table, names.run) -%}
    {%- set first_kept_run = ([size.run] + resequencer._cursors_of_consumers(node, names, rule.prefix)) | min -%}
    {%- set old = resequencer._old_rows(named.table, input, rule, names, row_key, age_us, first_kept_run, whole_sequences) -%}

    {#- The note comes first, so that no reader misses a deletion. -#}
    {%- set released_run = resequencer.first_row('select max(released_run) as run from (' ~ old ~ ')').run or 0 -%}
    {%- if released_run > resequencer.notes_of_table(named.table).deleted.get('run', 0) -%}
        {%- do resequencer.write_note(named.table, 'deleted', [released_run]) -%}
    {%- endif -%}
    {%- do run_query(
        'merge into ' ~ named.table ~ ' as stored using (' ~ old ~ ') as old on stored.' ~ row_key ~ ' = old.row_key'
        ~ ' when matched and nvl(old.released_run, 0) <= ' ~ released_run ~ ' then delete'
    ) -%}
    {%- set left = resequencer.size_of_model(named.table, names.run).table_rows -%}
    {%- set deleted = resequencer.counted(size.table_rows - left, 'row is', 'rows are') -%}
    {%- do print('{}: {} deleted, and {:,} left.'.format(model, deleted, left)) -%}
{%- endmacro %}

{% macro _cursors_of_consumers(node, names, prefix) -%}
    {#- The rows of a cursor's own run stay, too, because the consumer looks them up. A consumer that must be refreshed needs all rows. -#}
    {%- set newest, runs = resequencer.size_of_model(node.relation_name, names.settled_run).run, [] -%}
    {%- for child in resequencer.tables_downstream(node) if child.is_incremental and node.relation_name in child.follows -%}
        {#- Another model of final verdicts counts its own runs. -#}
        {%- if not resequencer.stored_type(names.settled_run, child.types) or names.last_run in child.types -%}
            {%- set run = 0 if child.is_consumer and not child.types else none -%}
            {%- do print(child.table ~ ' is no consumer, so no rows are kept for it. A full refresh of it loses the deleted rows.')
                if run is none -%}
        {%- elif child.follows | length == 1 and not resequencer.can_continue(child, node.relation_name, names, prefix) -%}
            {%- set run = 0 -%}
        {%- else -%}
            {%- set run = resequencer.size_of_model(child.table, names.settled_run).run -%}
        {%- endif -%}
        {%- do runs.append(run) if run is not none -%}
        {%- do print(child.table ~ (' has no row after run ' ~ run ~ ', so the rows from that run on are kept for it.' if run
            else ' is empty or needs a refresh, so all rows are kept for it.')) if run is not none and run < newest -%}
    {%- endfor -%}
    {%- do return(runs) -%}
{%- endmacro %}

{% macro _old_rows(table, input, rule, names, row_key, age_us, first_kept_run, whole_sequences) -%}
    {%- set position, load = names.release_position, resequencer.load_number(rule.loaded_at) -%}
    with _rows as (

        select
            {{ row_key }} as row_key,
            {{ rule.sequence_key }} as sequence_key,
            if({{ position }} is null, null, {{ names.settled_run }}) as released_run,
            unix_micros({{ names.settled_at }}) < unix_micros(now()) - {{ age_us }} and {{ names.run }} < {{ first_kept_run }} as is_old,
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

    ),

    _expired as (

        -- A row whose load is still in the input would look new.
        select *, (is_old and is_in_input is null) is true as has_expired
        from _rows
        left join (select distinct {{ load }} as kept_load, true as is_in_input from {{ input }}) on load <=> kept_load

    )

    -- An empty input may only be between two loads.
    select row_key, released_run
    from (select *, {{ 'min(has_expired) over (partition by sequence_key)' if whole_sequences else 'false' }} as is_silent from _expired)
    where has_expired and (is_needless or is_silent) and exists (select 1 from {{ input }})
{%- endmacro %}
