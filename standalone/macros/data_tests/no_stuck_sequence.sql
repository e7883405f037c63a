{#-
    Warns of the sequences of a status whose newest rows are all bypassed, or whose held rows have waited too long.
    A load that is sent again also gives bypassed rows. They usually have one effective arrival.
    Otherwise the warning ends when they are old.
-#}
{% test no_stuck_sequence(model, max_bypassed=9, max_wait='1h', recent='1d', prefix='') %}

{{ config(severity='warn') }}
{%- do resequencer.check_prefix(prefix) %}
{%- do resequencer.check_argument(max_bypassed is integer and max_bypassed >= 0, 'max_bypassed', max_bypassed, 'a whole number') %}
{%- set us = {} %}
{%- for name, duration in {'max_wait': max_wait, 'recent': recent}.items() %}
    {%- do us.update({name: resequencer.microseconds_of_duration(duration)}) %}
    {%- do resequencer.check_argument(us[name] is not none, name, duration, "a duration such as '1h'") %}
{%- endfor %}

with sequences as (

    select * from {{ model }}

),

newest_arrival as (

    select max(unix_micros({{ prefix }}last_arrived_at)) as newest_us from sequences

),

diagnosed as (

    select
        sequences.*,
        case
            when
                {{ prefix }}bypassed_in_a_row > {{ max_bypassed }}
                and {{ prefix }}bypassed_times > {{ [max_bypassed, 2] | min }}
                and unix_micros({{ prefix }}last_arrived_at) >= newest_us - {{ us.recent }}
                then if(
                    {{ prefix }}missing_count is null,
                    'Its newest rows are all bypassed. Its sort_key may have gone back, or a key far in the future was released.',
                    'Its newest rows are all bypassed, so its counter may have restarted. Fix: add a boot id to sequence,'
                    || ' give the time of the sender as sort_key, or use restart or wrap_at of the ledger.'
                )
            when {{ prefix }}held_ms > {{ us.max_wait // 1000 }}
                then 'It has held a row for too long. Fix: send any missing number, or give a bake_time below max_wait.'
        end as problem
    from sequences
    cross join newest_arrival

)

select * from diagnosed where problem is not null

{% endtest %}
