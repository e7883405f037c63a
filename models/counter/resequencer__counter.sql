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
    Gives each message of a table the next number of its sequence, once. A run numbers the messages that it lacks, and commits them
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

{% if existing is not none -%}
{%- set row_hash = 'xxhash64(' ~ as_json('struct(' ~ counted_columns(existing) ~ ')') ~ ')' -%}
gains as (

    -- One row per load that has more rows in the table than were numbered. A load may commit late, or in parts.
    select
        load,
        sum(sign) as gained
    from (
        select
            {{ counter.cursor }} as load,
            1 as sign
        from {{ counter.relation }}
        union all
        select
            {{ counter.cursor }} as load,
            -1 as sign
        from counted
    ) as both_sides
    group by load
    having sum(sign) > 0

),

known as (

    -- One row per distinct message that these loads had before.
    select
        {{ row_hash }} as _row_hash,
        count(*) as _copies
    from counted
    where {{ counter.cursor }} in (select gains.load from gains)
    group by all

),

candidates as (

    select
        *,
        row_number() over (partition by _row_hash order by _row_hash) as _copy
    from (
        select
            *,
            {{ row_hash }} as _row_hash,
            {{ counter.cursor }} as _load
        from {{ counter.relation }}
    ) as hashed
    inner join (select load as _gained_load, gained as _gained from gains) as gained on hashed._load = gained._gained_load

),

unmatched as (

    select
        candidates.*,
        count(*) over (partition by candidates._load) as _unmatched
    from candidates
    left join known on candidates._row_hash = known._row_hash
    where candidates._copy > coalesce(known._copies, 0)

),

messages as (

    -- One row per new message. An edited row would look new, too.
    select * except (_row_hash, _load, _gained_load, _gained, _copy, _unmatched)
    from unmatched
    where if(_unmatched = _gained, true, raise_error(
        'The load ' || _load || ' has both new and changed rows, so the counter cannot tell them apart.'
        || ' Fix: give the new rows a new cursor value.'
    ))

),
{%- else -%}
messages as (

    select * from {{ counter.relation }}
    where {{ counter.cursor }} is not null

),
{%- endif %}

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
