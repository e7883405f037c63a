{#- Fails if too many of the recently settled rows of a model of resequence are late. Duplicates and failures do not count. -#}
{% test max_late_rate(model, rate, recent='1d', prefix='') %}

{%- set recent_us = resequencer.microseconds_of_duration(recent) %}
{%- do resequencer.check_prefix(prefix) %}
{%- do resequencer.check_argument(rate is number and rate >= 0 and rate <= 1, 'rate', rate, 'a share from 0 to 1, such as 0.01') %}
{%- do resequencer.check_argument(recent_us is not none, 'recent', recent, "a duration such as '1d'") %}

with settled as (

    select
        {{ prefix }}reason <=> 'late' as is_late,
        unix_micros({{ prefix }}settled_at) as settled_us
    from {{ model }}
    where {{ prefix }}verdict = 'released' or {{ prefix }}reason = 'late'

),

newest as (

    select max(settled_us) as newest_us from settled

),

recent as (

    select
        count_if(is_late) as late_count,
        count(*) as message_count
    from settled
    cross join newest
    where settled_us >= newest_us - {{ recent_us }}

)

select
    *,
    late_count / message_count as late_rate
from recent
where try_divide(late_count, message_count) > {{ rate }}

{% endtest %}
