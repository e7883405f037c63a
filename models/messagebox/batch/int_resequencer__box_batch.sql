{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    One MessageBox batch: a range in the event order. A run is normally one batch. Each `reroute` or `backfill` action starts a new batch,
    because it must read the state at its own time.
-#}
{%- set run = messagebox_run() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
-- depends_on: {{ ref('int_resequencer__box_outcomes_and_actions') }}
with newest as (

    -- The newest batch. A rebuild considers only its own batches.
    select batch
    from {{ messagebox_relation() }}
    where disposition = 'current'{{ ' and batch.run = ' ~ run.number if run.is_rebuild }}

),

{% if run.asks_again %}
asked as (

    -- Where the next batch begins.
    select min(place_of.at) as until_place
    from {{ ref('int_resequencer__box_outcomes_and_actions') }} as place_of
    left join newest on true
    where
        place_of.action in ('reroute', 'backfill') and place_of.fault is null
        and place_of.at.us <= {{ run.clock_us }}
        and (newest.batch is null or place_of.at > newest.batch.until_place)

),
{% else %}
asked as (

    select cast(null as {{ row_type('box_place') }}) as until_place

),
{% endif %}

final as (

    select
        coalesce(newest.batch.number, {{ run.last or 0 }}) + 1 as number,
        newest.batch.number as previous,
        cast({{ run.number }} as bigint) as run,
        cast({{ run.clock_us }} as bigint) as clock_us,
        cast({{ run.previous_clock_us | tojson }} as bigint) as previous_clock_us,
        newest.batch.until_place as from_place,
        asked.until_place is null as is_whole,
        -- Everything that the next run ingests sorts after this position.
        coalesce(asked.until_place, {{ row_of('box_place', {
            'us': run.clock_us, 'is_late': 1, 'run': run.number + 1, 'rank': -1, 'own_us': -9223372036854775808, 'intake': 0, 'place': 0,
            'turn': 0,
        }) }}) as until_place
    from asked
    left join newest on true

)

select * from final
