{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking')) }}

{#-
    Replaces the release time with the send time if deliveries or actions are tracked. Applies the end of a sequence to its
    unreleased messages.
-#}
with entries as (

    select * from {{ ref('int_resequencer__sequence_ends_applied') }}

),

final as (

    -- A filled number is passed once all earlier messages are sent. release_moment keeps the ready time, because lateness does not
    -- depend on deliveries. given_up_before counts the unused release positions of earlier epochs.
    select
        * except (
            delivers, sent, ended, is_sent, waits, is_before_end, received_below, received_by_end, is_released, is_ready, is_eligible,
            release_us, rejected_as, left_up_to, tail
        ),
        received_by_end as received_below,
        case when ended.moment = ends_at then left_up_to end as left_up_to,
        case when ended.moment = ends_at then tail end as tail,
        case when not is_given_up then rejected_as end as rejected_as,
        case when delivers and is_sent then sent.us else release_us end as release_us,
        is_ready and not (is_given_up or comes_after_end) as is_ready,
        is_eligible and not comes_after_end as is_eligible,
        case
            when not delivers then is_released
            when kind = 'message' then is_sent
            else
                is_released and is_before_end
            {% if may_have_actions() %}
            and coalesce(
                position < min(case when waits or is_given_up then position end) over (partition by sequence_hash, epoch), true
            )
            {% endif %}
        end as is_released,
        coalesce(max(case when kind = 'state' then extras.state.given_up_places end) over epochs_up_to_this, 0)
        + coalesce(sum(unused_places) over epochs_before, 0) as given_up_before,
        ended.ended_by,
        ended.moment.us as ended_us
    from entries
    window
        epochs_up_to_this as (
            partition by sequence_hash, sequence_id order by epoch range between unbounded preceding and current row
        ),
        epochs_before as (
            partition by sequence_hash, sequence_id order by epoch range between unbounded preceding and 1 preceding
        )

)

select * from final
