{% macro previous_verdict_run(relation, rule, hashes) -%}
    {#-
        The `previous_run`: the facts that the query of final_verdicts needs as constants. It stops at any change that would do harm.
          exists          whether there is a stored table to continue
          names, hashes   see stored_format.sql
          run, clock_us   the number and the clock of the newest run that has written a row. They are 0 and none at first
          timers_from_us  the moment after the clock at which the bake time last changed. No timer ends earlier
          cursor          see loads_to_read
          schema          see input_schema
          rule            the rule with_input_types
          is_guarded      whether the query must stop if no row is valid
    -#}
    {%- set names = resequencer.verdict_names(rule.prefix, rule.is_sorted) -%}
    {%- do resequencer.check_first_build() -%}
    {%- set exists = resequencer.is_incremental_model() and is_incremental() -%}
    {%- set types = resequencer.types_of_own_table(names.last_run) if exists else {} -%}
    {%- do resequencer._check_stored_arguments(relation, rule, types) if names.last_run in types -%}
    {%- set fixed_clock = not rule.clock.is_current_time and (rule.clock.constant or rule.clock.given) -%}
    {%- set is_fixed_clock = fixed_clock and resequencer.can_be_queried(this, [fixed_clock]) -%}
    {%- set load = resequencer.load_number(rule.loaded_at, types.get(rule.loaded_at)) -%}
    {%- set stored = resequencer.newest_verdict_run(this if names.last_run in types else none, names, {
        'given_clock_us': resequencer.microseconds_of_time(fixed_clock) if is_fixed_clock else 'bigint(null)',
        'highest_load': 'max(' ~ load ~ ')' if resequencer.can_be_queried(this, [rule.loaded_at]) else 'bigint(null)',
    }) -%}
    {%- if stored.run -%}{%- do resequencer._check_continuation(stored, hashes, rule) -%}{%- endif -%}

    {%- set schema = resequencer.input_schema(relation, rule, names, types) -%}
    {%- do resequencer.check_final_model(rule, names, schema.names) -%}
    {%- set rule = resequencer.with_content(rule, schema.types, types) -%}
    {%- if schema.loaded_at -%}
        {%- set arrived_at = schema.loaded_at if rule.arrived_at == rule.loaded_at else rule.arrived_at -%}
        {%- set rule = dict(rule, loaded_at=schema.loaded_at, arrived_at=arrived_at) -%}
    {%- endif -%}
    {%- set rule = resequencer.with_input_types(dict(rule, text_parts=stored.text_parts), relation, schema.types) -%}
    {%- do resequencer.check_stored_rows(stored) -%}
    {%- do resequencer.check_new_columns(schema.types, types) if exists -%}
    {#- A failure is final, so a wrong argument stops the first run. The query makes this check for a CTE, and after a pre-hook. -#}
    {%- set is_checked = stored.run == 0 and not resequencer.is_partial_run() and not resequencer.has_pre_hook()
        and resequencer.check_valid_rows(relation, rule, stops=resequencer.is_incremental_model(), is_first_run=true) -%}

    {%- set load_type = rule.types.get(rule.loaded_at) -%}
    {%- set equal_runs = [stored] | selectattr('input_config_hash', 'eq', hashes.input_config_hash) | list -%}
    {%- set cursor = resequencer.stored_cursor(rule.loaded_at, rule.lookback, equal_runs, load_type) -%}
    {%- set can_compare = resequencer.can_be_queried(relation, rule.sequence + [rule.number, rule.arrived_at, rule.loaded_at]) -%}
    {%- set cursor = resequencer.loads_to_read(relation, rule, stored, cursor, can_compare) -%}
    {%- set rule = dict(rule, clock=resequencer.clock_at_newest(rule.clock, cursor.newest_us)) -%}
    {#- The query converts the values after the union of new and stored rows, which may give them a third type. -#}
    {%- set rule = rule if schema.has_stored_types else resequencer.with_input_types(rule, relation, {}) -%}

    {%- set timers_from_us = stored.timers_from_us -%}
    {%- if stored.run and (stored.bake_us != rule.bake_us or stored.has_overrides or rule.overrides) -%}
        {%- set timers_from_us = stored.clock_us + 1 -%}
    {%- endif -%}

    {%- do return({
        'exists': exists and names.last_run in types,
        'names': names,
        'hashes': hashes,
        'run': stored.run,
        'clock_us': stored.clock_us,
        'timers_from_us': timers_from_us,
        'cursor': cursor,
        'schema': schema,
        'rule': rule,
        'is_guarded': stored.run == 0 and resequencer.is_incremental_model() and not is_checked,
    }) -%}
{%- endmacro %}

{% macro newest_verdict_run(table, names, more={}) -%}
    {#-
        The run_fact_keys of the newest run in a table, or in none. It adds the run's number, its `load`, its `stored_rows`,
        all `table_rows`, and the aggregates {name: SQL} in `more` over the run's rows.
        Delta answers the first query from its statistics, and skips the files of other runs in the second.
    -#}
    {%- set stored = {'run': 0, 'load': none, 'table_rows': 0} -%}
    {%- for name in resequencer.run_fact_keys() -%}{%- do stored.update({name: none}) -%}{%- endfor -%}
    {%- set run, table_rows = run_query('select max(' ~ names.run ~ '), count(*) from ' ~ table).rows[0] if table else [none, 0] -%}
    {%- if run is none -%}{%- do return(stored) -%}{%- endif -%}

    {%- set query -%}
        select
            {%- for name, sql in more.items() %}
            {{ sql }} as {{ name }},
            {%- endfor %}
            max({{ names.last_load }}) as load,
            max_by({{ names.last_run }}, length({{ names.last_run }})) as facts,
            count(*) as stored_rows
        from {{ table }}
        where {{ names.run }} = {{ run | int }}
    {%- endset -%}
    {%- set found = resequencer.first_row(query) -%}
    {%- set facts = fromjson(found.pop('facts')) -%}
    {%- for name, key in resequencer.run_fact_keys().items() -%}{%- do stored.update({name: facts.get(key)}) -%}{%- endfor -%}
    {%- do stored.update(text_parts=stored.text_parts or []) -%}
    {%- do return(dict(stored, run=run | int, table_rows=table_rows | int, **found)) -%}
{%- endmacro %}

{% macro _check_stored_arguments(relation, rule, types) -%}
    {#- These arguments may change, and the query computes them over the stored rows, too. -#}
    {%- set plain = ([rule.loaded_at] + rule.tiebreak + rule.content_id) | map('trim', '`') -%}
    {%- for name in plain if resequencer.is_building() and not resequencer.stored_type(name, types) -%}
        {%- if modules.re.fullmatch('\\w+', name) and resequencer.stored_type(name, resequencer.known_columns(relation)) -%}
            {%- do exceptions.raise_compiler_error(
                'An argument names the column ' ~ name ~ ', which ' ~ model.name ~ ' has not stored yet.'
                ~ ' Fix: run it once with the earlier arguments, or with --full-refresh.'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_continuation(stored, hashes, rule) -%}
    {#- The definition is unknown if a user has deleted the rows that had it. -#}
    {%- for name in hashes.definition if stored.definition and hashes.definition[name] != stored.definition.get(name) -%}
        {%- do exceptions.raise_compiler_error(
            'The argument ' ~ name ~ ' of ' ~ model.name ~ ' has changed, which could contradict its stored verdicts.'
            ~ ' Fix: restore it, or run this model once with --full-refresh.'
        ) -%}
    {%- endfor -%}

    {#- A row that is read again is recognized by its load, so the stored rows need one under the new argument, too. -#}
    {%- if hashes.loaded_at_hash != stored.loaded_at_hash and resequencer.is_building() -%}
        {%- set argument = 'arrived_at' if rule.loaded_at == rule.arrived_at else 'loaded_at' -%}
        {%- set had_time = ' and ' ~ rule.prefix ~ '_arrived_us is not null' if argument == 'arrived_at' else '' -%}
        {%- if run_query('select 1 from ' ~ this ~ ' where (' ~ rule.loaded_at ~ ') is null' ~ had_time ~ ' limit 1').rows -%}
            {%- do exceptions.raise_compiler_error(
                'The argument ' ~ argument ~ ' of ' ~ model.name ~ ' has changed, and is null in stored rows.'
                ~ ' They would get a second verdict. Fix: restore it, or update those rows with the values that the input has.'
            ) -%}
        {%- endif -%}
    {%- endif -%}

    {%- if stored.given_clock_us is not none and stored.given_clock_us < stored.clock_us -%}
        {%- do exceptions.raise_compiler_error(
            'The argument as_of of ' ~ model.name ~ ' is ' ~ rule.given.as_of ~ ', but an earlier run had a later clock.'
            ~ ' Fix: give that time or a later one, because the clock never goes back.'
        ) -%}
    {%- elif stored.clock_us > (run_started_at.timestamp() + 3600) * 1000000 and rule.given.as_of in [none, 'now', 'newest'] -%}
        {%- do resequencer.warn_of_input(
            'An earlier as_of has set the clock into the future, and the clock never goes back. No timer ends until then.'
            ~ ' Fix: restore the table to its version before that run.'
        ) -%}
    {%- endif -%}
{%- endmacro %}
