{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#-
    Reads delivery outcomes and operator actions, and finds when each takes effect. Like an arrival, that is no earlier than the
    clock of the run before the one that read it. An action is identified by its id across all runs. An action must name its
    sequence, and an outcome may.
-#}
-- depends_on: {{ ref('int_resequencer__current_batch') }}
{%- set inputs = ref('resequencer__inputs') if has_inputs() else none %}
{%- set batch = current_batch() %}
{%- set intakes = loading_run_columns(batch, 'inputs', 'inputs') %}
{%- set only = settings().rulesets[0].name if settings().rulesets | length == 1 else none %}
with carried as (

    -- Inputs that an earlier run carried forward because they were later than its clock.
    select
        reason as kind,
        input as record,
        raw_record,
        intake,
        place,
        unix_micros(effective_arrived_at) as stated_us,
        cast(null as bigint) as clock_before,
        false as is_old
    from {{ ledger_relation() }}
    where disposition = 'input' and batch_group = (select batch.previous from {{ ref('int_resequencer__current_batch') }} as batch)

),

{% if inputs is not none and batch.inputs_to is not none %}
taken_in as (

    -- One row per outcome or action that this batch reads, except those about resend requests. Earlier actions are read too (is_old).
    select
        inputs.kind,
        {{ ledger_input('inputs.record') }} as record,
        inputs.raw_record,
        inputs.intake,
        inputs.place,
        unix_micros({{ as_utc_timestamp('inputs.record.`at`') }}) as stated_us,
        {{ intakes.clock_before }} as clock_before,
        inputs.intake <= {{ intakes.decided_to }} as is_old
    from {{ inputs }} as inputs
    {{ intakes.join }}
    where
        inputs.kind in ('delivery', 'action', 'unreadable')
        and inputs.intake <= {{ batch.inputs_to }}
        and ({{ is_resend_request_id('inputs.record.message_id') }}) is distinct from true and {{ is_for_ledger('inputs') }}
        and (inputs.intake > {{ intakes.decided_to }} or inputs.kind = 'action')

),
{% else %}
taken_in as (

    -- Nothing has been reported yet.
    select * from carried
    where false

),
{% endif %}

timed as (

    select
        kind,
        record,
        raw_record,
        coalesce(record.ruleset, {{ sql_text(only) }}) as ruleset,
        intake,
        place,
        stated_us,
        greatest(stated_us, clock_before) as at_us,
        coalesce(stated_us <= clock_before, false) as was_late,
        is_old,
        case
            when kind = 'action' and record.action_id is not null then array(record.action_id)
            else array(cast(intake as string), cast(place as string))
        end as identity
    from (
        select * from taken_in
        union all
        select * from carried
    ) as stated

),

counted as (

    -- repeat: numbers the inputs that have the same action id, from 1.
    select
        *,
        kind = 'action' or (record.sequence_id is not null and ruleset is not null) as names_sequence,
    {% if may_have_actions() %}
    row_number() over (partition by kind, identity order by intake, place, is_old) as repeat,
    first_value(record) over (partition by kind, identity order by intake, place, is_old) as first_record
    {% else %}
    1 as repeat,
    record as first_record
    {%- endif %}
    from timed

),

final as (

    -- moment: at equal times, outcomes come before actions, and both come before arrivals. An input that was reported after its time
    -- had been judged (was_late) comes after all events known earlier.
    -- late_from_ingest: messages of this ingest or a later one had not landed when its time was judged.
    select
        kind, record, raw_record, ruleset, intake, place, stated_us, at_us, was_late,
        case when record.ruleset is not null then {{ by_ruleset('order_group') }} end as named_group,
        case when names_sequence then {{ by_ruleset('order_group') }} end as order_group,
        case when names_sequence then coalesce(record.sequence_id, '') end as sequence_id,
        named_struct(
            'us', at_us,
            'ingest', case
                when was_late then 4611686018427387904 + 2 * shiftright(intake, 24) + case when kind = 'action' then 1 else 0 end
                when kind = 'action' then -2305843009213693952 + shiftright(intake, 24)
                else -4611686018427387904 + shiftright(intake, 24)
            end,
            'arrived_us', stated_us, 'intake', intake, 'place', place
        ) as moment,
        coalesce(at_us > {{ batch.clock_us }}, false) as is_later,
        coalesce(
            {{ 'late.from_ingest' if batch.is_rebuild else 'null' }},
            case when at_us = {{ batch.clock_us }} then {{ next_ingest(batch.number, batch.get('arrivals_to') | tojson) }} end
        ) as late_from_ingest,
        case
            when repeat = 1 then {{ input_fault() }}
            else named_struct('reason', 'repeated_action_id', 'detail', 'another action has this id')
        end as fault
    from counted
    {% if batch.is_rebuild -%}
    left join ({{ late_ingests(batch) }}) as late on counted.at_us = late.clock_us
    {% endif -%}
    where not is_old and (repeat = 1 or (kind = 'action' and first_record <> record))

)

select * from final
