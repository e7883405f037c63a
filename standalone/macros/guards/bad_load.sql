{#- A few bad rows get their verdict, and the run goes on. If most rows of a load are bad, the run stops before it writes. -#}

{% macro handful() -%}
    {#- This many bad rows are no bad load. -#}
    {%- do return(9) -%}
{%- endmacro %}

{% macro accepts_bad_load() -%}
    {%- set choice = var('resequencer__accept_bad_load', false) -%}
    {%- if choice is not boolean -%}
        {%- do exceptions.raise_compiler_error(
            'The variable resequencer__accept_bad_load is ' ~ choice | pprint ~ ', but it must be true or false.'
        ) -%}
    {%- endif -%}
    {%- do return(choice) -%}
{%- endmacro %}

{% macro bad_load_error(bad_count, row_count, cause) -%}
    {#- SQL for the error, from SQL for its parts. -#}
    'Most rows of a load are bad: ' || {{ bad_count }} || ' of ' || {{ row_count }} || '. ' || {{ cause }}
                || {{ resequencer.sql_text(
                    " Nothing is written. Fix: correct the input or the call. To accept the load, run once with --vars"
                    ~ " '{resequencer__accept_bad_load: true}'."
                ) }}
{%- endmacro %}

{% macro join_of_bad_loads(column) -%}
    {#- Stops at an `error` in the step `_bad_loads`. Without a `column` of the other side, Spark would wrap it in a long stack trace. -#}
    inner join (select max(error) as _error from _bad_loads)
            on if(_error is null, true, raise_error(_error || left(nvl(string({{ column }}), ''), 0)))
{%- endmacro %}
