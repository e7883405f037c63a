{% macro call_in_package(macro) -%}
    {#- Calls a macro from another project's model. There, dbt knows the package's macros only by their full names. -#}
    {%- set hidden = {} -%}
    {%- for name in resequencer -%}
        {%- do hidden.update({name: context[name]}) if name in context -%}
        {%- do context.update({name: resequencer[name]}) -%}
    {%- endfor -%}
    {%- set result = macro(*varargs) -%}
    {%- do context.update(hidden) -%}
    {%- do return(result) -%}
{%- endmacro %}

{% macro check_state_model(key, definitions, added_columns, user_columns=none) -%}
    {#-
        Checks an incremental model as check_merge_config does. Only changed sequences are computed again,
        so each stored row must have one of the `definitions`, which are hashes of the arguments.
    -#}
    {%- do check_merge_config(key, added_columns, user_columns or added_columns) -%}
    {%- do _check_refresh_of_ruleset() -%}
    {%- if not is_incremental() -%}{%- do return(none) -%}{%- endif -%}
    {%- if run_query('select 1 from ' ~ this ~ ' where _definition not in (' ~ definitions | join(', ') ~ ') limit 1').rows -%}
        {%- do exceptions.raise_compiler_error(changed_arguments_error()) -%}
    {%- endif -%}
    {%- if hides_stored_rows(key) -%}
        {%- set columns = key | join(', ') -%}
        {%- set query = 'select to_json(struct(' ~ columns ~ ')) from ' ~ this ~ ' group by ' ~ columns ~ ' having count(*) > 1 limit 1' -%}
        {%- for row in run_query(query).rows -%}{%- do exceptions.raise_compiler_error(stored_twice_error() ~ row[0]) -%}{%- endfor -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_refresh_of_ruleset() -%}
    {#- The ledger must still have each message that a replaced table remembers. -#}
    {%- set types = types_of_replaced_table() -%}
    {%- set ids = ['array(message_id)'] * ('message_id' in types) + ['coalesce(_versions.message_id, array())'] * ('_versions' in types) -%}
    {%- if '_definition' in types and ids -%}
        {%- set query -%}
            select count(distinct message_id)
            from (select explode({{ ids | join(' || ') }}) as message_id from {{ this }})
            left anti join {{ ref('resequencer', 'resequencer__ledger') }} using (message_id)
        {%- endset -%}
        {%- do check_refresh(query, can_ask=true, takes_guard=false) -%}
    {%- endif -%}
{%- endmacro %}
