{% macro is_in_batch(batch) -%}
    {#-
        SQL over an intake position: whether this batch reads the message. A rebuild reads all messages up to the
        newest.
    -#}
    {%- set after = none if batch.is_rebuild else batch.arrivals_from -%}
    {%- if has_subscriptions() -%}
        (
            routed.routed_by is null and {{ _is_arrival_of_batch(batch, after) }}
            or {{ _is_queue_entry_of_batch(batch, after) }}
        )
    {%- else -%}
        {{ _is_arrival_of_batch(batch, after) }}
    {%- endif -%}
{%- endmacro %}

{% macro _is_arrival_of_batch(batch, after) -%}
    {#- Arrivals are selected by position. A rebuild also reads the rows that earlier batches found late. -#}
    {%- set is_new = 'routed.intake_cursor > ' ~ cursor_literal(after) if after is not none else 'true' -%}

    {{ 'routed.intake_cursor <= ' ~ cursor_literal(batch.arrivals_to) if batch.arrivals_to is not none else 'false' }}
    {%- if batch.get('looks_back') %}
    and (
        routed.found_by is null and {{ is_new }}
        or routed.found_by {{ '<=' if batch.is_rebuild else '=' }} {{ batch.number }}
    )
    {%- elif after is not none %}
    and {{ is_new }}
    {%- endif %}
{%- endmacro %}

{% macro _is_queue_entry_of_batch(batch, after) -%}
    {#-
        The messages that entered ordered subscriptions are selected by MessageBox batch. The positions only help Spark
        skip files.
    -#}
    routed.routed_by <= {{ batch.routed_to or 0 }}
    {%- if batch.routed_from is not none %}
    and routed.routed_by > {{ batch.routed_from }}
    {%- endif %}
    {%- if after is not none %}
    and routed.intake_cursor > {{ cursor_literal([after, (batch.entered_from or after + 1) - 1] | min) }}
    {%- endif %}
{%- endmacro %}

{% macro loading_run_columns(batch, rows_, taken) -%}
    {#-
        SQL for the run that first read each row of `rows_`. That is this run, except in a rebuild, where the ledger's
        batch rows tell. `taken` is arrivals or inputs. An arrival may have been found late by another batch (found_by).
        In a rebuild, the join also gives intakes.number.
          clock, clock_before  the clocks of that run and the one before it, in microseconds since 1970
          join                 the join that these two need after `from rows_`
          decided_to           the highest `intake` that is not decided again
    -#}
    {%- set from, to = taken ~ '_from', taken ~ '_to' -%}
    {%- set clock = 'cast(' ~ batch.clock_us ~ ' as bigint)' -%}
    {%- set clock_before = 'cast(' ~ batch.previous_clock_us | tojson ~ ' as bigint)' -%}
    {%- set lowest = '-9223372036854775808' -%}
    {%- if not batch.is_rebuild -%}
        {%- set decided_to = lowest if batch.get(from) is none else batch[from] -%}
        {%- do return({'clock': clock, 'clock_before': clock_before, 'join': '', 'decided_to': decided_to}) -%}
    {%- endif -%}

    {%- set join -%}
    left join (
        select
            batch.number,
            batch.{{ from }},
            batch.{{ to }},
            unix_micros(batch.previous_clock) as clock_before,
            unix_micros(batch.clock) as clock
        from {{ ledger_relation(for_rebuild=true) }}
        where disposition = 'batch' and batch.number < {{ batch.number }} and batch.{{ to }} is not null
        union all
        select
            cast({{ batch.number }} as bigint),
            cast({{ batch[from] | tojson }} as bigint),
            cast(null as bigint),
            {{ clock_before }},
            {{ clock }}
    ) as intakes
        on
            {% if taken == 'arrivals' and batch.get('looks_back') -%}
            {{ rows_ }}.found_by = intakes.number
            or {{ rows_ }}.found_by is null and
            {%- endif %}
            (intakes.{{ from }} is null or {{ rows_ }}.intake > intakes.{{ from }})
            and (intakes.{{ to }} is null or {{ rows_ }}.intake <= intakes.{{ to }})
    {%- endset -%}
    {%- do return({
        'clock': 'intakes.clock', 'clock_before': 'intakes.clock_before', 'join': join, 'decided_to': lowest
    }) -%}
{%- endmacro %}

{% macro ingest_of_arrival(batch) -%}
    {#-
        SQL for the number of the ingest that loaded a message: the upper bits of its intake position. For a table that
        is read in place, it is the batch number.
    -#}
    {%- if settings().arrivals_relation is none -%}
        {%- do return('shiftright(routed.intake, 24)') -%}
    {%- endif -%}
    {%- do return('intakes.number' if batch.is_rebuild else 'cast(' ~ batch.number ~ ' as bigint)') -%}
{%- endmacro %}

{% macro arrival_moment(effective_us) -%}
    {#-
        The position of a new message among all events. `us` is its effective arrival, and the other fields break ties.
        A message of an ordered subscription arrives when it enters that queue. A time beyond max_ahead counts as the
        run's clock.
    -#}
    named_struct(
            'us', case
                {%- if has_subscriptions() %}
                when enqueued_us is not null then enqueued_us
                {%- endif %}
                when arrived_us > clock + ({{ by_ruleset('max_ahead_us') }}) then clock
                when arrived_us is not null then {{ effective_us }}
            end,
            'ingest', {{ 'coalesce(entered_as, ingest)' if has_subscriptions() else 'ingest' }},
            'arrived_us', arrived_us, 'intake', intake, 'place', place
        )
{%- endmacro %}
