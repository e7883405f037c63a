{% macro validate_settings() -%}
    {#-
        Runs before the first model of every invocation (on-run-start). An invalid setting stops the run here, before anything is written.
        Only the location of the lake is checked if another project builds only its own models.
    -#}
    {%- do check_lake_location() if execute -%}
    {%- set ours = [] -%}
    {%- for resource in selected_resources if resource.split('.')[1] == 'resequencer' -%}{%- do ours.append(resource) -%}{%- endfor -%}
    {%- if execute and not ours and flags.WHICH != 'run-operation' -%}{%- do return('') -%}{%- endif -%}
    {%- do check_variable_names() -%}
    {%- set checked = settings() -%}
    {%- do warn_of_retired_settings() -%}
    {%- do warn_of_unscoped_properties(forwarding_rules()) -%}
    {%- if checked.batch is not none and flags.WHICH in ['run', 'build'] -%}
        {%- do setting_error(
            'resequencer__batch',
            'is set, but dbt run and dbt build always decide a new batch',
            'remove it, or use it with dbt show or dbt compile'
        ) -%}
    {%- endif -%}
    {%- if execute -%}
        {%- do check_file_format() -%}
        {%- do compile_if_worthwhile(0) -%}
        {%- set writes = flags.WHICH in ['run', 'build'] -%}
        {%- do register_stored_tables() if writes -%}
        {%- set unnumbered = check_format() -%}
        {%- if checked.arrivals_relation is not none -%}
            {%- set problem = query_error('select ' ~ checked.arrivals_cursor ~ ' from ' ~ checked.arrivals_relation) -%}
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
            {%- do check_partitioned(checked.landing) -%}
        {%- elif checked.landing.format != 'kafka' -%}
            {%- do check_landing(checked.landing, 'resequencer__arrivals') -%}
            {%- do check_records(checked.landing) -%}
        {%- endif -%}
        {%- if checked.arrivals_relation is none and checked.landing.schema is not none -%}
            {%- do check_columns(record_fields()) -%}
        {%- endif -%}
        {%- do check_passthrough() -%}
        {%- for input in [checked.deliveries, checked.actions] if input is not none -%}
            {%- do check_input(input) -%}
        {%- endfor -%}
        {%- do check_patterns(
            checked.rulesets, 'resequencer__rulesets' if checked.subscriptions is none else 'resequencer__subscriptions'
        ) -%}
        {%- do check_subscriptions(subscription_definitions() or []) -%}
        {%- do warn_of_unreported(subscription_definitions() or []) -%}
        {%- do check_expressions(_message_expressions(checked)) -%}
        {%- if checked.advice and checked.python_models -%}
            {%- do check_history(checked) -%}
        {%- endif -%}
        {%- set ledger = model_relation('resequencer__ledger') -%}
        {%- set last = previous_batch(ledger) -%}
        {#- With as_of: newest, the clock is computed after the ingest. -#}
        {%- if checked.as_of != 'newest' -%}{%- do run_clock(last) -%}{%- endif -%}
        {%- if has_subscriptions() and not flags.FULL_REFRESH -%}
            {%- do check_rebuilt_together(model_relation('resequencer__messagebox'), (last or {}).get('routed_to')) -%}
        {%- endif -%}
        {%- if last is not none -%}
            {%- do check_arrivals_by(ledger, last) -%}
            {%- do check_no_table_lost(ledger, last) -%}
        {%- endif -%}
        {%- set routes = checked.subscriptions is not none and writes -%}
        {%- set routed = newest_messagebox_batch() if routes else none -%}
        {%- if routes -%}
            {%- do check_ordered_subscriptions(routed, (last or {}).get('routed_to')) -%}
        {%- endif -%}
        {%- if last is not none and not flags.FULL_REFRESH -%}
            {%- do check_ledger_columns(ledger, last) -%}
            {%- do check_order_groups(ledger, last) -%}
        {%- elif last is not none -%}
            {%- do check_nothing_forgotten(ledger) -%}
        {%- endif -%}
        {%- do compile_again() -%}
        {%- if writes -%}
            {%- do migrate_lake(unnumbered, last) -%}
        {%- elif is_format_1(last) -%}
            {%- do setting_error(ledger | string, 'is stored in format 1', 'call dbt run once, which migrates it') -%}
        {%- endif -%}
        {%- if routes -%}
            {%- do check_messagebox(routed, flags.FULL_REFRESH) -%}
            {%- do make_messagebox() -%}
        {%- endif -%}
        {%- do prepare_passthrough(ledger, last) if writes -%}
        {%- do try_set_aside_again() -%}
    {%- endif -%}
{%- endmacro %}
