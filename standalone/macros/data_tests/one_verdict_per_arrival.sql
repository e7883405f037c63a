{#-
    Tests a table of verdicts. Every arrival has exactly one verdict, and every verdict has one arrival.
    The arrivals of final verdicts may have expired.

    arrivals         relation of arrivals
    arrival_columns  columns that identify an arrival in both relations
    arrivals_where   which arrivals should have a verdict by now (default: all)
    verdicts_where   which rows of the model are verdicts (default: all)
    may_change       one of arrival_columns that an edit of the arrivals can change, such as a hash of their contents
-#}
{% test one_verdict_per_arrival(model, arrivals, arrival_columns, arrivals_where='true', verdicts_where='true', may_change=none) %}

{%- set load = resequencer._load_of_tested_model() %}

with arrivals as (

    select
        {{ arrival_columns | join(', ') }},
        count(*) as arrival_count
    from {{ arrivals }}
    where {{ arrivals_where }}
    group by {{ arrival_columns | join(', ') }}

),

verdicts as (

    select
        {{ arrival_columns | join(', ') }},
        {%- if load %}
        sum(_count) as verdict_count,
        max_by(_count, _load) as newest_count
    from (
        select {{ arrival_columns | join(', ') }}, {{ resequencer.load_number(load) }} as _load, count(*) as _count
        from {{ model }}
        where {{ verdicts_where }}
        group by {{ arrival_columns | join(', ') }}, {{ arrival_columns | length + 1 }}
    )
        {%- else %}
        count(*) as verdict_count
    from {{ model }}
    where {{ verdicts_where }}
        {%- endif %}
    group by {{ arrival_columns | join(', ') }}

),

compared as (

    select
        {% for column in arrival_columns -%}
        coalesce(arrivals.{{ column }}, verdicts.{{ column }}) as {{ column }},
        {% endfor -%}
        arrivals.arrival_count,
        {%- if load %}
        verdicts.newest_count,
        {%- endif %}
        verdicts.verdict_count
    from arrivals
    full outer join verdicts
        on {% for column in arrival_columns -%}
        {{ 'and ' if not loop.first }}arrivals.{{ column }} <=> verdicts.{{ column }}
        {% endfor %}

)

{% if may_change -%}
-- An edit leaves a verdict without its arrival, and at most one other arrival without a verdict. So only these are faults.
select *
from (
    select
        *,
        sum(coalesce(verdict_count, 0) - coalesce(arrival_count, 0)) over (
            partition by {{ arrival_columns | reject('eq', may_change) | join(', ') or 'true' }}
        ) as surplus,
        sum(verdict_count) over same_value > sum(arrival_count) over same_value as is_read_twice
    from compared
    window same_value as (partition by {{ may_change }})
)
where
    -- A verdict is lost.
    surplus < 0 and arrival_count > coalesce(verdict_count, 0)
    -- A verdict of an edited arrival is doubled.
    or surplus > 0 and verdict_count > coalesce(arrival_count, 1)
    or is_read_twice
{%- elif load -%}
-- Old loads expire first. A second verdict has the load of the first one.
select * from compared where arrival_count > coalesce(verdict_count, 0) or arrival_count < newest_count
{%- else -%}
select * from compared where coalesce(arrival_count, 0) <> coalesce(verdict_count, 0)
{%- endif %}

{% endtest %}

{% macro _load_of_tested_model() -%}
    {#- SQL for the load, if the test belongs to a model of final verdicts. -#}
    {%- set node = graph.nodes.get(model.get('attached_node')) if execute else none -%}
    {%- do return(node and node.config.materialized == 'incremental' and node.config.meta.get('resequencer_input', {}).get('loaded_at')) -%}
{%- endmacro %}
