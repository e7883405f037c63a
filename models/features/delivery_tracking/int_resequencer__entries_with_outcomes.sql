{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#- Attaches outcomes and actions to the entries of the run. One shuffle brings together all rows of a sequence. -#}
with ready as (

    select * from {{ previous_step('deliveries_applied') }}

),

followed as (

    select * from {{ ref('int_resequencer__delivery_events') }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

unioned as (

    -- One row per entry or delivery event. Rows about the same message share its intake and place.
    select
        sequence_hash,
        order_group,
        sequence_id,
        struct(ready.*) as entry,
        cast(null as {{ row_type('followed') }}) as followed,
        case when kind = 'message' then {{ original_arrival() }}.intake end as intake,
        case when kind = 'message' then {{ original_arrival() }}.place end as place
    from ready
    union all
    select
        sequence_hash,
        order_group,
        sequence_id,
        null as entry,
        followed,
        followed.intake,
        followed.place
    from followed

),

gathered as (

    select * from unioned distribute by sequence_hash

),

beside as (

    -- Adds per message its outcomes, its earlier state and whether it is an entry. Adds per sequence its actions and resets.
    select
        *,
        collect_list(case when followed.kind = 'reported' then followed.report end) over of_message as reported,
        first(followed.course, true) over of_message as stood,
        max(coalesce(entry.kind = 'message', false)) over of_message as is_entry,
    {% if may_have_actions() %}
    collect_list(case when followed.kind = 'asked' then followed.report end) over (partition by sequence_hash) as actions,
    collect_list(case when entry.kind = 'state' then entry.arrival_moment end) over (partition by sequence_hash) as resets
    {% else %}
    cast(array() as array<{{ row_type('report') }}>) as actions,
    cast(array() as array<{{ row_type('moment') }}>) as resets
    {%- endif %}
    from gathered
    window of_message as (partition by sequence_hash, intake, place)

),

final as (

    -- endings: the actions that end an epoch. A reset is one only if it opens another epoch.
    -- course: the delivery state from an earlier run. reports: the outcomes still to apply. news: those that no earlier run has seen.
    select
        beside.sequence_hash, beside.order_group, beside.sequence_id, beside.entry, beside.followed,
        array_sort(beside.actions) as actions,
        filter(
            beside.actions,
            report -> (report.what in ('terminate', 'close') and order_groups.linked_by is null)
            or array_contains(beside.resets, report.moment)
        ) as endings,
        coalesce(beside.entry.kind, beside.followed.kind) as kind,
        -- Rows without an epoch sort last. This is not the largest bigint, because a range frame over epochs adds one.
        coalesce(beside.entry.epoch, beside.followed.epoch, 4611686018427387904) as epoch,
        coalesce(beside.entry.release_position, beside.followed.course.release_position) as release_position,
        coalesce(beside.entry.sequence_number, beside.followed.number) as number,
        beside.intake,
        beside.place,
        beside.followed.course,
        beside.stood.heard,
        case
            when beside.followed.kind = 'reported' then array(beside.followed.report)
            when size(beside.stood.waiting) > 0 and beside.stood.sent is null then array_sort(concat(beside.stood.waiting, beside.reported))
            when size(beside.reported) > 1 then array_sort(beside.reported)
            else beside.reported
        end as reports,
        {% if has_mode('expire_us') -%}
        filter(
            array_sort(beside.reported),
            (report, i) -> not coalesce(array_contains(beside.stood.counted, report.fingerprint), false)
            and not coalesce(exists(beside.stood.waiting, other -> other.fingerprint = report.fingerprint), false)
            and array_position(transform(array_sort(beside.reported), other -> other.fingerprint), report.fingerprint) = i + 1
        ) as news,
        {% else -%}
        cast(null as array<{{ row_type('report') }}>) as news,
        {% endif -%}
        case
            when not coalesce(beside.entry.kind in ('message', 'fill') and beside.entry.is_queued, false) then null
            when beside.entry.release_us <=> beside.entry.release_moment.us then {{ moment_after_reports('beside.entry.release_moment') }}
            when beside.entry.release_us is not null then {{ moment_of_timer('beside.entry.release_us') }}
        end as passes_at,
        coalesce(order_groups.delivers, false) as delivers,
        coalesce(order_groups.is_reported, false) as is_reported,
        order_groups.is_acknowledged,
        order_groups.on_failure,
        order_groups.max_attempts,
        order_groups.retry_us,
        order_groups.expire_us,
        coalesce(order_groups.alarm_us, if(order_groups.max_stand_ins > 0, order_groups.bake_us, null)) as suspends_us
    from beside
    left join order_groups on beside.order_group = order_groups.order_group
    where
        beside.entry is not null or beside.followed.kind in ('aside', 'asked')
        or (beside.followed.kind = 'carried' and beside.stood.sent is not null)
        or (beside.followed.kind = 'reported' and not beside.is_entry and beside.stood is null)

)

select * from final
