{% macro log_progress(text) -%}
    {#- Logs the progress of a long run, with the seconds since its start and since the previous step. -#}
    {%- if execute -%}
        {%- set seconds, before = _seconds_of_run(), run_cache().get('progress_seconds', 0) -%}
        {%- do run_cache().update(progress_seconds=seconds) -%}
        {%- if is_long_run() -%}
            {%- do log('resequencer, after %.0f s (+%.1f): ' | format(seconds, seconds - before) ~ text, info=true) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro is_long_run() -%}
    {#-
        Whether this run is long enough to log its progress (resequencer__progress_after), and logging is on. A shorter run logs only its
        counts.
    -#}
    {%- do return(execute and not flags.QUIET and _seconds_of_run() * 1000000 >= settings().progress_after_us) -%}
{%- endmacro %}

{% macro _seconds_of_run() -%}
    {#- The seconds since this dbt command started. -#}
    {%- do return((modules.datetime.datetime.now(modules.pytz.utc) - run_started_at).total_seconds()) -%}
{%- endmacro %}
