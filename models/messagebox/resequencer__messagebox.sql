{{
    config(
        materialized='resequencer_state',
        partition_by=['disposition', 'batch_group'],
        enabled=var('resequencer__subscriptions', none) is not none,
        post_hook=["{{ write_remaining_batches() }}", "{{ log_routing() }}", "{{ warn_of_repeated_ids() }}", "{{ clean_up_messagebox() }}"],
        tblproperties={
            'delta.dataSkippingNumIndexedCols': '0',
            'delta.deletedFileRetentionDuration': version_retention(),
            'delta.logRetentionDuration': version_retention(),
        },
    )
}}

{#-
    The state of the MessageBox, and its only commit: one batch's routing decisions and open state. It reads the previous batch's open
    rows and the new inputs. Older rows are read only if an action needs them. resequencer__messagebox.yml describes each kind of row.
-#}
{%- set run = messagebox_run() -%}
{%- if not run.is_idle or run.clock_us > run.previous_clock_us -%}
{%- do plan_write((run.last or 0) + 1, replaces="disposition = 'current'", is_rebuild=run.is_rebuild) -%}
{%- endif %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
{% if run.is_idle %}
with newest as (

    select
        batch,
        greatest(batch.last_clock_us, {{ run.clock_us }}) as clock_us
    from {{ messagebox_relation() }}
    where disposition = 'current'

),

final as (

    -- With nothing to route, store only the clock. Data that lands later must count as later than it.
    select
        {{ messagebox_row({
            'batch': row_with('batch', 'box_batch',
                {'last_clock_us': 'clock_us',
                'until_place': row_with('batch.until_place', 'box_place', {'us': 'clock_us', 'run': 'batch.run + 1'})}),
            'batch_id': '0', 'disposition': "'current'", 'batch_group': '0',
        }) }}
    from newest

)
{% else %}
with wave as (

    select * from {{ ref('int_resequencer__box_batch') }}

),

refs as (

    select * from {{ ref('int_resequencer__box_references') }}

),

lives as (

    select * from {{ instance_step('int_resequencer__box_instances_folded') }}
    union all
    select * from {{ instance_step('int_resequencer__box_unrouted_instances_folded') }}

),

failures as (

    select * from {{ ref('int_resequencer__box_routing_failures') }}

),

reported as (

    select reported.*
    from {{ ref('int_resequencer__box_reports') }} as reported
    cross join wave
    where {{ is_in_messagebox_batch('reported.at') }}

),

{% if settings().max_references is not none %}
{%- set limit = settings().max_references %}
within_limit as (

    select
        count(*) <= {{ limit }}
        or raise_error(concat(
            'resequencer__max_references is {{ limit }}, and this batch would route ', count(*), ' messages to subscriptions (one counts once for each). ',
            'It has written nothing: use a greater number, or narrower subscriptions.'
        )) is null as holds
    from refs
    where reference.is_new

),

{% endif -%}
reference_rows as (

    -- Routing decisions. They never change.
    select
        {{ messagebox_row({
            'intake': 'reference.intake', 'place': 'reference.place',
            'message_id': 'reference.message_id' if keeps_message_ids()
                else 'case when reference.is_acknowledged then reference.message_id end',
            'subscription': 'reference.subscription', 'version': 'reference.version', 'matched_group': 'reference.matched_group',
            'founder_intake': "case when not is_own then reference.founder.intake end",
            'founder_place': "case when not is_own then reference.founder.place end",
            'founder_message_id': "case when not is_own then reference.founder.message_id end",
            'founder_subscription': "case when not is_own then reference.founder.subscription end",
            'given_instance': 'reference.founder.given',
            'status_code': 'reference.status_code', 'at_us': 'reference.at_us',
            'arrived_us': 'nullif(reference.arrived_us, reference.at_us)',
            'is_acknowledged': 'reference.is_acknowledged',
            'entered_as': 'case when reference.status_code = 1 then reference.entered_as end', 'disposition': "'reference'",
            'kind': "case when reference.instance = '' then 'ordered' when is_simple then 'plain' when is_own then 'founded' else 'joined' end",
        }) }}
    from (
        select
            refs.*,
            coalesce(
                reference.founder.intake = reference.intake and reference.founder.place = reference.place
                and reference.founder.subscription = reference.subscription, false
            ) as is_own
        from refs
        {{ 'cross join within_limit' if settings().max_references is not none }}
        where reference.is_new{{ ' and within_limit.holds' if settings().max_references is not none }}
    ) as made

),

open_rows as (

    -- References that are not done. The ledger takes over those that have entered the queue of an ordered subscription.
    select
        {{ messagebox_row({
            'component': 'component', 'subscription': 'reference.subscription',
            'reference': row_with('reference', 'box_reference', {'is_new': 'false'}),
            'kind': "case when is_simple then 'simple' end", 'disposition': "'open'",
        }) }}
    from refs
    where reference.queue <> 'done' and not (reference.instance = '' and reference.queue = 'Q')

),

{% if has_instance_events() %}
change_rows as (

    -- References that have changed after routing, and are done.
    select
        {{ messagebox_row({
            'intake': 'reference.intake', 'place': 'reference.place', 'subscription': 'reference.subscription',
            'given_instance': 'reference.founder.given',
            'founder_intake': 'reference.founder.intake', 'founder_place': 'reference.founder.place',
            'founder_message_id': 'reference.founder.message_id',
            'founder_subscription': 'reference.founder.subscription',
            'message_id': 'reference.message_id' if keeps_message_ids()
                else 'case when reference.is_acknowledged then reference.message_id end', 'version': 'reference.version',
                'status_code': 'reference.status_code',
            'at_us': 'reference.at_us', 'arrived_us': 'nullif(reference.arrived_us, reference.at_us)',
            'is_acknowledged': 'reference.is_acknowledged',
            'enqueued_us': 'reference.enqueued_us', 'entered_as': 'reference.entered_as', 'settled_us': 'reference.settled_us',
            'queue': 'reference.queue',
            'kind': "case when reference.instance = '' then 'ordered' else 'reference' end", 'disposition': "'change'",
        }) }}
    from refs
    where
        (reference.queue = 'done' or (reference.instance = '' and reference.queue = 'Q'))
        and not (reference.is_new and reference.status_code = 1 and (reference.instance = '' or not reference.is_acknowledged))

),

step_rows as (

    select
        {{ messagebox_row({
            'subscription': 'step.subscription', 'founder_intake': 'step.founder.intake', 'founder_place': 'step.founder.place',
            'founder_message_id': 'step.founder.message_id', 'founder_subscription': 'step.founder.subscription',
            'given_instance': 'step.founder.given',
            'state': 'step.state', 'at_us': 'step.at_us', 'changed_by': 'step.changed_by', 'attempts': 'turn', 'kind': "'instance'",
            'disposition': "'change'",
        }) }}
    from lives
        lateral view posexplode(lives.life.steps) steps as turn, step

),

instance_rows as (

    select
        {{ messagebox_row({
            'component': 'component', 'subscription': 'instance.subscription', 'instance': 'instance',
            'spells': 'filter(spells, p -> p.until_place is null and p.instance = instance.instance)', 'disposition': "'instance'",
        }) }}
    from (
        select
            lives.component,
            lives.life.spells,
            instances.instance
        from lives
            lateral view explode(lives.life.instances) instances as instance
    ) as alive

),

{% endif %}
copied_rows as (

    -- Carried rows that had no event in this batch.
    select
        {{ messagebox_row({
            'component': 'carried.component', 'subscription': 'coalesce(carried.reference.subscription, carried.instance.subscription)',
            'reference': 'carried.reference',
            'instance': "case when carried.disposition = 'instance' then carried.instance end", 'spells': 'carried.spells',
            'kind': 'carried.kind', 'disposition': 'carried.disposition',
        }) }}
    from {{ ref('int_resequencer__box_carried_forward') }} as carried
    left anti join (select component from lives) as touched on carried.component = touched.component

),

failure_rows as (

    select
        {{ messagebox_row({
            'intake': 'intake', 'place': 'place', 'message_id': 'message_id' if keeps_message_ids() else 'null', 'reason': 'reason',
            'at_us': 'at_us', 'attempts': 'attempts', 'moment': 'moment',
            'queue': 'status', 'settled_us': 'coalesce(rerouted_us, terminated_us)', 'changed_by': 'settled_by', 'kind': "'failure'",
            'disposition': 'kept_as',
        }) }}
    from failures
        lateral view explode(array_compact(array(
            case when is_new then 'unroutable' end, case when status = 'open' then 'failure' else 'change' end
        ))) kinds as kept_as

),

status_rows as (

    select
        {{ messagebox_row({'subscription': 'begun.subscription', 'status': 'begun.status', 'disposition': "'status'"}) }}
    from (
        select
            lives.subscription,
            statuses.status
        from {{ ref('int_resequencer__box_subscriptions_folded') }} as lives
            lateral view explode(lives.life.begun) statuses as status
    ) as begun

),

answers as (

    -- One row per action or outcome, with its problem if any. An outcome for several instances is valid if one of them accepts it.
    select
        intake,
        place,
        case when count_if(problem is null) = 0 then max_by(problem, problem <> 'not_applicable') end as problem
    from (
        select inline(life.answers) from lives
        union all
        select inline(life.answers) from {{ ref('int_resequencer__box_subscriptions_folded') }}
        union all
        select
            intake,
            place,
            problem
        from {{ instance_step('int_resequencer__box_inputs_resolved') }}
        where problem is not null
    ) as given
    group by intake, place

),

reports as (

    select inline(answers) from failures

),

again as (

    -- Whether there was anything to route again.
    select max(true) as tried
    from {{ ref('int_resequencer__box_routing_results') }}
    where asked = 'reroute'

),

statuses as (

    select * from {{ ref('int_resequencer__box_subscription_periods') }}

),

answered as (

    select
        reported.*,
        case
            when reported.fault is not null then reported.fault.reason
            when reported.action = 'reroute' then case when again.tried is null then 'not_applicable' end
            when reported.action = 'backfill'
                then case coalesce(statuses.status, 'removed')
                    when 'removed' then 'unknown_subscription'
                    when 'unenlisted' then 'not_applicable'
                end
            when reports.intake is not null then reports.problem
            else answers.problem
        end as problem
    from reported
    left join answers on reported.intake = answers.intake and reported.place = answers.place
    left join reports on reported.intake = reports.intake and reported.place = reports.place
    left join again on reported.action = 'reroute'
    left join statuses
        on
            reported.action = 'backfill' and reported.record.subscription = statuses.subscription
            and reported.at >= statuses.from_place and (statuses.until_place is null or reported.at < statuses.until_place)

),

answer_rows as (

    select
        {{ messagebox_row({
            'intake': 'intake', 'place': 'place', 'input': 'record', 'kind': 'kind', 'reason': 'problem',
            'detail': 'coalesce(fault.detail, ' ~ rejected_input_detail('problem', 'record') ~ ')', 'raw_record': 'raw_record',
            'at_us': 'case when at.us > -9223372036854775808 then at.us else (select this_wave.clock_us from wave as this_wave) end',
            'disposition': "case when problem is null then 'applied' else 'rejected' end",
        }) }}
    from answered
    where problem is not null or kind = 'action'
    {% if run.is_rebuild and replays_outcomes() -%}
    union all
    -- An ambiguous outcome stays rejected in a rebuild (int_resequencer__box_inputs_resolved).
    select
        {{ messagebox_row({
            'intake': 'box.intake', 'place': 'box.place', 'input': 'box.input', 'kind': 'box.kind', 'reason': 'box.reason',
            'detail': 'box.detail', 'raw_record': 'box.raw_record', 'at_us': 'box.at_us', 'disposition': 'box.disposition',
        }) }}
    from {{ messagebox_relation() }} as box
    cross join wave
    where box.disposition = 'rejected' and box.reason = 'ambiguous_message' and wave.previous is null
    {%- endif %}

),

waiting_rows as (

    -- Messages and inputs that are later than the clock or this batch.
    select
        {{ messagebox_row({'intake': 'intake', 'place': 'place', 'moment': 'at', 'disposition': "'after_clock'"}) }}
    from {{ ref('int_resequencer__box_deferred_messages') }}
    union all
    select
        {{ messagebox_row({
            'intake': 'later.intake', 'place': 'later.place', 'input': 'later.record', 'kind': 'later.kind', 'reason': 'later.fault.reason',
            'detail': 'later.fault.detail',
            'raw_record': 'later.raw_record', 'moment': 'later.at', 'disposition': "'input'",
        }) }}
    from {{ ref('int_resequencer__box_reports') }} as later
    cross join wave
    where later.at >= wave.until_place

),

batch_rows as (

    {% set this_batch = row_of('box_batch', {
        'number': 'wave.number', 'run': 'wave.run', 'clock_us': 'wave.clock_us', 'last_clock_us': 'wave.clock_us',
        'previous_clock_us': 'wave.previous_clock_us',
        'arrivals_from': run.arrivals_new | tojson, 'arrivals_to': run.arrivals_to | tojson, 'inputs_from': run.inputs_new | tojson,
        'inputs_to': run.inputs_to | tojson,
        'from_place': 'wave.from_place', 'until_place': 'wave.until_place', 'is_whole': 'wave.is_whole',
        'open_arrivals_from': run.arrivals_from | tojson, 'open_inputs_from': run.inputs_from | tojson,
        'invocation': sql_text(invocation_id),
        'message_identity': sql_text(settings().message_identity) if settings().message_identity is not none else 'null',
        'newest_count': run.newest_count | tojson,
    }) -%}
    select
        {{ messagebox_row({'batch': this_batch, 'disposition': "'batch'"}) }}
    from wave
    union all
    select
        {{ messagebox_row({'batch': this_batch, 'batch_id': '0', 'disposition': "'current'", 'batch_group': '0'}) }}
    from wave
    {% if run.is_rebuild -%}
    union all
    -- A rebuild keeps the old batch rows. They record which run ingested which input.
    select
        {{ messagebox_row({'batch': 'box.batch', 'batch_id': 'box.batch_id', 'disposition': "'batch'", 'batch_group': 'box.batch_group'}) }}
    from {{ messagebox_relation() }} as box
    cross join wave
    where box.disposition = 'batch' and wave.previous is null
    {%- endif %}

),

final as (

    select * from reference_rows
    union all
    select * from open_rows
    union all
    {% if has_instance_events() -%}
    select * from change_rows
    union all
    select * from step_rows
    union all
    select * from instance_rows
    union all
    {% endif -%}
    select * from copied_rows
    union all
    select * from failure_rows
    union all
    select * from status_rows
    union all
    select * from answer_rows
    union all
    select * from waiting_rows
    union all
    select * from batch_rows

)
{% endif %}

select /*+ coalesce({{ write_task_count() }}) */ * from final
