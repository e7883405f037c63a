{% macro is_building() -%}
    {#- Whether dbt is about to write this model. It is false in a unit test, and in commands such as compile and show. -#}
    {%- set command = invocation_args_dict.get('which') or flags.WHICH -%}
    {%- do return(execute and command in ['run', 'build', 'retry'] and model.resource_type == 'model') -%}
{%- endmacro %}

{% macro is_cte(relation) -%}
    {#- Whether only the model's own query can read the input, as with an ephemeral model or a unit test's input. -#}
    {%- do return('__dbt__cte__' in relation | string or '.' not in relation | string) -%}
{%- endmacro %}

{% macro can_be_queried(relation) -%}
    {#- Whether a separate query is sure to find the input. A subquery may read a CTE, and a compiled model may not be built yet. -#}
    {%- set is_name = relation is not string or modules.re.fullmatch('[^ ()]+', relation | trim) -%}
    {%- do return(resequencer.is_building() and is_name and not resequencer.is_cte(relation)) -%}
{%- endmacro %}

{% macro can_check_input(relation) -%}
    {#- Whether this build creates the model from its whole input. Only such a build spends a query on first mistakes. -#}
    {%- do return(resequencer.can_be_queried(relation) and not is_incremental() and not resequencer.is_partial_run()) -%}
{%- endmacro %}

{% macro warn_of_input(text) -%}
    {%- do exceptions.warn(model.name ~ ': ' ~ text) -%}
{%- endmacro %}

{% macro types_of_columns(relation) -%}
    {#- {name: type}, in the order of the columns. -#}
    {%- set types = {} -%}
    {%- for row in run_query('describe query select * from ' ~ relation).rows -%}{%- do types.update({row[0]: row[1]}) -%}{%- endfor -%}
    {%- do return(types) -%}
{%- endmacro %}
