{{ config(materialized='ephemeral') }}

-- depends_on: {{ ref('int_resequencer__current_batch') }}
{%- set batch = current_batch() %}
{%- set intakes = intakes_of(batch, 'routed', 'arrivals') %}
{#- What has entered the queue of an ordered subscription has its place from there. -#}
{%- set entry = {
    'columns': ', enqueued_us, entered_as, routed_by',
    'us': 'when enqueued_us is not null then enqueued_us ',
    'ingest': 'coalesce(entered_as, ingest)',
    'hash': ' xxhash64(body) as body_hash,',
} if has_subscriptions() else {'columns': '', 'us': '', 'ingest': 'ingest', 'hash': ''} %}

with routed as (

    select * from {{ ref('int_resequencer__lookback_rows') }}

),

taken_in as (

    -- One row per message that this batch takes in, with the clocks of the run that took it in first and of the one before.
    select
        routed.* except (group_key),
        routed.group_key as sequence_id,
        unix_micros(routed.arrived_at) as arrived_us,
        {{ by_ruleset('max_ahead_us') }} as max_ahead_us,
        {{ intakes.clock }} as clock,
        {{ intakes.clock_before }} as clock_before,
        {{ ingest_of_arrival(batch) }} as ingest
    from routed
    {{ intakes.join }}
    where {{ is_taken_in(batch) }}

),

final as (

    -- arrival_moment: its effective arrival first. What landed after a run had reached its time cannot have been there before.
    -- Too far ahead of the clock (max_ahead), an arrival time is that clock.
    select
        * except (max_ahead_us, clock, clock_before, ingest{{ entry.columns }}),{{ entry.hash }}
        named_struct(
            'us', case
                {{ entry.us }}when arrived_us > clock + max_ahead_us then clock
                when arrived_us is not null then greatest(arrived_us, clock_before)
            end,
            'ingest', {{ entry.ingest }}, 'arrived_us', arrived_us, 'intake', intake, 'place', place
        ) as arrival_moment
    from taken_in

)

select * from final
