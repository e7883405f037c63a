{% macro moment_of_timer(us) -%}
    {#- The moment at which a timer ends: before everything that arrives then. Null where `us` is null. -#}
    case when {{ us }} is not null then named_struct(
        'us', {{ us }}, 'ingest', -9223372036854775808, 'arrived_us', -9223372036854775808,
        'intake', -9223372036854775808, 'place', -9223372036854775808
    ) end
{%- endmacro %}

{% macro moment_after(us) -%}
    {#- The moment after all events of a time. A clock uses it, so that those events are included. -#}
    named_struct(
        'us', {{ us }}, 'ingest', 9223372036854775807, 'arrived_us', 9223372036854775807,
        'intake', 9223372036854775807, 'place', 9223372036854775807
    )
{%- endmacro %}

{% macro last_moment() -%}
    {#- A moment after all others. -#}
    {{- moment_after('9223372036854775807') -}}
{%- endmacro %}

{% macro null_if_last_moment(moment) -%}
    {#- The moment, or null in place of last_moment(). -#}
    case when {{ moment }}.us < 9223372036854775807 then {{ moment }} end
{%- endmacro %}

{% macro deadline_moment() -%}
    {#- An entry's deadline_us as a moment. A deadline passes before the arrivals of its microsecond; a bake time of 0 ends on arrival. -#}
    coalesce(case when deadline_us = arrival_moment.us then arrival_moment end, {{ moment_of_timer('deadline_us') }})
{%- endmacro %}

{% macro waiting_since_us() -%}
    {#- When a message's bake time begins: on arrival, or on the arrival of the copy that it has replaced. A time key may be later. -#}
    {%- set since_us, groups = 'coalesce(extras.baking_since_us, arrival_moment.us)', groups_that_wait_for_keys() -%}
    {%- set is_time_key = 'order_group in ' ~ sql_texts(groups) if groups else 'false' -%}
    {{ timer_start(since_us, time_key_us('key_value'), is_time_key, is_planned=false) }}
{%- endmacro %}

{% macro original_arrival(of='') -%}
    {#-
        The moment at which an entry really arrived, although restart may count it as later. This identifies it across runs. `of` is a
        relation's name and a dot.
    -#}
    {{- 'coalesce(' ~ of ~ 'extras.original_arrival, ' ~ of ~ 'arrival_moment)' if has_mode('restarts') else of ~ 'arrival_moment' -}}
{%- endmacro %}
