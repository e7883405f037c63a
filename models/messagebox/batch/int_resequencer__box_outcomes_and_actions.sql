{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#- Delivery outcomes and actions that no batch has processed yet, with their position in the event order. -#}
{%- set inputs = ref('resequencer__inputs') if has_inputs() else none %}
{%- set run = messagebox_run() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
with waiting as (

    -- Records that an earlier batch deferred because they were later than its clock.
    select
        kind,
        input as record,
        raw_record,
        intake,
        place,
        moment as at,
        case when reason is not null then named_struct('reason', reason, 'detail', detail) end as fault
    from {{ messagebox_relation() }}
    where
        disposition = 'input' and batch_group = {{ (run.last or 0) if not run.is_rebuild else 0 }}
        and intake <= {{ run.inputs_from or 0 }}

),

{% if inputs is not none and run.inputs_to is not none %}
landed as (

    -- One row per new outcome or action. To detect duplicates, this also reads all earlier actions, and earlier outcomes of the same
    -- messages.
    select
        inputs.kind,
        inputs.record,
        inputs.raw_record,
        inputs.intake,
        inputs.place,
        unix_micros({{ as_utc_timestamp('inputs.record.`at`') }}) as stated_us,
        runs.run,
        runs.clock_before
    from {{ inputs }} as inputs
    {{ runs_join('inputs', 'inputs') }}
    where
        inputs.kind in ('delivery', 'action', 'unreadable')
        and inputs.intake <= {{ run.inputs_to }}
        and ({{ is_resend_request_id('inputs.record.message_id') }}) is distinct from true and not {{ is_for_ledger('inputs') }}
        {% if run.inputs_from is not none -%}
        and (
            inputs.intake > {{ run.inputs_from }} or inputs.kind = 'action'
            {%- for id in ['message_id', 'message_uid'] %}
            or (inputs.kind = 'delivery' and inputs.record.{{ id }} in (
                select reported.record.{{ id }} from {{ inputs }} as reported
                where reported.kind = 'delivery' and reported.intake > {{ run.inputs_from }} and reported.record.{{ id }} is not null
            ))
            {%- endfor %}
        )
        {%- endif %}

),

judged as (

    select
        *,
        {{ messagebox_input_fault() }} as fault,
        row_number() over by_identity as copy,
        first_value(to_json(record)) over by_identity <> to_json(record) as is_another
    from (
        -- Outcomes with the same time and attempt are duplicates, whatever their details are.
        select
            *,
            case
                when kind = 'action' then record.action_id
                else to_json(struct(
                    record.message_id, record.message_uid, record.subscription, record.instance_uid, record.outcome, record.`at` as at, record.attempt
                ))
            end as identity
        from landed
    ) as identified
    window by_identity as (partition by kind, identity order by intake asc, place asc)

),

placed as (

    -- A record without a valid time is placed at its ingestion.
    select
        kind,
        record,
        raw_record,
        intake,
        place,
        {{ event_position('coalesce(stated_us, clock_before, -9223372036854775808)', "case kind when 'delivery' then 1 else 2 end", 'intake', 'place') }} as at,
        case
            when kind = 'action' and copy > 1 and identity is not null
                then named_struct('reason', 'repeated_action_id', 'detail', 'another action has this id')
            else fault
        end as fault
    from judged
    where copy = 1 or (kind = 'action' and is_another) or (fault is not null and (kind <> 'action' or identity is null))

),

{% else %}
placed as (

    -- Nothing has been reported yet.
    select * from waiting
    where false

),

{% endif %}
final as (

    select
        *,
        case when kind = 'action' then record.action end as action
    from placed
    where intake > {{ run.inputs_from or 0 }}
    union all
    select
        *,
        case when kind = 'action' then record.action end as action
    from waiting

)

select * from final
