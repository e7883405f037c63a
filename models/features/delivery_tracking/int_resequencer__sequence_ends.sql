{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#-
    Finds when each epoch completes, or ends early. Actions and expiry have their own moments. A last failure with on_failure: terminate takes
    effect no earlier than its message was sent. An end does not affect the releases before it.
-#}
{%- set can_end = may_have_actions() or has_mode('expire_us') or has_mode('partial_us')
    or 'terminate' in order_groups().values() | map(attribute='on_failure') %}
with sent as (

    select * from {{ ref('int_resequencer__send_times') }}

),

timed as (

    -- Adds the stored delivery state of the epoch (before), when the epoch opened, and when its last message is sent and settled.
    -- A claim of the last number counts as sending it, once the lower messages are sent.
    select
        sent.*,
        first(case when sent.kind = 'state' then sent.entry.extras.state.gate end, true) over whole_epoch as before,
        min(
            case
                when sent.kind = 'state' and sent.entry.arrival_moment is null then {{ moment_of_timer('-9223372036854775808') }}
                when sent.kind in ('message', 'state') and {{ 'sent.entry.is_orderable' if has_mode('restarts') else 'true' }}
                    then sent.entry.arrival_moment
            end
        ) over whole_epoch as opened_at,
        max(sent.entry.last) over whole_epoch as last,
        max(sent.entry.ends_at) over whole_epoch as ends_at,
        max(sent.entry.left_up_to) over whole_epoch as left_up_to,
        max(greatest(
            case when sent.passes_at is not null or (sent.entry.holds_whole and sent.entry.is_ready) then sent.entry.position end,
            case when sent.kind = 'claim' then sent.entry.position end,
            sent.entry.threshold
        )) over whole_epoch as ready_up_to,
        least(
            greatest(
                max(coalesce(sent.sent, sent.passes_at)) over whole_epoch,
                min(case when sent.kind = 'claim' and sent.entry.position >= sent.entry.last.position then sent.entry.arrival_moment end)
                    over whole_epoch
            ),
            min(case when sent.kind = 'message' and sent.entry.position >= sent.entry.last.position then sent.sent end) over whole_epoch
        ) as sent_up_to,
        max(
            case
                when sent.ready_moment is null or sent.is_holding then null
                when sent.settled_at = {{ last_moment() }} then sent.settled_at
                else greatest(sent.sent, sent.settled_at)
            end
        ) over whole_epoch as settled_up_to,
        min(
            case
                when
                    sent.ready_moment is not null and not sent.is_holding
                    and sent.on_failure = 'terminate' and sent.given_up_at is not null
                    then struct(greatest(sent.sent, sent.given_up_at) as moment, sent.release_position)
            end
        ) over whole_epoch as failure
    from sent
    window whole_epoch as (partition by sent.sequence_hash, sent.epoch)

),

completing as (

    -- completed_at: when the last number is known (by is_last or sequence_total), and the messages up to it are sent and settled.
    -- Skipped numbers do not delay it. An unsettled message has the greatest possible moment, which makes it null.
    -- `holds` has the failed messages that waited for a retry or an operator. next_opened_at: when a newer epoch opens.
    select
        * except (last, ready_up_to, sent_up_to, settled_up_to),
        case
            when before.completed_at is not null then before.completed_at
            when last.position <= ready_up_to then nullif(
                greatest(
                    last.known_at, sent_up_to,
                    case
                        when is_acknowledged
                            then greatest(settled_up_to, array_max(filter(holds, hold -> hold.epoch = timed.epoch).settled_at))
                    end
                ),
                {{ last_moment() }}
            )
        end as completed_at,
    {% if feature_in_use('epochs') %}
    min(opened_at) over (partition by sequence_hash order by epoch desc range between unbounded preceding and 1 preceding) as next_opened_at
    {% else %}
    cast(null as {{ row_type('moment') }}) as next_opened_at
    {%- endif %}
    from timed

),

ending as (

    -- Finds the first event that ends the epoch before it completes: an expiry, an operator's end or a terminating failure.
    -- Such a failure and a partial release also win a tie. Session windows end by their own timeout.
    -- For a failure, release_position is that of the failed message, because later messages are not sent.
    select
        * except (silences, failure, next_opened_at),
        coalesce(
            before.ended,
            case
                when
                    delivers and before.completed_at is null
                    and (size(endings) > 0 or size(holds) > 0 or size(silences) > 0 or failure is not null or ends_at <= by_the_clock)
                    then {{ first_epoch_end('completing.epoch') }}
            end
        ) as ended
    from completing

),

judged as (

    -- One row per row of int_resequencer__entries_with_outcomes. Flags the messages that are sent by the clock, and not after the end of
    -- their epoch.
    select
        *,
        coalesce(
            ended is null or sent < ended.moment or (sent = ended.moment and release_position <= ended.release_position), false
        ) and sent.us <= by_the_clock.us as is_sent
    from ending

),

final as (

    -- passed: the highest position that was released when the epoch ended.
    select
        * except (settled_at, given_up_at, is_holding, floor, ends_at, left_up_to, before, endings),
        case
            when before.ended is not null then before.passed
            when ended.moment = ends_at then left_up_to
            {% if can_end -%}
            when ended is not null
                then coalesce(
                    min(case when ready_moment <= ended.moment and not is_sent then entry.position end) over whole_epoch - 1,
                    max(greatest(case when passes_at <= ended.moment then entry.position end, entry.threshold)) over whole_epoch
                )
            {%- endif %}
        end as passed
    from judged
    window whole_epoch as (partition by sequence_hash, epoch)

)

select * from final
