{{ config(materialized='ephemeral') }}

-- Step 1 of 8. Selects the messages of this batch, and gives each its effective arrival.
-- A moment is a struct that sorts events: `us` is the time in microseconds since 1970, and the other fields break ties.
-- depends_on: {{ ref('int_resequencer__current_batch') }}
{%- set batch = current_batch() %}
{%- set intakes = loading_run_columns(batch, 'routed', 'arrivals') %}
with routed as (

    select * from {{ with_features(ref('int_resequencer__routed')) }}

),

taken_in as (

    -- One row per new message, with the clock of the run that first read it and the clock of the run before.
    select
        routed.* except (group_key),
        routed.group_key as sequence_id,
        unix_micros(routed.arrived_at) as arrived_us,
        {{ intakes.clock }} as clock,
        {{ intakes.clock_before }} as clock_before,
        {{ ingest_of_arrival(batch) }} as ingest
    from routed
    {{ intakes.join }}
    where {{ is_in_batch(batch) }}

),

final as (

    -- The previous run has decided everything up to its clock. So a new message arrives no earlier than that.
    select
        * except (clock, clock_before, ingest),
        {{ arrival_moment('greatest(arrived_us, clock_before)') }} as arrival_moment
    from taken_in

)

select * from final
