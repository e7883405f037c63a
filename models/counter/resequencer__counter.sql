{{
    config_with_settings(
        ['resequencer__counter'],
        materialized='resequencer_state',
        partition_by=['counting_run'],
        full_refresh=false,
        enabled=var('resequencer__counter', none) is not none,
    )
}}

{#-
    Gives each message of a table the next number of its sequence, once. A run numbers the messages beyond the cursor and commits them
    atomically as one partition. It reads only earlier runs, so repeating it gives the same result. Of two concurrent runs, one fails.
-#}
{%- set counter = settings().counter or {'relation': this, 'cursor': 'counting_run', 'by': 'counting_run', 'order_by': '1'} -%}
{%- do depend_on_table('resequencer__counter') -%}
{%- do depend_on_table('resequencer__subscriptions') -%}
{%- set existing = load_relation(this) if execute else none -%}
{%- set run = next_counting_run(existing) -%}
{%- do plan_write(run) -%}

with counted as (

    -- One row per message numbered before.
    {% if existing is not none -%}
    select * from {{ this }}
    where counting_run < {{ run }}
    {%- else -%}
    select
        *,
        cast(null as bigint) as sequence_number
    from {{ counter.relation }}
    where false
    {%- endif %}

),

messages as (

    -- One row per new message.
    select * from {{ counter.relation }}
    where
        {{ counter.cursor }} is not null
        and ({{ counter.cursor }} > (select max(counted.{{ counter.cursor }}) from counted) or (select count(*) from counted) = 0)

),

numbered as (

    {{ next_numbers('messages', 'counted', counter.by, counter.order_by) }}

),

final as (

    select
        *,
        cast({{ run }} as bigint) as counting_run
    from numbered

)

select * from final
