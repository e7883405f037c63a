{% macro newest_verdict_run(table, names, more={}) -%}
    {#-
        The run_fact_keys of the newest run in a table, or in none. It adds the run's number, its `load`, its `stored_rows`,
        all `table_rows`, and the aggregates {name: SQL} in `more` over the run's rows and all pending ones.
        Delta skips the files of other runs.
    -#}
    {%- set stored = {'run': 0, 'load': none, 'table_rows': 0} -%}
    {%- for name in resequencer.run_fact_keys() | list + more | list -%}{%- do stored.update({name: none}) -%}{%- endfor -%}
    {%- do stored.update(resequencer.size_of_model(table, names.run)) if table -%}
    {%- if not stored.run -%}{%- do return(stored) -%}{%- endif -%}

    {%- set is_own = names.run ~ ' = ' ~ stored.run -%}
    {%- set query -%}
        select
            {%- for name, sql in more.items() %}
            {{ sql }} as {{ name }},
            {%- endfor %}
            max(if({{ is_own }}, {{ names.last_load }}, null)) as load,
            max_by({{ names.last_run }}, if({{ is_own }}, length({{ names.last_run }}), null)) as facts,
            count_if({{ is_own }}) as stored_rows
        from {{ table }}
        where {{ is_own }} or {{ names.settled_run }} is null
    {%- endset -%}
    {%- set found = resequencer.first_row(query) -%}
    {%- set facts = fromjson(found.pop('facts')) -%}
    {%- for name, key in resequencer.run_fact_keys().items() -%}{%- do stored.update({name: facts.get(key)}) -%}{%- endfor -%}
    {%- do stored.update(text_parts=stored.text_parts or []) -%}
    {%- do return(dict(stored, **found)) -%}
{%- endmacro %}
