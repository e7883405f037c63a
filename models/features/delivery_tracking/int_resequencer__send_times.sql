{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#-
    Computes send times, ignoring the ends of sequences. Three kinds of messages can block a sequence for longer than their own
    outcomes show: tracked messages of earlier runs, failed messages that were sent without acknowledgement (stops), and failed
    messages that are retried later or wait for an operator.

    A fold reads only these messages, in release order, because each send time depends on the earlier ones
    (docs/decisions/0010-facts-win.md). A resume applies to the first message that it can affect.
-#}
{%- set unused_actions -%}
filter(actions, report -> report.what <> 'resume' or not exists(holds, hold -> array_contains(hold.acted, report.moment)))
{%- endset %}
{%- set settled_at %}coalesce(after.course.settled_at, {{ last_moment() }}){% endset %}
with settling as (

    select * from {{ ref('int_resequencer__settle_times') }}

),

batch as (

    select {{ moment_after('clock_us') }} as by_the_clock from {{ ref('int_resequencer__current_batch') }}

),

gathered as (

    -- holding: the messages of the sequence that may block others, each with its earliest send time or its stored state.
    select
        settling.*,
        collect_list(
            case
                when
                    settling.is_holding
                    or (
                        settling.kind = 'carried'
                        and (
                            settling.is_acknowledged or settling.course.is_failed
                            or size(settling.reports) > 0 or size(settling.course.waiting) > 0 or size(settling.actions) > 0
                        )
                    )
                    then struct(
                        settling.release_position, settling.epoch, settling.intake, settling.place, settling.number,
                        coalesce(settling.course.sent, settling.floor) as floor, settling.ends_before, settling.course, settling.reports
                    )
            end
        ) over (partition by settling.sequence_hash) as holding,
        (select batch.by_the_clock from batch) as by_the_clock
    from settling

),

followed as (

    -- holds_of_sequence: the period during which each of these messages blocks later ones. It is set on one row per sequence.
    select
        * except (holding),
        case when is_first_row and size(holding) > 0 then aggregate(
            array_sort(holding),
            cast(array() as array<{{ row_type('hold') }}>),
            (holds, message) -> concat(holds, transform(
                transform(
                    array(coalesce(
                        message.course,
                        {{ first_delivery_state(
                            'message.release_position',
                            send_moment('holds', 'message.floor', 'message.release_position', 'message.ends_before')
                        ) }}
                    )),
                    start -> struct(start.ended, {{ delivery_fold(
                        'start', 'message.reports', unused_actions, 'message.number', 'start.ended', 'by_the_clock'
                    ) }} as course)
                ),
                after -> cast(struct(
                    message.release_position, message.epoch, message.intake, message.place, message.ends_before,
                    case
                        when is_acknowledged then after.course.sent
                        -- A message that failed in an earlier run has blocked the sequence from the start.
                        when message.course.is_failed then {{ moment_of_timer('-9223372036854775808') }}
                        else after.course.failed_at
                    end,
                    least({{ moment_after_reports(settled_at) }}, after.ended),
                    least({{ settled_at }}, after.ended),
                    after.course.final_at,
                    after.course.acted
                ) as {{ row_type('hold') }})
            ))
        ) end as holds_of_sequence
    from gathered

),

held_up as (

    -- holds: that result, copied to every row of the sequence.
    select
        * except (holds_of_sequence, is_first_row),
        coalesce(first(holds_of_sequence, true) over (partition by sequence_hash), cast(array() as array<{{ row_type('hold') }}>)) as holds
    from followed

),

final as (

    -- sent: the moment at which the message is sent. The largest moment means that it is not sent by this clock.
    select
        *,
        case
            when ready_moment is null then null
            when size(holds) > 0 then {{ send_moment('holds', 'floor', 'release_position', 'ends_before') }}
            else floor
        end as sent
    from held_up

)

select * from final
