{% macro start_run() -%}
    {#-
        Runs before the first model of every command (on-run-start). All checks come before any table is changed.
        Only the location of the lake is checked if another project builds only its own models.
    -#}
    {%- do check_lake_location() if execute -%}
    {%- if execute and not _selects_package_nodes() and not is_retry() and flags.WHICH != 'run-operation' -%}
        {%- do return('') -%}
    {%- endif -%}

    {%- do check_spark_version(run_query('select version()').rows[0][0]) if execute -%}
    {%- do validate_settings() -%}

    {%- if execute -%}
        {%- set writes = flags.WHICH in ['run', 'build'] -%}
        {%- do _check_adapter_and_configs(writes) -%}
        {%- do _prepare_session_for_checks() -%}

        {%- do check_owners() if writes -%}
        {%- do register_stored_tables() if writes -%}
        {%- set unnumbered = check_format() -%}
        {%- set last = previous_batch(model_relation('resequencer__ledger')) -%}

        {%- do _check_existing_inputs(last) -%}
        {%- do _check_settings_with_spark() -%}
        {%- do _check_lake(last, writes and not is_empty_run()) -%}
        {%- do restore_tuning() -%}

        {%- do _prepare_lake_for_writes(unnumbered, last) if writes -%}
        {%- do run_cache().pop('results') if awaits_subscriptions() -%}
        {%- do run_cache().update(is_starting=false) -%}

        {#- No end hook cleans up after these commands. -#}
        {%- do restore_loggers() if flags.WHICH in ['compile', 'generate', 'run-operation'] -%}
    {%- endif -%}
{%- endmacro %}

{% macro _selects_package_nodes() -%}
    {#- Whether the command has selected any node of this package. -#}
    {%- for resource in selected_resources if resource.split('.')[1] == 'resequencer' -%}
        {%- do return(true) -%}
    {%- endfor -%}
    {%- do return(false) -%}
{%- endmacro %}

{% macro _check_adapter_and_configs(writes) -%}
    {%- do check_statement_text() if adapter.type() not in ['spark', 'sparksession'] -%}
    {%- do check_file_format() -%}
    {%- do check_enabled_models() -%}
    {%- if writes and flags.FULL_REFRESH and not is_full_refresh() -%}
        {%- do log('resequencer: The ledger is not rebuilt, because the config full_refresh is false.', info=true) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _prepare_session_for_checks() -%}
    {%- do _note_view_settings() -%}

    {#- dbt skips the end hook if the start hook fails, so setting_error restores the session. -#}
    {%- do run_cache().update(is_starting=true) -%}
    {%- do tune_spark_for_rows(0) -%}

    {#- The end hook restores the required settings. -#}
    {%- do run_cache().pop('required by ' ~ thread_id) -%}
    {%- do mute_false_warnings() -%}
{%- endmacro %}

{% macro _check_existing_inputs(last) -%}
    {#- Checks the sources of messages, outcomes and actions. A table that this run builds is checked later. -#}
    {%- set checked = settings() -%}
    {%- do _check_arrivals(last) if _can_be_checked(arrivals_table_name() or checked.landing.relation) -%}
    {%- for input in [checked.deliveries, checked.actions] if input is not none and _can_be_checked(input.relation) -%}
        {%- do check_input(input) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _prepare_lake_for_writes(unnumbered, last) -%}
    {#- Changes the stored tables, once all checks have passed. `unnumbered` is the result of check_format. -#}
    {%- if not is_empty_run() -%}
        {%- do migrate_lake(unnumbered, last) -%}
        {%- do delete_outdated_set_aside_rows() -%}
    {%- endif -%}
    {%- do create_messagebox() if has_subscriptions() -%}
{%- endmacro %}

{% macro end_run() -%}
    {#-
        Runs after the last model (on-run-end). It also cleans up after models that have failed. dbt compile may call it
        at any time.
    -#}
    {%- if execute and 'view_settings' in run_cache() and flags.WHICH not in ['compile', 'generate'] -%}
        {%- do log_batch() -%}
        {%- do restore_loggers() -%}
        {%- do restore_spark_conf() -%}
        {%- for failed in run_cache().get('steps', {}) | list -%}{%- do drop_steps(failed) -%}{%- endfor -%}
        {%- do drop_landing_tables() -%}
    {%- endif -%}
{%- endmacro %}

{% macro _note_view_settings() -%}
    {#- A view keeps these settings of the session, so it is created again if one changes. -#}
    {%- set kept = [] -%}
    {%- set pattern = 'spark.sql.(session.timeZone|timestampType|legacy.timeParser)' -%}
    {%- for row in run_query('set').rows if modules.re.match(pattern, row[0]) -%}
        {%- do kept.append(row | join('=')) -%}
    {%- endfor -%}
    {%- do run_cache().update(view_settings=kept | sort) -%}
{%- endmacro %}

{% macro validate_settings() -%}
    {#- The checks of the settings that need no Spark. -#}
    {%- do check_variable_names() -%}
    {%- set checked = settings() -%}
    {%- do check_extra_views() -%}
    {%- do warn_of_unscoped_properties(forwarding_rules()) -%}

    {%- if checked.advice and is_empty_run() and flags.WHICH in ['run', 'build'] -%}
        {%- do setting_error(
            'resequencer__advice', 'is true, so --empty or --sample would erase the advice', 'set it to false for this run'
        ) -%}
    {%- endif -%}
    {%- if checked.batch is not none and flags.WHICH in ['run', 'build'] -%}
        {%- do setting_error(
            'resequencer__batch',
            'is set, but dbt run and dbt build always decide a new batch',
            'remove it, or use it with dbt show or dbt compile'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro check_arrivals_model() -%}
    {#- For the model that reads the arrivals' table: depends on it, and checks it once this run has built it. -#}
    {%- for name in ['arrivals_relation', 'landing', 'subscriptions'] -%}
        {%- do depend_on_table('resequencer__' ~ name) -%}
    {%- endfor -%}
    {%- if execute and is_built_in_this_run(arrivals_table_name() or settings().landing.relation) -%}
        {%- do _check_arrivals(previous_batch(model_relation('resequencer__ledger'))) -%}
    {%- endif -%}
{%- endmacro %}

{% macro check_input_models() -%}
    {#- The same for the tables of outcomes and actions. -#}
    {%- do depend_on_table('resequencer__subscriptions') -%}
    {%- for input in [settings().deliveries, settings().actions] if input is not none -%}
        {%- do depend_on_table(input.setting) -%}
        {%- do check_input(input) if execute and is_built_in_this_run(input.relation) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro check_subscriptions_model() -%}
    {#- The same for the table of subscriptions. -#}
    {%- do depend_on_table('resequencer__subscriptions') -%}
    {%- if execute and settings().subscriptions is mapping
        and is_built_in_this_run(settings().subscriptions.relation) -%}
        {%- do _check_settings_with_spark() -%}
        {%- do _check_lake(previous_batch(model_relation('resequencer__ledger')), writes=true) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _can_be_checked(table) -%}
    {%- do return(not is_built_in_this_run(table) and not is_never_built(table)) -%}
{%- endmacro %}

{% macro _check_arrivals(last) -%}
    {#- Checks that Spark can read the messages, and that they continue those of the ledger's previous_batch. -#}
    {%- set checked = settings() -%}
    {%- if checked.arrivals_relation is not none -%}
        {%- set query -%}
            select {{ checked.arrivals_cursor }} from {{ checked.arrivals_relation }}
        {%- endset -%}
        {%- set problem = query_error(query) -%}
        {%- if problem is not none -%}
            {%- do setting_error(
                'resequencer__arrivals_relation',
                'cannot be read: ' ~ problem,
                'use an existing table or view that has the column named in resequencer__arrivals_cursor'
            ) -%}
        {%- endif -%}
        {%- do check_columns(record_fields()) -%}
        {%- do check_lookback() -%}
    {%- elif checked.landing.format == 'table' -%}
        {%- do check_partitioned_table(checked.landing) -%}
    {%- elif checked.landing.format == 'delta' -%}
        {%- do check_delta_table(checked.landing) -%}
    {%- elif checked.landing.format != 'kafka' -%}
        {%- do check_landing(checked.landing, 'resequencer__arrivals') -%}
        {%- do check_records_expression(checked.landing) -%}
    {%- endif -%}

    {%- if checked.arrivals_relation is none and checked.landing.schema is not none -%}
        {%- do schema_fields(checked.landing.schema) -%}
    {%- endif -%}
    {%- do check_passthrough() -%}

    {%- do check_position_kind(model_relation('resequencer__ledger'), last) if last is not none -%}
    {%- if flags.WHICH in ['run', 'build'] and not is_empty_run() -%}
        {%- set read = newest_messagebox_batch() if has_subscriptions() else last -%}
        {%- do check_messagebox(read, is_full_refresh()) if has_subscriptions() -%}
        {%- if read and is_full_refresh() and checked.arrivals_relation is not none -%}
            {%- do check_table_has_read_rows(read, routed_positions() if has_subscriptions() else none) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_settings_with_spark() -%}
    {#- Checks the patterns, times and SQL expressions in the settings. -#}
    {%- set checked = settings() -%}
    {%- set setting = 'resequencer__subscriptions' if has_subscriptions() else 'resequencer__rulesets' -%}
    {%- do check_patterns(checked.rulesets, setting) -%}
    {%- do check_subscriptions(subscription_definitions() or []) -%}
    {%- do warn_of_missing_deliveries(subscription_definitions() or []) -%}
    {%- do _check_message_expressions(_message_expressions(checked)) -%}
    {%- do _check_advice_settings(checked) if checked.advice and checked.python_models -%}
{%- endmacro %}

{% macro _check_lake(last, writes) -%}
    {#- Checks that the settings fit what earlier runs have stored. `last` is the ledger's previous_batch. -#}
    {%- set ledger, routed_to = model_relation('resequencer__ledger'), (last or {}).get('routed_to') -%}
    {#- With as_of: newest, the clock is computed after the ingest. -#}
    {%- do run_clock(last) if clock_choice() != 'newest' -%}

    {%- if has_subscriptions() and not is_full_refresh() -%}
        {%- do check_rebuilt_together(model_relation('resequencer__messagebox'), routed_to) -%}
    {%- endif -%}
    {%- do check_no_table_lost(ledger, last) if last is not none -%}
    {%- if has_subscriptions() and writes and not awaits_subscriptions() -%}
        {%- do check_ordered_subscriptions(newest_messagebox_batch(), routed_to) -%}
    {%- endif -%}

    {%- if last is not none and not is_full_refresh() -%}
        {%- do check_stored_columns(last, writes) -%}
        {%- do check_order_groups(ledger, last) if not awaits_subscriptions() -%}
    {%- elif last is not none -%}
        {%- do check_history_is_complete(ledger) -%}
    {%- endif -%}

    {%- if not writes and is_format_1(last) -%}
        {%- do setting_error(ledger | string, 'is stored in format 1', 'call dbt run once, which migrates it') -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_advice_settings(checked) -%}
    {#-
        Checks the settings of the history models that need Spark: the times, and the sequence class over the ledger's
        columns.
    -#}
    {%- for bound in ['what_if_from', 'what_if_to'] if checked[bound] is not none -%}
        {%- do _check_what_if_time('resequencer__' ~ bound, checked[bound]) -%}
    {%- endfor -%}
    {%- do _check_sequence_class(checked.sequence_class) if checked.sequence_class is not none -%}

    {%- set attempts = checked.throughput.attempts if checked.throughput else none -%}
    {%- do _check_attempts(attempts) if attempts is not none and _can_be_checked(attempts) -%}
{%- endmacro %}

{% macro _check_what_if_time(setting, time) -%}
    {%- set query -%}
        select {{ as_utc_timestamp(sql_text(time)) }} is not null
    {%- endset -%}

    {%- if not run_query(query).rows[0][0] -%}
        {%- do setting_error(
            setting,
            'is ' ~ time | tojson ~ ', which is not a valid time',
            'use a timestamp such as 2026-01-31T12:00:00Z'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_sequence_class(expression) -%}
    {%- set code = modules.re.sub('(?s)' ~ string_literal_pattern(), ' ', expression) -%}
    {%- set contents = modules.re.search('(?i)\\b(properties|body|raw_record)\\b', code) -%}
    {%- if has_subscriptions() and contents -%}
        {%- do setting_error(
            'resequencer__sequence_class',
            'reads ' ~ contents.group(1)
            ~ ', but with resequencer__subscriptions that column is in resequencer__arrivals only',
            'use a SQL expression over the other columns of the ledger, such as ruleset, sequence_id or message_type'
        ) -%}
    {%- endif -%}

    {%- set problem = _message_expression_error(expression) -%}
    {%- if problem is not none -%}
        {%- do setting_error(
            'resequencer__sequence_class',
            'cannot be read: ' ~ problem,
            "use a SQL expression over the ledger's columns, such as properties['tenant']"
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_attempts(attempts) -%}
    {#- Checks that Spark can read resequencer__throughput.attempts. -#}
    {%- set query -%}
        select message_id, cast(sent_at as timestamp), cast(`at` as timestamp), cast(outcome as string) from {{ attempts }}
    {%- endset -%}

    {%- set problem = query_error(query) -%}
    {%- if problem is not none -%}
        {%- set remedy = 'use an existing table or view with the columns message_id, sent_at, at and outcome' -%}
        {%- do setting_error('resequencer__throughput.attempts', 'cannot be read: ' ~ problem, remedy) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_message_expressions(expressions) -%}
    {#-
        Checks that Spark can read expressions over a message's columns. They are given by the name of their setting.
    -#}
    {%- for setting in expressions -%}
        {%- set problem = _message_expression_error(expressions[setting]) -%}
        {%- if problem is not none -%}
            {%- do setting_error(
                setting,
                'cannot be read: ' ~ problem,
                "use a SQL expression over the columns of a message, such as properties['device']"
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _message_expressions(checked) -%}
    {#-
        The settings that are expressions over a message's columns and differ from their default: {name: expression}.
    -#}
    {%- set expressions = {} -%}
    {%- if checked.producer != "properties['producer']" -%}
        {%- do expressions.update({'resequencer__producer': checked.producer}) -%}
    {%- endif -%}
    {%- for pipeline in checked.pipelines if pipeline.message_type is not none -%}
        {%- set setting = 'resequencer__pipelines ' ~ pipeline.name ~ '.message_type' -%}
        {%- do expressions.update({setting: pipeline.message_type}) -%}
    {%- endfor -%}
    {%- set defaults = settings_table().settings.resequencer__publisher.preset -%}
    {%- for field, expression in checked.publisher.items() if expression != defaults[field] -%}
        {%- do expressions.update({'resequencer__publisher.' ~ field: expression}) -%}
    {%- endfor -%}
    {%- do return(expressions) -%}
{%- endmacro %}

{% macro _message_expression_error(expression) -%}
    {#- Spark's error for a per-row expression over the ledger's columns and the message's origin, or none. -#}
    {%- set columns = [] -%}
    {%- for name, type in row_fields().ledger.items() -%}
        {%- do columns.append('cast(null as ' ~ type ~ ') as ' ~ name) -%}
    {%- endfor -%}
    {%- if has_subscriptions() -%}
        {%- do columns.extend(['cast(null as string) as entity', 'cast(null as string) as file_path']) -%}
    {%- endif -%}

    {#-
        The expression is selected next to a column, so an aggregate fails. It is passed as a string, so a syntax error
        is reported like an analysis error.
    -#}
    {%- set query -%}
        select message_id, cast(({{ expression }}) as string) from (select {{ columns | join(', ') }})
    {%- endset -%}
    {%- set problem = query_error('execute immediate ' ~ sql_text(query)) -%}
    {%- do return(none if problem is none else problem.split('== SQL')[0] | trim) -%}
{%- endmacro %}

{% macro check_spark_version(version) -%}
    {#-
        The models use `* except`, SQL scripts and the UTF-8 functions. `version` is the answer of Spark's version().
    -#}
    {%- if version.split('.')[0] | int(4) < 4 -%}
        {%- do setting_error(
            'Spark', 'has version ' ~ version.split()[0] ~ ', but resequencer needs Spark 4', 'use Spark 4.0 or later'
        ) -%}
    {%- endif -%}
{%- endmacro %}
