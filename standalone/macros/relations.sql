{% macro is_building() -%}
    {#- Whether dbt is about to write this model. It is false in a unit test, and in commands such as compile and show. -#}
    {%- do return(execute and flags.WHICH in ['run', 'build'] and model.resource_type == 'model') -%}
{%- endmacro %}

{% macro is_cte(relation) -%}
    {#- Whether only the model's own query can read the input, as with an ephemeral model or a unit test's input. -#}
    {%- do return('__dbt__cte__' in relation | string or '.' not in relation | string) -%}
{%- endmacro %}

{% macro can_be_queried(relation, expressions=[]) -%}
    {#-
        Whether a separate query is sure to find the input, and all that the expressions use. A subquery may read a CTE,
        a hook may create a function, and dbt compiles an ephemeral model even if its input is not built.
    -#}
    {%- if not resequencer.is_building() or resequencer.is_cte(relation) -%}{%- do return(false) -%}{%- endif -%}
    {%- set has_subquery = modules.re.search('(?i)\\bselect\\b', (expressions + ([relation] if relation is string else [])) | join(' ')) -%}
    {%- set needs_hook = modules.re.search('(?i)\\b(create|declare) ', model.config.get('pre-hook') ~ ' ' ~ config.get('sql_header')) -%}
    {%- set may_be_missing = config.get('materialized') == 'ephemeral' and (relation is string or load_relation(relation) is none) -%}
    {%- do return(not (has_subquery or needs_hook or may_be_missing)) -%}
{%- endmacro %}

{% macro can_check_input(relation, expressions) -%}
    {#- Whether this build creates the model from its whole input. Only such a build spends a query on first mistakes. -#}
    {%- do return(resequencer.can_be_queried(relation, expressions) and not is_incremental() and not resequencer.is_partial_run()) -%}
{%- endmacro %}

{% macro warn_of_input(text) -%}
    {%- do exceptions.warn('Warning for ' ~ model.name ~ ': ' ~ text) -%}
{%- endmacro %}

{% macro types_of_columns(relation) -%}
    {#- {name: type}, in the order of the columns. -#}
    {%- set types = {} -%}
    {%- for row in run_query('describe query select * from ' ~ relation).rows -%}{%- do types.update({row[0]: row[1]}) -%}{%- endfor -%}
    {#- Spark shortens the description of a large struct. -#}
    {%- for name in types | list if ' more field' in types[name] -%}
        {%- set query = 'select typeof(first(' ~ resequencer.quoted_name(name) ~ ')) from (select * from ' ~ relation ~ ' limit 0)' -%}
        {%- do types.update({name: run_query(query).rows[0][0]}) -%}
    {%- endfor -%}
    {%- do return(types) -%}
{%- endmacro %}

{% macro types_of_expressions(relation, expressions) -%}
    {#- {SQL: type}. It is empty if a separate query may not find the input. -#}
    {%- if not (expressions and resequencer.can_be_queried(relation, expressions)) -%}{%- do return({}) -%}{%- endif -%}
    {%- set query -%}
        (select {% for sql in expressions %}{{ sql }} as _type_{{ loop.index }}, {% endfor %}0 as _type_0 from {{ relation }})
    {%- endset -%}
    {%- do return(dict(zip(expressions, resequencer.types_of_columns(query).values()))) -%}
{%- endmacro %}
