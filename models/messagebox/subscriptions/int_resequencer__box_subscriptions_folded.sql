{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    Replays setting changes and operator actions up to the end of this batch. One row per subscription, with its previous status, the
    statuses that begin in this batch, and the results of the actions.
-#}
with wave as (

    select * from {{ ref('int_resequencer__box_batch') }}

),

definitions as (

    select
        *,
        definition.on_unenlist = 'terminate' as terminates
    from {{ ref('int_resequencer__box_subscription_definitions') }}

),

before as (

    -- Each subscription's status at the end of the previous batch.
    select
        box.subscription,
        max_by(box.status, box.status.from_place) as status
    from {{ messagebox_relation() }} as box
    inner join wave on box.disposition = 'status' and box.batch_group <= wave.previous
    group by box.subscription

),

events as (

    select
        definitions.subscription,
        struct(
            definitions.at, 'settings' as what, definitions.version, definitions.is_removed,
            definitions.definition.status as wanted, definitions.terminates,
            'settings' as changed_by, cast(null as bigint) as intake, cast(null as bigint) as place
        ) as event
    from definitions
    inner join wave on {{ is_in_messagebox_batch('definitions.at') }}
    union all
    select
        reported.record.subscription,
        struct(
            reported.at, reported.action as what, cast(null as bigint) as version, false as is_removed,
            case reported.action when 'start' then 'started' when 'unenlist' then 'unenlisted' else 'stopped' end as wanted,
            cast(null as boolean) as terminates, reported.record.action_id as changed_by, reported.intake, reported.place
        ) as event
    from {{ ref('int_resequencer__box_outcomes_and_actions') }} as reported
    inner join wave on {{ is_in_messagebox_batch('reported.at') }}
    where reported.fault is null and reported.action in ('enlist', 'start', 'stop', 'unenlist')

),

happened as (

    select
        subscription,
        array_sort(collect_list(event)) as events
    from events
    group by subscription

),

begun as (

    select
        coalesce(before.subscription, happened.subscription) as subscription,
        before.status as before,
        coalesce(happened.events, array()) as events,
        named_struct(
            'status', coalesce(before.status.status, 'removed'), 'wanted', before.status.wanted, 'version', before.status.version,
            'terminates', coalesce(definitions.terminates, false),
            'begun', cast(array() as array<{{ row_type('box_status') }}>), 'answers', cast(array() as array<{{ row_type('box_answer') }}>)
        ) as zero
    from before
    full outer join happened on before.subscription = happened.subscription
    left join definitions on before.subscription = definitions.subscription and before.status.version = definitions.version

),

final as (

    -- Impossible actions are rejected. New settings change the status only if their own status field changes.
    select
        subscription,
        before,
        aggregate(
            events, zero, (state, event) -> case
                when
                    event.what <> 'settings' and (state.status = 'removed' or not array_contains(
                        case event.what
                            when 'enlist' then array('unenlisted')
                            when 'start' then array('stopped', 'unenlisted')
                            when 'stop' then array('started')
                            else array('started', 'stopped')
                        end,
                        state.status
                    ))
                    then named_struct(
                        'status', state.status, 'wanted', state.wanted, 'version', state.version, 'terminates', state.terminates,
                        'begun', state.begun,
                        'answers', concat(state.answers, array({{ row_of('box_answer', {
                            'intake': 'event.intake', 'place': 'event.place',
                            'problem': "case state.status when 'removed' then 'unknown_subscription' else 'not_applicable' end",
                        }) }}))
                    )
                else named_struct(
                    'status', {{ next_subscription_status() }},
                    'wanted', case when event.what = 'settings' then event.wanted else state.wanted end,
                    'version', coalesce(event.version, state.version), 'terminates', coalesce(event.terminates, state.terminates),
                    'begun', concat(state.begun, array({{ row_of('box_status', {
                        'status': next_subscription_status(), 'wanted': "case when event.what = 'settings' then event.wanted else state.wanted end",
                        'version': 'coalesce(event.version, state.version)', 'from_place': 'event.at', 'changed_by': 'event.changed_by',
                        'starts': next_subscription_status() ~ " = 'started' and state.status <> 'started'",
                        'ends': next_subscription_status() ~ " in ('unenlisted', 'removed') and state.status not in (" ~ next_subscription_status()
                            ~ ", 'removed') and coalesce(case when event.is_removed then state.terminates else event.terminates end, state.terminates)",
                    }) }})),
                    'answers', case
                        when event.what = 'settings' then state.answers
                        else concat(state.answers, array({{ row_of('box_answer', {
                            'intake': 'event.intake', 'place': 'event.place',
                        }) }}))
                    end
                )
            end
        ) as life
    from begun

)

select * from final
