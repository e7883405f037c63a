{% macro is_building() -%}
    {#- Whether dbt is about to write this model. It is false in a unit test, and in commands such as compile and show. -#}
    {%- do return(execute and flags.WHICH in ['run', 'build'] and model.resource_type == 'model') -%}
{%- endmacro %}

{% macro is_first_build() -%}
    {#- Whether this run is the first one or a full refresh. Such a run checks the call, and a later one checks only its rows. -#}
    {%- do return(not resequencer.is_building() or should_full_refresh() or load_relation(this) is none) -%}
{%- endmacro %}

{% macro has_pre_hook() -%}
    {#- dbt runs a pre-hook after it has compiled the model. So the input may then have rows that no macro has seen. -#}
    {%- do return(resequencer.hooks_before_model() | length > 0) -%}
{%- endmacro %}

{% macro hooks_before_model() -%}
    {#- The SQL of each pre-hook, and the header. dbt 2 names them pre_hook. -#}
    {%- set given, hooks = model.config.get('pre-hook') or model.config.get('pre_hook') or [], [] -%}
    {%- for hook in ([given] if given is string or given is mapping else given) -%}
        {%- do hooks.append(hook if hook is string else hook.sql) -%}
    {%- endfor -%}
    {%- do return((hooks + [config.get('sql_header')]) | select | list) -%}
{%- endmacro %}

{% macro creating_hooks() -%}
    {#- The text of the pre-hooks that create something, in lower case. -#}
    {%- set creating = [] -%}
    {%- for hook in resequencer.hooks_before_model() -%}
        {%- do creating.append(hook | lower) if modules.re.search('(?i)\\b(create|declare)\\b', hook) -%}
    {%- endfor -%}
    {%- do return(creating | join(' ')) -%}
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
    {%- set sql = (expressions + ([relation] if relation is string else [])) | join(' ') -%}
    {%- set may_be_missing = config.get('materialized') == 'ephemeral' and (relation is string or load_relation(relation) is none) -%}
    {%- do return(not (modules.re.search('(?i)\\bselect\\b', sql) or may_be_missing or resequencer._needs_hook(relation, sql))) -%}
{%- endmacro %}

{% macro can_check_input(relation, expressions) -%}
    {#- Whether this build creates the model from its whole input. Only such a build spends a query on first mistakes. -#}
    {%- do return(resequencer.can_be_queried(relation, expressions) and not is_incremental() and not resequencer.is_partial_run()) -%}
{%- endmacro %}

{% macro warn_of_input(text) -%}
    {%- do exceptions.warn('Warning for ' ~ model.name ~ ': ' ~ text) -%}
{%- endmacro %}

{% macro first_row(query) -%}
    {%- do return(resequencer.all_rows(query)[0]) -%}
{%- endmacro %}

{% macro all_rows(query) -%}
    {#- Each row as a dictionary. JSON keeps large numbers and nested values the same on every adapter. -#}
    {%- set rows = run_query("select to_json(struct(*), map('ignoreNullFields', 'false')) from (" ~ query ~ ')').rows -%}
    {%- do return(fromjson('[' ~ rows | map(attribute=0) | join(',') ~ ']')) -%}
{%- endmacro %}

{% macro known_columns(relation) -%}
    {#-
        The types_of_columns of an input, or {} if they cannot be looked up.
        Commands such as compile and show only ask the catalog, because the input may be unbuilt or outdated.
    -#}
    {%- if resequencer.is_building() -%}
        {%- do return(resequencer.types_of_columns(relation) if resequencer.can_be_queried(relation) else {}) -%}
    {%- endif -%}
    {%- set may_ask = execute and invocation_args_dict.get('introspect') and model.resource_type in ['model', 'sql_operation'] -%}
    {%- set listed = resequencer._listed(relation) if may_ask and not resequencer.is_cte(relation) else none -%}
    {%- set types = {} -%}
    {%- for column in (adapter.get_columns_in_relation(listed) if listed else []) -%}
        {%- do types.update({column.name: column.dtype}) -%}
    {%- endfor -%}
    {%- do return(types) -%}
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

{% macro stored_type(name, types) -%}
    {#- The type of a model's column, whatever the case of its name, or none. -#}
    {%- do return(dict(zip(types | map('lower'), types.values())).get(name | lower)) -%}
{%- endmacro %}

{% macro stored_column(name, types) -%}
    {#- SQL for a column of the model, or null if the model lacks it. -#}
    {%- do return(resequencer.quoted_name(name) if name | lower in types | map('lower') else 'null') -%}
{%- endmacro %}

{% macro types_of_expressions(relation, expressions) -%}
    {#- {SQL: type}. It is empty if a separate query may not find the input. -#}
    {%- if not (expressions and resequencer.can_be_queried(relation, expressions)) -%}{%- do return({}) -%}{%- endif -%}
    {%- set query -%}
        (select {% for sql in expressions %}{{ sql }} as _type_{{ loop.index }}, {% endfor %}0 as _type_0 from {{ relation }})
    {%- endset -%}
    {%- do return(dict(zip(expressions, resequencer.types_of_columns(query).values()))) -%}
{%- endmacro %}

{% macro _needs_hook(relation, sql) -%}
    {#- Whether a pre-hook may create the input, or a function or a variable that the SQL uses. -#}
    {%- set hooks = resequencer.creating_hooks() -%}
    {%- if not hooks -%}{%- do return(false) -%}{%- endif -%}

    {%- set declared = '\\b(?:function|declare)\\s+(?:(?:or replace|if not exists|variable|var)\\s+)*(?:[\\w`]+[.])*`?(\\w*)' -%}
    {%- for name in modules.re.findall(declared, hooks) if name in sql | lower -%}{%- do return(true) -%}{%- endfor -%}
    {%- set listed = resequencer._listed(relation) -%}
    {%- do return(listed is none or listed.identifier | lower in modules.re.findall('\\w+', hooks)) -%}
{%- endmacro %}

{% macro _listed(relation) -%}
    {#- The input as dbt finds it in its schema, or none. -#}
    {%- if relation is not string -%}{%- do return(load_relation(relation)) -%}{%- endif -%}
    {%- for schema, identifier in modules.re.findall('^(\\w+)[.](\\w+)$', relation) -%}
        {%- do return(adapter.get_relation(database=target.database, schema=schema, identifier=identifier)) -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro is_on_databricks() -%}
    {%- do return(target.type == 'databricks' or (target.type == 'spark' and target.get('method') in ['http', 'odbc'])) -%}
{%- endmacro %}
