{{ config(materialized='ephemeral') }}

{#-
    The newest states with the numbers that the public models show. A state stores no numbers for a time key, so they are derived
    from the stored keys. Like all numbers of a state, they are mirrored if the sequence counts down.
-#}
-- depends_on: {{ ref('resequencer__ledger') }}
with newest_states as (

    select * from {{ ref('int_resequencer__newest_states') }}

),

{% if time_key_groups() %}
keyed as (

    -- One row per message or state that has a time key. Held messages and open states come from the newest batch only.
    select
        ledger.order_group,
        ledger.sequence_id,
        ledger.epoch,
        ledger.batch_id,
        ledger.disposition,
        order_groups.ttl_us is not null as has_claims,
        ledger.head is not null as is_state,
        ledger.disposition = 'pending' and ledger.is_ready as is_kept_back,
        -- A message above the last key was received if it came before the last key was known.
        ledger.reason is distinct from 'after_last' or struct(
            unix_micros(ledger.effective_arrived_at) as us,
            ledger.ingest,
            unix_micros(ledger.arrived_at) as arrived_us,
            ledger.intake,
            ledger.place
        ) < max(struct(
            ledger.head.last_us as us,
            ledger.head.last_ingest as ingest,
            ledger.head.last_arrived_us as arrived_us,
            ledger.head.last_intake as intake,
            ledger.head.last_place as place
        )) over (partition by ledger.order_group, ledger.sequence_id, ledger.epoch) as was_received,
        {{ public_number(time_key_us('ledger.key_value'), 'order_groups.') }} as number,
        {{ public_number(time_key_us('ledger.last_key_value'), 'order_groups.') }} as last_number
    from {{ ref('resequencer__ledger') }} as ledger
    inner join ({{ order_groups_relation() }}) as order_groups on ledger.order_group = order_groups.order_group
    where
        ledger.order_group in {{ sql_texts(time_key_groups()) }}
        and (
            ledger.disposition in ('released', 'closed')
            or (
                ledger.disposition = 'bypass'
                and ledger.reason in ('late', 'duplicate', 'conflicting_duplicate', 'replaced', 'overflow', 'after_last')
            )
            or (ledger.disposition = 'failure' and ledger.reason = 'expired')
            or (ledger.disposition in ('head', 'pending') and ledger.batch_group = {{ newest_batch_number() }})
        )

),

summed as (

    -- One row per epoch of such a sequence. threshold is the highest ready key. It is released unless it is held back or expired.
    select
        order_group,
        sequence_id,
        epoch,
        max(has_claims) as has_claims,
        max_by(number, case when is_state then batch_id end) as threshold,
        max_by(last_number, case when is_state then batch_id end) as last_number,
        count_if(is_kept_back or disposition = 'failure') = 0 as has_left,
        min(case when disposition = 'released' then number end) as lowest_released,
        max(case when disposition = 'released' then number end) as highest_released,
        min(case when disposition = 'pending' then number end) as lowest_held,
        max(case when was_received and not is_state then number end) as highest_received
    from keyed
    group by order_group, sequence_id, epoch

),

final as (

    -- resequencer__retain can delete released messages. Then the first number is unknown, and the threshold counts as received. With
    -- claims, the ledger does not show which bypassed messages counted as received.
    select
        newest_states.* except (first_number, left_threshold, highest_received, last_number),
        {% if settings().retain_us is none -%}
        coalesce(newest_states.first_number, summed.lowest_released, summed.lowest_held) as first_number,
        coalesce(newest_states.highest_received, if(summed.has_claims, null, summed.highest_received)) as highest_received,
        {% else -%}
        newest_states.first_number,
        coalesce(newest_states.highest_received, if(summed.has_claims, null, greatest(summed.highest_received, summed.threshold)))
            as highest_received,
        {% endif -%}
        coalesce(
            newest_states.left_threshold,
            case when summed.has_left then summed.threshold when summed.threshold is not null then summed.highest_released end
        ) as left_threshold,
        coalesce(newest_states.last_number, summed.last_number) as last_number
    from newest_states
    left join summed
        on newest_states.ruleset = summed.order_group and newest_states.sequence_id = summed.sequence_id and newest_states.epoch = summed.epoch

)
{% else %}
final as (

    -- No order group has time keys.
    select * from newest_states

)
{% endif %}

select * from final
