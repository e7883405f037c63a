{% macro configure_final_model(relation, store, rule, arguments) -%}
    {#- dbt adds meta entries and hooks to those of the user. So every model of final verdicts gets both, also without `store`. -#}
    {%- do resequencer.configure_store(store, '_row_key', resequencer._layout_of_verdicts(store, rule) if not execute else {}) -%}
    {%- if resequencer.is_parsing_model() -%}
        {#- The operations read the arguments, and state:modified compares them. A time that is given for one run is no edit. -#}
        {%- set noted = dict(arguments, as_of='newest' if rule.clock.follows_data else none) -%}
        {#- The parse cannot name a subquery's table, because a ref() then gives this model itself. -#}
        {%- set name = none if relation is not string else 'subquery' if '(' in relation and this | string in relation else relation -%}
        {%- set input = {'name': name, 'loaded_at': rule.loaded_at} -%}
        {%- do resequencer.configure_meta({'resequencer_arguments': noted, 'resequencer_input': input}) -%}
        {%- do config(post_hook=[
            '{{ resequencer.drop_copy_of_model() }}', '{{ resequencer.print_run_counts() }}', '{{ resequencer.keep_model_quick() }}',
        ]) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _layout_of_verdicts(store, rule) -%}
    {#- The configs that keep runs fast as the table grows. -#}
    {%- set names, written = resequencer.verdict_names(rule.prefix), resequencer.configs_in_model() -%}
    {#- Delta refuses statistics for a partition column, and for a column that a select around the macro leaves out. -#}
    {%- set times, plain_times = [rule.loaded_at, resequencer.model_is_bare_call() and rule.arrived_at], [] -%}
    {%- for sql in times | select if 'partition_by' not in written and modules.re.fullmatch('(?i)(?!current_)[a-z_]\\w*', sql) -%}
        {%- do plain_times.append(sql) -%}
    {%- endfor -%}

    {%- set layout = {'partition_by': names.verdict} if resequencer.sets_layout() else {} -%}
    {%- if store != 'iceberg' and not written | select('in', ['file_format', 'predicates', 'target_alias']) | list -%}
        {%- do layout.update(incremental_predicates=[resequencer.safe_predicates('DBT_INTERNAL_DEST', names)[0]]) -%}
    {%- endif -%}
    {%- do return(dict(layout, **resequencer.statistics_config(store, [names.run, names.settled_run, names.settled_at], plain_times))) -%}
{%- endmacro %}

{% macro safe_predicates(alias, names) -%}
    {#- The merge finds a corrected failure only with the first one. -#}
    {%- set verdict = alias ~ '.' ~ names.verdict -%}
    {%- do return([verdict ~ " in ('pending', 'failure')", verdict ~ " = 'pending'"]) -%}
{%- endmacro %}
