{% macro final_verdicts(relation, rule, previous_run, guard) -%}
    {#-
        resequence with store or loaded_at. The model's own rows are its state, and judged_rows has the ordering rules.
          rule          the arguments (ordering_rule)
          previous_run  the stored clock, cursor and run number (previous_run.sql)
          guard         the check of a full refresh, if the query must make it (refresh.sql)
        An open row is a new or a pending one. Only open rows are in the result, so dbt's merge changes no settled row.
    -#}
    {%- set names, cursor, run = previous_run.names, previous_run.cursor, previous_run.run + 1 -%}
    {%- set rows = '_open_rows' if previous_run.exists else '_guarded_rows' if previous_run.is_guarded else '_valid_rows' -%}
    {%- set judged = '_timed_rows' if rule.overrides else rows -%}
    {%- set judged = judged ~ '\n        where is_open or number is not null' if previous_run.exists else judged %}
    -- This is run {{ run }} of final verdicts. {{ resequencer._summary(rule, previous_run) }}
    select * from (
    with {{ resequencer.read_rows(relation, rule, previous_run) }}

    {% if previous_run.is_guarded -%}
    {{ resequencer.rows_unless_all_fail(rule) }}

    {% endif -%}
    {% if previous_run.exists -%}
    {{ resequencer.history_of_open_sequences(rule, previous_run) }}

    {{ resequencer.open_rows_with_history(rule, previous_run) }}

    {% endif -%}
    {% if rule.overrides -%}
    {{ resequencer.timed_rows(rows, rule) }}

    {% endif -%}
    {{ resequencer.judged_rows(judged, dict(rule, bake_us='bake_us') if rule.overrides else rule, previous_run.exists and previous_run) }}

    _verdicts as (

        select
            {{ resequencer.verdict_columns(rule.prefix, 'released_count + accepted_count' if previous_run.exists else 'accepted_count') }},
            {{ resequencer._key_of_open_row(rule, previous_run) }} as {{ names.row_key }},
            if(verdict = 'pending', null, {{ run }}L) as {{ names.settled_run }},
            -- Later runs, status_of_verdicts and gaps_of_verdicts read these columns.
            {{ rule.whole }} as {{ names.number }},
            {%- if rule.is_sorted %}
            given_number as {{ names.sort_key }},
            {%- endif %}
            arrived_us as {{ names.arrived_us }},
            {%- if rule.has_last %}
            if(own_rejection is null and arrived_us = ending.arrival.us and announced_last = ending.number, announced_last, null)
                as {{ names.last_number }},
            {%- else %}
            bigint(null) as {{ names.last_number }},
            {%- endif %}
            {{ resequencer.unannounced_total(rule) or 'bigint(null)' }} as {{ names.total }},
            {{ rule.start or 'bigint(null)' }} as {{ names.start }},
            {{ run }}L as {{ names.run }},
            {{ resequencer._last_load(cursor) | indent(4) }} as {{ names.last_load }},
            {{ resequencer.facts_of_run(rule, previous_run, rows) }} as {{ names.last_run }}
        from _judged
        {%- if previous_run.exists %}
        where is_open
        {%- endif %}

    )

    {{ resequencer.last_select_of_verdicts(guard) }}
    )
{%- endmacro %}

{% macro _summary(rule, previous_run) -%}
    {%- if rule.bake_us is none -%}
        Rows wait forever.
    {%- else -%}
        The bake time is {{ rule.given.bake_time }}, or {{ rule.bake_us }} microseconds.
    {%- endif -%}
    {%- if previous_run.clock_us is not none and previous_run.clock_us > 0 %}
    -- The previous run's clock was {{ resequencer.shown_time(previous_run.clock_us) }}, or {{ previous_run.clock_us }}.
        {%- if previous_run.cursor.load is not none %} Its cursor, the newest load, was {{ previous_run.cursor.load }}.{% endif %}
    {%- endif -%}
{%- endmacro %}

{% macro _key_of_open_row(rule, previous_run) -%}
    {#- SQL over `_judged`. A pending row keeps its key. -#}
    {%- set new_key = resequencer.new_row_key(previous_run.run + 1, rule.content and not rule.content_id) -%}
    {%- if not previous_run.exists -%}{%- do return(new_key) -%}{%- endif -%}
            case
                when stored is null then {{ new_key }}
                {%- if not rule.unique_ids %}
                when stored.is_held and endswith(reason, 'duplicate')
                    then raise_error({{ resequencer.sql_text(resequencer.stored_twice_error()) }} || stored.pending_key)
                {%- endif %}
                else stored.pending_key
            end
{%- endmacro %}

{% macro _last_load(cursor) -%}
    {%- set reached = 'bigint(null)' if cursor.reached is none else cursor.reached ~ 'L' -%}
    {%- if cursor.is_fixed -%}{%- do return(reached) -%}{%- endif -%}
    {%- set passed = resequencer.passed_load('load', cursor.input_type) -%}
    {%- do return(passed if cursor.reached is none else 'greatest(' ~ passed ~ ', ' ~ reached ~ ')') -%}
{%- endmacro %}
