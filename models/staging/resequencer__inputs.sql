{{
    config_with_settings(
        ['resequencer__deliveries', 'resequencer__actions'],
        materialized='resequencer_state',
        partition_by=['kind', 'ingest_batch'],
        full_refresh=false,
        enabled=var('resequencer__deliveries', none) is not none or var('resequencer__actions', none) is not none,
        post_hook=[
            "{{ drop_landing_tables() }}", "{{ warn_of_files_without_records() }}", "{{ clean_up_inputs() }}",
        ],
        tblproperties={
            'delta.dataSkippingStatsColumns': 'intake',
            'delta.deletedFileRetentionDuration': version_retention(),
            'delta.logRetentionDuration': version_retention(),
        },
    )
}}

{#-
    Ingests delivery outcomes and operator actions. As with arrivals, the same commit writes one manifest row per file. If the
    source is a table, its new rows are those that are not stored here yet.
-#}
{%- do check_input_models() -%}
{%- set ingest = plan_input_ingest() -%}
{%- do plan_write(ingest.number) if ingest.sources | selectattr('files') | list or ingest.sources | selectattr('input.relation') | list -%}
{#- The sources are named only for the lineage graph. -#}
{%- for name in ['deliveries', 'actions'] if not execute and settings()[name] is not none and settings()[name].relation is none -%}
{%- do source('resequencer_landing', name) -%}
{%- endfor -%}

with taken_in as (

    {% for source in ingest.sources %}
    {{ 'union all' if not loop.first }}
    {{ new_input_records(source, this if ingest.has_table else none) }}
    {% endfor %}

),

final as (

    select
        place,
        file_path,
        raw_record,
        file_size,
        record,
        shiftleft(cast({{ ingest.number }} as bigint), 24) + file_number as intake,
        kind,
        cast({{ ingest.number }} as bigint) as ingest_batch
    from taken_in

)

select * from final
