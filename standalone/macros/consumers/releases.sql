{% macro releases_of(relation, prefix, needs_runs=true) -%}
    {#-
        What a consumer reads: a model of final verdicts, or another consumer.
          names     the consumer_names
          columns   the known_columns that a consumer gets, without the run's id
          is_model  whether the relation is known to be a model of final verdicts
          id        SQL for the id of a row's run, or none if the relation has no runs
    -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_prefix(prefix) -%}
    {%- set names, types = resequencer.consumer_names(prefix), resequencer.known_columns(relation) -%}
    {%- set is_model, is_consumer = names.last_run in types, names.settled_run in types and names.run_id in types -%}
    {%- for name in types if name.endswith('settled_run') and needs_runs and names.settled_run not in types -%}
        {%- do resequencer.check_argument(false, 'prefix', prefix, name[:-11] | pprint ~ ', as in ' ~ relation) -%}
    {%- endfor -%}
    {%- do resequencer.check_argument(
        is_model or is_consumer or not types or not needs_runs, 'relation', relation | string,
        'a model of final verdicts, or a consumer that stores ' ~ names.settled_run ~ ' and ' ~ names.run_id
    ) -%}

    {%- set hidden, columns = [names.run_id, names.state_run, names.state_definition] + ['_row_key'] * is_model, {} -%}
    {%- for name in names.values() if is_model and name.startswith(prefix ~ '_') -%}{%- do hidden.append(name) -%}{%- endfor -%}
    {%- for name, type in types.items() if name not in hidden -%}{%- do columns.update({name: type}) -%}{%- endfor -%}

    {#- Runs of release 0.8.0 have only a clock. An edited accumulate gives other ids, so that its own consumers stop. -#}
    {%- set of_model = 'coalesce(' ~ resequencer.stored_fact(names.last_run, 'id') ~ ', '
        ~ resequencer.stored_fact(names.last_run, 'clock_us') ~ ')' -%}
    {%- set of_consumer = names.run_id ~ (' + ' ~ names.state_definition if names.state_definition in types else '') -%}
    {%- do return({
        'relation': relation, 'names': names, 'columns': columns, 'is_model': is_model,
        'id': of_model if is_model else of_consumer if is_consumer else none,
    }) -%}
{%- endmacro %}

{% macro unread_releases(releases, cursor) -%}
    {#- A query of the releases after the cursor_of_consumer. -#}
    {%- set names = releases.names -%}
    {%- if releases.columns -%}
    select {{ resequencer.named_columns(releases.columns | list).values() | join(', ') }}
        {%- if releases.id %}, {{ releases.id }} as {{ names.run_id }}{% endif %}
    from {{ releases.relation }}
    where {{ names.verdict ~ " = 'released'" if releases.is_model else 'true' }}
    {%- else -%}
    select *
    from {{ releases.relation }}
    -- The columns are unknown, as in a unit test. This join adds those that the relation lacks.
    natural left join (select 'released' as {{ names.verdict }}, bigint(null) as {{ names.run_id }})
    where nvl({{ names.verdict }}, 'released') = 'released'
    {%- endif %}
    {%- if cursor.is_partial %} and false
    {%- elif cursor.types %} and {{ names.settled_run }} > {{ cursor.run }}
    {%- endif %}
    {%- if cursor.types and not cursor.is_partial and resequencer.adds_rows() %}
        -- Reading the consumer also makes Delta refuse the second of two concurrent writes.
        and (
            select if(count(*) > 0, raise_error({{ resequencer.overtaken_error() }}), true)
            from {{ this }}
            where {{ names.settled_run }} > {{ cursor.run }}
        )
    {%- endif %}
{%- endmacro %}

{% macro adds_rows() -%}
    {#- An overwrite can be repeated. It may also delete the consumer's files before its query reads them. -#}
    {%- do return(config.get('incremental_strategy') not in ['insert_overwrite', 'microbatch']) -%}
{%- endmacro %}
