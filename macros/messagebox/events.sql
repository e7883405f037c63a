{% macro event_position(own_us, rank, intake, place, clock_before='clock_before', run='run', turn='0') -%}
    {#-
        The position of an event in the total order: time, whether it is late, the run that loaded it if late, rank, own time, intake,
        place. An event at or before the previous run's clock is late, and takes that clock as its time. `turn` orders several events of one
        action. `rank` is 0 for settings, 1 for deliveries, 2 for actions and 3 for messages.
    -#}
    cast(named_struct(
        'us', greatest({{ own_us }}, {{ clock_before }}), 'is_late', case when {{ own_us }} <= {{ clock_before }} then 1 else 0 end,
        'run', case when {{ own_us }} <= {{ clock_before }} then {{ run }} else 0 end, 'rank', {{ rank }}, 'own_us', {{ own_us }},
        'intake', {{ intake }}, 'place', {{ place }}, 'turn', {{ turn }}
    ) as {{ row_type('box_place') }})
{%- endmacro %}

{% macro queue_entry_order(at) -%}
    {#-
        A bigint that orders events with the same time. For messages that enter an ordered subscription, it is their `ingest` in the ledger.
        Punctual events come before late ones, which are ordered by run. Messages freed by an action or a setting come before arrivals.
    -#}
    {%- do return(
        '(case when ' ~ at ~ '.is_late = 1 then 2 * ' ~ at ~ '.run else 0L end + case when ' ~ at ~ '.rank = 3 then 1 else 0 end)'
    ) -%}
{%- endmacro %}

{% macro is_in_messagebox_batch(at) -%}
    {#- Whether an event at this place happens in the batch (int_resequencer__box_batch, with the alias wave). -#}
    ({{ at }} < wave.until_place and (wave.from_place is null or {{ at }} >= wave.from_place))
{%- endmacro %}

{% macro runs_join(rows_, taken) -%}
    {#-
        The join that adds to each row of `rows_` (by `intake`) the run that loaded it (run) and the previous run's clock (clock_before). A
        rebuild, and a run after an interrupted one, read the rows of several runs. `taken` is arrivals or inputs.
    -#}
    {%- set run = messagebox_run() -%}
    {%- set from, to = taken ~ '_from', taken ~ '_to' -%}
    {%- set new = run[taken ~ '_new'] -%}
    left join (
        {%- if run.last is not none and (run.is_rebuild or run.is_continued or run.asks_again or run.waiting) %}
        select distinct
            batch.run as run,
            batch.{{ from }} as intake_from,
            batch.{{ to }} as intake_to,
            batch.previous_clock_us as clock_before
        from {{ messagebox_relation() }}
        where disposition = 'batch' and batch.run < {{ run.number }} and batch.{{ to }} is not null
        union all
        {%- endif %}
        select
            cast({{ run.number }} as bigint) as run,
            cast({{ new | tojson }} as bigint) as intake_from,
            cast(null as bigint) as intake_to,
            cast({{ run.previous_clock_us | tojson }} as bigint) as clock_before
    ) as runs
        on
            (runs.intake_from is null or {{ rows_ }}.intake > runs.intake_from)
            and (runs.intake_to is null or {{ rows_ }}.intake <= runs.intake_to)
{%- endmacro %}

{% macro messagebox_input_fault() -%}
    {#-
        The problem with a MessageBox delivery or action on its own, as struct(reason, detail). Null if it is valid. It reads the columns of
        int_resequencer__box_outcomes_and_actions.
    -#}
    {%- set actions = [
        'enlist', 'start', 'stop', 'unenlist', 'subscribe', 'unsubscribe', 'ready', 'begin', 'dehydrate', 'break', 'suspend', 'resume',
        'complete',
        'terminate', 'reroute', 'backfill',
    ] -%}
    case
        when kind = 'unreadable' then named_struct('reason', 'undecodable', 'detail', 'the file cannot be read to its end')
        when record is null or to_json(record) = '{}' then named_struct('reason', 'undecodable', 'detail', 'neither a delivery nor an action')
        when kind = 'delivery' and record.message_id is null and record.message_uid is null
            then named_struct('reason', 'missing_field', 'detail', 'message_id')
        when kind = 'delivery' and record.outcome is null then named_struct('reason', 'missing_field', 'detail', 'outcome')
        when kind = 'delivery' and record.outcome not in ('delivered', 'failed')
            then named_struct('reason', 'unknown_outcome', 'detail', concat(record.outcome, ': use delivered or failed'))
        when kind = 'action' and record.action_id is null then named_struct('reason', 'missing_field', 'detail', 'action_id')
        when kind = 'action' and record.action is null then named_struct('reason', 'missing_field', 'detail', 'action')
        when kind = 'action' and record.action not in {{ sql_texts(actions) }}
            then named_struct('reason', 'unknown_action', 'detail',
                concat(record.action, ': use {{ actions[:-1] | join(', ') }} or {{ actions[-1] }}'))
        when record.`at` is null then named_struct('reason', 'missing_field', 'detail', 'at')
        when stated_us is null
            then named_struct('reason', 'no_time', 'detail', concat(record.`at`, ': use a timestamp such as 2026-01-31T12:00:00Z'))
        when kind = 'action' and record.action in ('enlist', 'start', 'stop', 'unenlist', 'subscribe', 'backfill') and record.subscription is null
            then named_struct('reason', 'missing_field', 'detail', 'subscription')
        when kind = 'action' and record.action in {{ sql_texts(actions[4:14]) }} and record.instance_uid is null
            then named_struct('reason', 'missing_field', 'detail', 'instance_uid')
        when kind = 'action' and record.action = 'subscribe' and record.`values` is null
            then named_struct('reason', 'missing_field', 'detail', 'values')
        when kind = 'action' and record.action = 'reroute' and coalesce(record.message_uid, record.from_at, record.to_at) is null
            then named_struct('reason', 'missing_field', 'detail', 'message_uid, or from_at and to_at')
        when kind = 'action' and record.action = 'suspend' and lower(record.resumable) not in ('true', 'false')
            then named_struct('reason', 'undecodable', 'detail', concat('resumable is ', record.resumable, ': use true or false'))
        when record.from_at is not null and {{ as_utc_timestamp('record.from_at') }} is null
            then named_struct('reason', 'no_time', 'detail', concat('from_at: ', record.from_at))
        when record.to_at is not null and {{ as_utc_timestamp('record.to_at') }} is null
            then named_struct('reason', 'no_time', 'detail', concat('to_at: ', record.to_at))
    end
{%- endmacro %}

{% macro rejected_input_detail(problem, record) -%}
    {#- The detail of an action or outcome that cannot be applied at its effective time. The problem and the record are SQL. -#}
    {%- set message = 'coalesce(' ~ record ~ '.message_uid, ' ~ record ~ '.message_id)' -%}
    case {{ problem }}
            when 'unknown_subscription' then concat('there is no subscription ', {{ record }}.subscription)
            when 'unknown_instance' then concat('there is no instance ', {{ record }}.instance_uid)
            when 'unknown_message' then concat('no reference of ', {{ message }}, ' is open')
            when 'ambiguous_message' then concat('several references of ', {{ message }},
                ' could be meant: name message_uid, subscription or instance_uid')
            when 'no_attempt' then concat('no reference of ', {{ message }}, ' that matches is in the queue')
            when 'missing_field' then concat('values lack a name that ', coalesce({{ record }}.subscription, 'the subscription'), ' correlates by')
            when 'not_applicable' then case {{ record }}.action
                when 'reroute' then 'none of these messages is an open routing failure'
                when 'backfill' then concat({{ record }}.subscription, ' is not enlisted')
                when 'enlist' then concat({{ record }}.subscription, ' is enlisted already')
                when 'start' then concat({{ record }}.subscription, ' is started already')
                when 'stop' then concat({{ record }}.subscription, ' is not started')
                when 'unenlist' then concat({{ record }}.subscription, ' is not enlisted')
                when 'subscribe' then concat({{ record }}.subscription, ' is not of kind instance, or the instance can only be terminated')
                when 'unsubscribe' then concat({{ record }}.instance_uid, ' does not wait for this')
                when 'resume' then concat({{ record }}.instance_uid, ' is not suspended, or not resumable')
                when 'complete' then concat({{ record }}.instance_uid, ' can only be terminated')
                when 'terminate' then concat({{ record }}.instance_uid, ' has ended already')
                else concat({{ record }}.instance_uid, ' is suspended')
            end
        end
{%- endmacro %}

{% macro routing_failure_advice(reason) -%}
    {#- The advice for a message that no subscription received, by reason. -#}
    case {{ reason }}
            when 'no_subscription' then 'no subscription is enlisted: see resequencer__subscription_status'
            when 'no_match' then 'no enlisted subscription matches: see the context, and the macro explain_match'
            when 'missing_correlation' then 'a subscription matched, but a property that it correlates by is missing: see the context'
            when 'no_live_instance' then 'no instance waits for these values: see resequencer__subscription, and the action reroute'
        end
{%- endmacro %}
