{#- The arguments loaded_at and lookback. loads.sql describes a load. -#}

{% macro check_cursor_arguments(loaded_at, lookback, takes_all=false) -%}
    {%- do resequencer.check_sql_argument('loaded_at', loaded_at) -%}
    {%- if lookback is not none -%}
        {%- do resequencer.check_argument(loaded_at, 'loaded_at', none, 'given with lookback') -%}
        {%- do resequencer.check_argument(
            resequencer.lookback_in(lookback, 'string') is not none or (takes_all and lookback == 'all'), 'lookback', lookback,
            ("'all', " if takes_all else '') ~ "a duration such as '10m', or a whole number"
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro load_cursor(relation, loaded_at, lookback, stored_runs, follows_all_loads=false) -%}
    {#- The stored_cursor, after a look at the input. With follows_all_loads, it passes the loads that give the model no row. -#}
    {%- set input_type = resequencer.types_of_expressions(relation, [loaded_at] | select | list).get(loaded_at) -%}
    {%- set cursor = resequencer.stored_cursor(loaded_at, lookback, stored_runs, input_type) -%}
    {%- if not input_type or resequencer.is_partial_run() -%}{%- do return(cursor) -%}{%- endif -%}

    {%- set found = resequencer.check_skipped_loads(relation, loaded_at, cursor) -%}
    {%- do cursor.update(first_load=found.first_load, first_load_rows=found.first_load_rows) -%}
    {%- do return(resequencer.cursor_up_to(cursor, found.newest_load) if follows_all_loads else cursor) -%}
{%- endmacro %}

{% macro stored_cursor(loaded_at, lookback, stored_runs, input_type) -%}
    {#-
        The `cursor` of an incremental model. Each stored run has its `load`, `load_type`, `first_load` and `first_load_rows`.
          load              the newest stored load, or none
          input_type        the type of loaded_at, if it has been looked up
          type              the type of its loads (loads.sql), as far as it is known
          unread_filter     the condition for the input rows that this run reads
          first_load        the lowest load that the model has seen. first_load_rows counts the input's rows up to that load
          reached           the load to store, unless a row has a higher one
          has_passed_loads  whether that is higher than the stored one
    -#}
    {%- set stored = resequencer._newest_run(stored_runs, input_type) -%}
    {%- set type = stored.load_type if stored.load_type == 'time text' else input_type or stored.load_type -%}
    {%- if type -%}{%- do resequencer.check_load_type(type, loaded_at, lookback) -%}{%- endif -%}

    {%- set unread_filter = 'true' if stored.load is none else resequencer.is_from_cursor_on(stored.load, type, loaded_at, lookback) -%}
    {%- do return(dict(
        stored, input_type=input_type, type=type, lookback=lookback, unread_filter=unread_filter,
        reached=stored.load, has_passed_loads=false
    )) -%}
{%- endmacro %}

{% macro cursor_up_to(cursor, newest_load) -%}
    {#- The model's query reads every row that an earlier query has seen, unless a pre-hook replaces the input in between. -#}
    {%- if newest_load is none or resequencer.has_pre_hook() or (cursor.load is not none and newest_load <= cursor.load) -%}
        {%- do return(cursor) -%}
    {%- endif -%}
    {%- do return(dict(cursor, reached=newest_load, has_passed_loads=true)) -%}
{%- endmacro %}

{% macro is_from_cursor_on(load, type, loaded_at, lookback) -%}
    {%- set first = load - resequencer.lookback_in(lookback, type, load) -%}
    {%- set value = resequencer.comparable_load(loaded_at, type) -%}
    {%- if resequencer.is_text_load(type) -%}
        ({{ value }} < {{ first }}) is not true
    {%- else -%}
        ({{ value }} >= {{ resequencer.load_literal(first, type) }} or {{ value }} is null)
    {%- endif -%}
{%- endmacro %}

{% macro check_load_type(type, loaded_at, lookback) -%}
    {%- set is_time = resequencer.is_time_load(type) -%}
    {%- do resequencer.check_argument(
        is_time or resequencer.is_text_load(type) or modules.re.fullmatch(resequencer.whole_number_types(), type), 'loaded_at', loaded_at,
        'a time, a whole number or text. Its type is ' ~ type ~ ', so cast it with string()'
    ) -%}
    {%- do resequencer.check_argument(
        resequencer.lookback_in(lookback, type) is not none, 'lookback', lookback,
        ("a duration such as '10m'" if is_time or type == 'time text' else 'a whole number')
        ~ ', because loaded_at has the type ' ~ type
    ) -%}
{%- endmacro %}

{% macro _newest_run(stored_runs, input_type) -%}
    {#- Numbers, times and text have different units, so a cursor of one kind says nothing about another. -#}
    {%- set newest = {'load': none, 'load_type': none, 'first_load': none, 'first_load_rows': none} -%}
    {%- for run in stored_runs | rejectattr('load', 'none') -%}
        {%- set is_comparable = not input_type or resequencer._kind_of_load(input_type) == resequencer._kind_of_load(run.load_type) -%}
        {%- set is_newer = newest.load is none or [run.load, run.first_load_rows or 0] > [newest.load, newest.first_load_rows or 0] -%}
        {%- if is_comparable and is_newer -%}
            {%- for name in newest | list -%}{%- do newest.update({name: run[name]}) -%}{%- endfor -%}
        {%- endif -%}
    {%- endfor -%}
    {#- Release 0.6.0 has stored times of up to a day ahead. The loads that such a time has hidden lie within the day before it. -#}
    {%- if resequencer.is_time_load(newest.load_type) and newest.load > run_started_at.timestamp() * 1000000 -%}
        {%- do newest.update({'load': newest.load - resequencer.microseconds_of_duration('1d')}) -%}
    {%- endif -%}
    {%- do return(newest) -%}
{%- endmacro %}

{% macro _kind_of_load(type) -%}
    {%- do return('time' if resequencer.is_time_load(type) else 'text' if resequencer.is_text_load(type) else 'number') -%}
{%- endmacro %}
