{#-
    A view that is created only if its definition has changed. Creating all views costs more than the rest of a small
    run. A view keeps the ANSI mode of the session that creates it. --empty keeps existing views, and gives new ones
    their real inputs.
-#}
{% materialization resequencer_view, default -%}
    {%- set emptied_input = '[(]select [*] from (\\S+) where false limit 0[)](?: _dbt_limit_subq_\\w+)?' -%}
    {%- set query = modules.re.sub(emptied_input, '\\1', sql) if is_empty_run() else sql -%}

    {%- set built = create_changed_view(
        simplified_query(query), keeps_existing=is_empty_run(), prepare=require_spark_conf
    ) -%}
    {%- do release_spark_conf() -%}
    {%- do return(built) -%}
{%- endmaterialization %}

{% macro create_changed_view(query, keeps_existing=false, prepare=none) -%}
    {#-
        A view property stores a hash of the definition. The hash covers only the names of tables, so it misses a change
        in the result of `select *`. The bundled adapter calls this macro for users' views, so it calls others by their
        full names.
    -#}
    {%- set view, existing = this.incorporate(type='view'), load_relation(this) -%}
    {%- set definition = resequencer._view_definition(query) -%}
    {%- set may_stay = config.get('meta', {}).get('leave_unchanged') and not should_full_refresh() -%}
    {%- do run_hooks(pre_hooks) -%}

    {%- if existing is not none
        and (keeps_existing or (may_stay and resequencer._stored_definition(existing) == definition)) -%}
        {%- call noop_statement('main', 'UNCHANGED') -%}{{ query }}{%- endcall -%}
    {%- else -%}
        {%- do prepare() if prepare -%}
        {%- do resequencer._create_checked_view(view, existing, query, definition) -%}
        {%- do resequencer.run_cache().update({'definition of ' ~ view | lower: definition}) -%}
    {%- endif -%}

    {%- if existing is none or not keeps_existing -%}
        {%- do apply_grants(view, config.get('grants'), should_revoke=existing is not none) -%}
    {%- endif -%}
    {%- do run_hooks(post_hooks) -%}
    {%- do return({'relations': [view]}) -%}
{%- endmacro %}

{% macro _create_checked_view(view, existing, query, definition) -%}
    {#- Creates or replaces the view, and checks the model's contract. -#}
    {%- set has_contract = config.get('contract').enforced -%}
    {%- if has_contract and existing is not none -%}
        {%- do resequencer.check_model_query(query, model.name) if adapter.type() != 'sparksession' -%}
        {%- do get_assert_columns_equivalent(query) -%}
    {%- endif -%}

    {%- do adapter.drop_relation(existing) if existing is not none and not existing.is_view -%}
    {%- set creation -%}
        create or replace view {{ view }} {{ resequencer._commented_columns(query) if config.persist_column_docs() }}
        {{ 'comment ' ~ resequencer.sql_text(model.description) if config.persist_relation_docs() }}
        tblproperties ('dbt.view_definition' = '{{ definition }}')
        as {{ query }}
    {%- endset -%}
    {%- do resequencer.create_view_of_model(creation, query, model.name) -%}
    {%- call noop_statement('main', 'OK') -%}{{ creation }}{%- endcall -%}

    {#-
        dbt's check would resolve the query a second time. A new view replaces nothing, so its stored columns are
        checked instead.
    -#}
    {%- if has_contract and existing is none and not resequencer._has_listed_columns(view) -%}
        {%- do run_query('drop view ' ~ view) -%}
        {%- do get_assert_columns_equivalent(query) -%}
        {%- do run_query(creation) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _has_listed_columns(view) -%}
    {#- Whether the catalog lists exactly the names and types of the model's YAML. -#}
    {%- set stored, listed = {}, {} -%}
    {%- for row in run_query('describe ' ~ view).rows -%}
        {%- do stored.update({row[0]: row[1]}) -%}
    {%- endfor -%}
    {%- for column in model.columns.values() -%}
        {%- do listed.update({column.name: column.get('data_type')}) -%}
    {%- endfor -%}
    {%- do return(stored == listed) -%}
{%- endmacro %}

{% macro _view_definition(query) -%}
    {#-
        A hash of the query, the model's properties, the session settings that a view keeps, and the hashes of the views
        that it reads.
    -#}
    {%- set parts = [
        query,
        config.get('contract').enforced,
        tojson(model.columns),
        model.description,
        tojson(config.get('persist_docs')),
        tojson(config.get('grants')),
        resequencer.run_cache().get('view_settings'),
    ] -%}

    {%- for name in model.depends_on.nodes | sort if name in graph.nodes and graph.nodes[name].relation_name -%}
        {%- set node = graph.nodes[name] -%}
        {%- set relation = adapter.get_relation(node.database, node.schema, node.alias) -%}
        {%- do parts.append(resequencer._stored_definition(relation)) -%}
    {%- endfor -%}
    {%- do return(local_md5(parts | join('\n'))) -%}
{%- endmacro %}

{% macro _stored_definition(relation) -%}
    {#- The hash that a view was created with, or ''. dbt-spark has listed the properties already. -#}
    {%- if relation is none or not relation.is_view -%}{%- do return('') -%}{%- endif -%}

    {%- set cache, key = resequencer.run_cache(), 'definition of ' ~ relation | lower -%}
    {%- if key not in cache -%}
        {%- set information = relation.get('information') or '' -%}
        {%- set listed = modules.re.search('\\bdbt[.]view_definition=([0-9a-f]{32})', information) -%}
        {%- set hash = listed[1] if listed else resequencer.table_properties(relation).get('dbt.view_definition', '') -%}
        {%- do cache.setdefault(key, hash) -%}
    {%- endif -%}
    {%- do return(cache[key]) -%}
{%- endmacro %}

{% macro _commented_columns(query) -%}
    {#- The view's column list. Descriptions are cut to the 256 characters that a Hive metastore allows. -#}
    {%- set columns = [] -%}
    {%- for name in get_columns_in_query(query) -%}
        {%- set text = model.columns.get(name, {}).get('description', '') | truncate(256, true, '…', 0) -%}
        {%- do columns.append(resequencer.quoted_name(name) ~ (' comment ' ~ resequencer.sql_text(text) if text)) -%}
    {%- endfor -%}
    {%- do return('(' ~ columns | join(', ') ~ ')') -%}
{%- endmacro %}
