{% macro print_run_counts(model=none) -%}
    {#- An operation, or a post-hook without the argument. It gives no SQL. -#}
    {%- if not execute -%}{%- do return('') -%}{%- endif -%}
    {%- set own = resequencer._own_run() if model is none else {} -%}
    {%- set name = model or own.get('name') -%}
    {%- set named = resequencer.named_model(name, own.get('node')) -%}
    {%- set names = resequencer.verdict_names(named.arguments.prefix) -%}
    {%- set stored = resequencer.newest_verdict_run(named.table, names) -%}

    {#- A run without open rows writes nothing, so the newest stored run is an earlier one. -#}
    {%- if stored.run == 0 or stored.run < own.get('run', 0) -%}
        {%- set line = name ~ ': no new or pending rows.' -%}
    {%- else -%}
        {%- set line = name ~ ', run ' ~ stored.run ~ ': ' ~ resequencer._counts_of_run(named.table, names, stored) -%}
    {%- endif -%}
    {%- do log(line, info=true) if own else print(line) -%}
    {%- do return('') -%}
{%- endmacro %}

{% macro _own_run() -%}
    {#- The name of the hook's model, and the number of its run from the first line of final_verdicts. -#}
    {%- set runs = modules.re.findall('-- This is run ([0-9]+) of final verdicts', (model or {}).get('compiled_code') or '') -%}
    {%- do resequencer.check_argument(runs, 'model', none, 'given, except in a post-hook of a model of resequence with loaded_at') -%}
    {%- do return({'name': model.name, 'node': model, 'run': runs[-1] | int}) -%}
{%- endmacro %}

{% macro _counts_of_run(table, names, stored) -%}
    {%- set query -%}
        select sort_array(collect_list(struct(verdict, reason, row_count, new_count))) as kinds
        from (
            select
                {{ names.verdict }} as verdict,
                {{ names.reason }} as reason,
                count(*) as row_count,
                count_if(startswith({{ resequencer.stored_row_key(table, names) }}, '{{ stored.run }}-')) as new_count
            from {{ table }}
            where {{ names.run }} = {{ stored.run }}
            group by 1, 2
        )
    {%- endset -%}
    {%- set kinds, parts = resequencer.first_row(query).kinds, [] -%}
    {%- for verdict, word in {'released': 'released', 'pending': 'pending', 'bypass': 'bypassed', 'failure': 'failed'}.items() -%}
        {%- set of_verdict, reasons = kinds | selectattr('verdict', 'eq', verdict) | list, [] -%}
        {%- for kind in of_verdict if verdict in ['bypass', 'failure'] -%}
            {%- do reasons.append('{:,} {}'.format(kind.row_count, kind.reason)) -%}
        {%- endfor -%}
        {%- set details = ' (' ~ reasons | join(', ') ~ ')' if reasons else '' -%}
        {%- do parts.append('{:,} {}'.format(of_verdict | sum('row_count'), word) ~ details) -%}
    {%- endfor -%}
    {%- do return('{:,} new, {}. The clock is {}.'.format(
        kinds | sum('new_count'), parts | join(', '), resequencer.shown_time(stored.clock_us)
    )) -%}
{%- endmacro %}
