{% macro query_of_run(plan) -%}
    {#-
        The query of final verdicts, from a plan_of_run. judged_rows has the ordering rules.
        An open row is a new or a pending one. Only open rows are in the result, so dbt's merge changes no settled row.
    -#}
    {%- if plan.is_idle and plan.schema.has_stored_types and not resequencer.is_partial_run() -%}
        {%- do return(resequencer._query_without_rows(plan)) -%}
    {%- endif -%}
    {%- set relation, rule = plan.relation, plan.rule -%}
    {%- set names, cursor, run = plan.names, plan.cursor, plan.run + 1 -%}
    {%- set rows = '_open_rows' if plan.exists else '_guarded_rows' if plan.is_guarded else '_valid_rows' -%}
    {%- set judged = '_timed_rows' if rule.overrides else rows -%}
    {%- set judged = judged ~ '\n        where is_open or number is not null' if plan.exists else judged -%}
    {{ resequencer.note_for_hooks(run, 'final verdicts', plan.has_upkeep, plan.is_small, cursor.has_edits) }}
    -- {{ resequencer._note_on_run(rule, plan) }}
    select * from (
    with {{ resequencer.read_rows(relation, rule, plan) }}

    {% if plan.is_guarded -%}
    {{ resequencer.rows_unless_all_fail(rule) }}

    {% endif -%}
    {% if plan.exists -%}
    {{ resequencer.history_of_open_sequences(rule, plan) }}

    {{ resequencer.open_rows_with_history(rule, plan) }}

    {% endif -%}
    {% if rule.overrides -%}
    {{ resequencer.timed_rows(rows, rule) }}

    {% endif -%}
    {{ resequencer.judged_rows(judged, dict(rule, bake_us='bake_us') if rule.overrides else rule, plan.exists and plan) }}

    {% if plan.checks_load -%}
    {{ resequencer.bad_loads(rule, plan) }}

    {% endif -%}
    _verdicts as (

        select
            {{ resequencer.verdict_columns(rule.prefix, 'released_count + accepted_count' if plan.exists else 'accepted_count') }},
            {{ resequencer._key_of_open_row(rule, plan) }} as {{ names.row_key }},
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
            {{ resequencer._next_run(plan) }} as {{ names.run }},
            {{ resequencer._last_load(cursor) | indent(4) }} as {{ names.last_load }},
            {{ resequencer._facts_of_run(rule, plan, rows) }} as {{ names.last_run }}
        from _judged
        {%- if plan.checks_load %}
        {{ resequencer.join_of_bad_loads('verdict') }}
        {%- endif %}
        {%- if plan.exists %}
        where is_open
        {%- endif %}
        {%- if plan.may_be_idle %}
            -- Without a new row, an edit or a later clock, no pending row can change.
            and (clock_us > {{ plan.clock_us }} or (select count_if(has_changed) > 0 from _open_numbers))
        {%- endif %}

    )

    {{ resequencer.last_select_of_verdicts(plan.guard) }}
    )
{%- endmacro %}

{% macro _query_without_rows(plan) -%}
    {#- A select around the macro may have left out the two columns that no run needs. -#}
    {%- set names, added = plan.names, [] -%}
    {%- for name in names.values() if name != names.get('sort_key') -%}
        {%- set type = {names.settled_at: 'timestamp', names.lateness_ms: 'bigint'}.get(name) -%}
        {%- do added.append(type ~ '(null) as ' ~ name if type else name) -%}
        {%- do added.append(names.sort_key) if name == names.number and plan.rule.is_sorted -%}
    {%- endfor -%}
    {{ resequencer.note_for_hooks(plan.run + 1, 'final verdicts', false, true) }} It has no new row, and no pending row can change.
    select input_row.*, added.*
    from (select {{ plan.schema.input_row }} as input_row from {{ plan.relation }} where false)
    cross join (select {{ added | join(', ') }} from {{ this }}) as added
{%- endmacro %}

{% macro _note_on_run(rule, plan) -%}
    {%- if rule.bake_us is none -%}
        Rows wait forever.
    {%- else -%}
        The bake time is {{ rule.given.bake_time }}, or {{ rule.bake_us }} microseconds.
    {%- endif -%}
    {%- if plan.clock_us is not none and plan.clock_us > 0 %}
    -- The previous run's clock was {{ resequencer.shown_time(plan.clock_us) }}, or {{ plan.clock_us }}.
        {%- if plan.cursor.load is not none %} Its cursor, the newest load, was {{ plan.cursor.load }}.{% endif %}
    {%- endif -%}
{%- endmacro %}

{% macro _key_of_open_row(rule, plan) -%}
    {#- SQL over `_judged`. A pending row keeps its key. -#}
    {%- set new_key = resequencer.new_row_key(plan.run + 1, rule.content and not rule.content_id) -%}
    {%- if not plan.exists -%}{%- do return(new_key) -%}{%- endif -%}
            case
                when stored is null then {{ new_key }}
                {%- if not rule.unique_ids %}
                when goes_on and {{ resequencer.is_held('stored.reason') }} and endswith(reason, 'duplicate')
                    then raise_error({{ resequencer.sql_text(resequencer.stored_twice_error()) }} || stored.open_key)
                {%- endif %}
                else stored.open_key
            end
{%- endmacro %}

{% macro _next_run(plan) -%}
    {#- SQL for the run's number. A refresh or a restore since the plan has removed the previous run, and the merge must then stop. -#}
    {%- if not plan.run or plan.is_idle -%}{%- do return((plan.run + 1) ~ 'L') -%}{%- endif -%}
            (
                select if(count(*) = 0, raise_error({{ resequencer.overtaken_error() }}), {{ plan.run + 1 }}L)
                from (
                    select 1 from {{ this }}
                    where {{ plan.names.run }} = {{ plan.run }}
                        {{- ' and ' ~ resequencer.stored_fact(plan.names.last_run, 'id') ~ ' = ' ~ plan.run_id if plan.run_id }}
                    limit 1
                )
            )
{%- endmacro %}

{% macro _last_load(cursor) -%}
    {%- set reached = 'bigint(null)' if cursor.reached is none else cursor.reached ~ 'L' -%}
    {%- if cursor.is_fixed -%}{%- do return(reached) -%}{%- endif -%}
    {%- set passed = resequencer.passed_load('load', cursor.input_type) -%}
    {%- do return(passed if cursor.reached is none else 'greatest(' ~ passed ~ ', ' ~ reached ~ ')') -%}
{%- endmacro %}

{% macro _facts_of_run(rule, plan, open_rows) -%}
    {#- SQL over `_judged` for `_last_run`. Most facts are known before the query, so no row calls to_json. -#}
    {%- set keys, cursor = resequencer.run_fact_keys(), plan.cursor -%}
    {%- set known, count = {}, 'count_if(is_open)' if plan.exists else 'count(*)' -%}
    {%- for name, value in dict(
        plan.hashes, bake_us=rule.bake_us, timers_from_us=plan.timers_from_us, load_type=cursor.input_type and cursor.type,
        input_checksum=cursor.input_checksum, model_rows=cursor.model_rows, has_overrides=true if rule.overrides else none,
        proof=cursor.proof, timers_hash=plan.timers_hash, is_restamped=cursor.is_restamped or none
    ).items() if value is not none -%}
        {%- do known.update({keys[name]: value}) -%}
    {%- endfor -%}
    {%- set short = '"' ~ keys.id ~ '":' ~ (run_started_at.timestamp() * 1000) | int ~ ',' -%}
    {%- set short = short ~ '"' ~ keys.text_parts ~ '":[' ~ rule.text_parts | join(',') ~ '],' if rule.text_parts else short -%}
            case
                when verdict = 'released' and accepted_count > 1 then '{' -- Writing all facts in every row would be slow.
                else '{{ (known | tojson | string)[:-1] | replace(' ', '') }},'
                    {%- if rule.overrides %}
                    || nvl('"{{ keys.override_us }}":' || override_us || ',', '')
                    {%- endif %}
                    {%- if not cursor.input_type %}
                    || '"{{ keys.load_type }}":"' || {{ resequencer.type_of_load('load') }} || '",'
                    {%- endif %}
                    {%- if execute and not resequencer.model_is_bare_call() %}
                    || '"{{ keys.row_count }}":' || (select {{ count }} from {{ open_rows }}) || ','
                    {%- endif %}
            end
                {%- if plan.exists and rule.content and not rule.content_id %}
                || case when stored is not null and not content <=> {{ resequencer.content_in_key('stored.open_key') }}
                    then nvl('"{{ keys.content }}":"-c' || content || '",', '') else '' end
                {%- endif %}
                {%- if cursor.has_edits %}
                || if(stored.is_pending is false, '"{{ keys.was_failure }}":true,', '')
                {%- endif %}
                || '{{ short }}"{{ keys.clock_us }}":' || clock_us || '}'
{%- endmacro %}
