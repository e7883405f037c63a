{% macro plan_of_run(relation, rule) -%}
    {#-
        The `plan`: all that query_of_run needs as constants. It stops at any change of the call or the input that would do harm.
          relation        the rows to read. A full refresh may add the expired rows to the input
          guard           the check of a full refresh, if the query must make it (refresh.sql)
          exists          whether there is a stored table to continue
          names, hashes   see stored_format.sql
          run, clock_us   the number and the clock of the newest run that has written a row. They are 0 and none at first
          run_id          that run's id, if it has one
          timers_from_us  the moment after the clock at which the bake time last changed. No timer ends earlier
          cursor          see loads_to_read
          schema          see input_schema
          rule            the rule with_input_types
          is_guarded      whether the query must stop if no row is valid
          checks_load     whether the query must stop if most of its new rows are bad
          passed_us       see judged_rows
          payload_reach   see edited_loads.sql
          is_idle         whether the run has nothing to write. If it only `may_be_idle`, the query must find that out
          is_small        whether the run is known to have so few rows that one task is quickest
          timers_hash     see idle_run.sql
          summary         the valid_summary, if the query can read it in place of the model's older rows
          has_upkeep      whether the post-hook should compact the model or write its summary
    -#}
    {%- do resequencer.allow_deep_query() -%}
    {%- set refresh = resequencer.refresh_of_verdicts(relation, rule) -%}
    {%- set rows, overrides = refresh.rows, resequencer._typed_overrides(rule.overrides) -%}
    {%- set names, hashes = resequencer.verdict_names(rule.prefix, rule.is_sorted), resequencer.hashes_of_rule(relation, rule) -%}

    {#- What the model has stored. -#}
    {%- set exists = resequencer.is_incremental_model() and is_incremental() -%}
    {%- set types = resequencer.types_of_own_table(names.last_run) if exists else {} -%}
    {%- set stored = resequencer.stored_run(rows, rule, names, types, hashes) -%}
    {%- set judges_passed_rows = rule.clock.follows_data and not rule.is_strict and stored.passed_us is not none -%}
    {%- do stored.update(passed_us=none, has_passed=false) if not (judges_passed_rows and stored.passed_us > stored.clock_us) -%}

    {#- The input's columns. -#}
    {%- set schema = resequencer.input_schema(rows, rule, names, types) -%}
    {%- do resequencer.check_final_model(rule, names, schema.names) -%}
    {%- set sampled = [relation] + ([] if rows is sameas relation else [this]) -%}
    {%- set rule = dict(rule, overrides=overrides, sampled=sampled, text_parts=stored.text_parts, is_first_build=not stored.run) -%}
    {%- set rule = resequencer._typed_rule(rule, rows, schema, types) -%}
    {%- do resequencer.check_stored_rows(stored) -%}
    {%- do resequencer.check_new_columns(schema.types, types) if exists -%}
    {%- do resequencer.allow_new_columns(schema.types, types) if exists -%}
    {%- do resequencer.prepare_databricks_table(types) -%}
    {#- A failure is final, so a wrong argument stops the first run. The query makes this check for a CTE, and after a pre-hook. -#}
    {%- set is_checked = stored.run == 0 and not resequencer.is_partial_run() and not resequencer.has_pre_hook()
        and resequencer.check_valid_rows(rows, rule, stops=resequencer.is_incremental_model(), is_first_run=true) -%}

    {#- The input's rows. -#}
    {%- set cursor = resequencer.loads_to_read(rows, rule, stored, hashes) -%}
    {%- set timers_hash = resequencer.hash_of_timers(rule) -%}
    {%- set is_idle = resequencer.is_idle_run(rule, stored, cursor, timers_hash) -%}
    {%- set rule = dict(rule, clock=resequencer.clock_at_newest(rule.clock, cursor.newest_us)) -%}
    {%- set rule = rule if schema.has_stored_types else resequencer._rule_for_any_type(rule, rows) -%}

    {#- The model's summary. -#}
    {%- set is_idle = is_idle or resequencer.is_partial_run() -%}
    {%- set summary = {} if is_idle else resequencer._summary_of_run(rule, names, types, stored, cursor) -%}

    {%- set has_other_bake_time = stored.run and (stored.bake_us != rule.bake_us or stored.has_overrides or rule.overrides) -%}
    {%- do return({
        'relation': rows,
        'guard': refresh.guard,
        'exists': exists and names.last_run in types,
        'names': names,
        'hashes': hashes,
        'run': stored.run,
        'run_id': stored.id,
        'clock_us': stored.clock_us,
        'timers_from_us': stored.clock_us + 1 if has_other_bake_time else stored.timers_from_us,
        'cursor': dict(cursor, unread_filter='false') if is_idle and stored.run else cursor,
        'schema': schema,
        'rule': rule,
        'is_guarded': stored.run == 0 and resequencer.is_incremental_model() and not is_checked,
        'checks_load': not is_idle and resequencer.may_have_bad_load(rule, cursor),
        'payload_reach': cursor.has_edits and resequencer.reach_of_payload(rule),
        'passed_us': stored.passed_us,
        'is_idle': is_idle,
        'may_be_idle': cursor.rereads and not (cursor.new_rows or cursor.is_split) and stored.pending_count
            and resequencer.has_unchanged_waits(stored, timers_hash),
        'is_small': not cursor.rereads and cursor.new_rows is not none and cursor.new_rows + (stored.pending_count or 0) <= 20000,
        'timers_hash': timers_hash,
        'summary': summary.get('readable'),
        'has_upkeep': summary.get('has_upkeep'),
    }) -%}
{%- endmacro %}

{% macro _summary_of_run(rule, names, types, stored, cursor) -%}
    {#-
        The post-hook knows only the arguments of the parse. A pre-hook could change the model after this check.
        A query that compares the loads itself would repeat that for the summary, which costs more than the summary saves.
    -#}
    {%- if not (resequencer.has_upkeep() and rule.is_as_parsed) -%}{%- do return({}) -%}{%- endif -%}
    {%- set upkeep = resequencer.upkeep_after_run(
        resequencer.format_of_summary(rule, names, types), stored.run, stored.run + 1, cursor.model_rows or stored.table_rows
    ) -%}
    {%- do return({
        'readable': none if resequencer.has_pre_hook() or cursor.open_loads or stored.reopened_count else upkeep.summary,
        'has_upkeep': upkeep.is_due,
    }) -%}
{%- endmacro %}

{% macro _typed_rule(rule, relation, schema, stored_types) -%}
    {%- set rule = resequencer.with_content(rule, schema.types, stored_types) -%}
    {%- if schema.loaded_at -%}
        {%- set arrived_at = schema.loaded_at if rule.arrived_at == rule.loaded_at else rule.arrived_at -%}
        {%- set rule = dict(rule, loaded_at=schema.loaded_at, arrived_at=arrived_at) -%}
    {%- endif -%}
    {%- set stored_names = [] -%}
    {%- for name in schema.names if not stored_types or resequencer.stored_type(name, stored_types) -%}
        {%- do stored_names.append(name) -%}
    {%- endfor -%}
    {%- set rule = dict(rule, columns=resequencer.columns_by_role(rule, stored_names)) -%}
    {%- do return(resequencer.with_input_types(rule, relation, schema.types)) -%}
{%- endmacro %}

{% macro _rule_for_any_type(rule, relation) -%}
    {#- The query converts the values after the union of new and stored rows, which may give them a third type. -#}
    {%- do return(resequencer.with_input_types(rule, relation, {})) -%}
{%- endmacro %}

{% macro _typed_overrides(overrides) -%}
    {#- The overrides with the `types` of their relation, and only the `columns` that it has. A CTE is taken to have all of them. -#}
    {%- if overrides is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set types, columns = resequencer.known_columns(overrides.relation), [] -%}
    {%- for sql in overrides.columns if not types or resequencer.stored_type(modules.re.sub('^`|`(`?)', '\\1', sql), types) -%}
        {%- do columns.append(sql) -%}
    {%- endfor -%}
    {%- do resequencer.check_argument(
        columns and (not types or resequencer.stored_type('bake_time_ms', types)), 'bake_time_overrides', overrides.relation | string,
        'a relation with the column bake_time_ms, and with one or more of: ' ~ overrides.columns | join(', ')
    ) -%}
    {%- do return(dict(overrides, types=types, columns=columns)) -%}
{%- endmacro %}
