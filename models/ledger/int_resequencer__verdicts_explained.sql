{{ config(materialized='ephemeral') }}

{#- Adds the reasons and details that depend on the new state of the message's sequence. -#}
with standing as (

    select * from {{ ref('int_resequencer__verdicts_with_state') }}

),

late as (

    select * from {{ ref('int_resequencer__late_message_delays') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

measured as (

    -- is_in_line: the message is ready, and waits only for its release time.
    select /*+ shuffle_hash(late) */
        standing.*,
        {% if uses('filled_numbers') %}
        if(standing.was_gap_filled, null, late.late_by_ms) as late_by_ms,
        {% else %}
        late.late_by_ms,
        {% endif %}
        {% if uses('hold') %}
        coalesce(standing.is_ready, false)
        and coalesce(not standing.holds_whole or standing.release_moment.us <= (select batch.clock_us from batch), false) as is_in_line,
        {% else %}
        coalesce(standing.is_ready, false) as is_in_line,
        {% endif %}
        {{ "standing.algorithm in ('contiguous', 'linked')" if uses('other_algorithms') else 'true' }} as has_predecessors
    from standing
    left join late
        on
            standing.reason = 'late'
            and standing.sequence_hash = late.sequence_hash
            and standing.epoch = late.epoch
            and {{ original_arrival('standing.') }}.intake = late.intake
            and {{ original_arrival('standing.') }}.place = late.place

),

waiting as (

    -- One row per entry. A held message gets the reason why it waits.
    select
        * except (reason),
        case
            {% if uses('delivery_tracking') %}
            when delivery_block_reason is not null then reason
            {% endif %}
            when verdict <> 'pending' or reason <> 'baking' or is_in_line then reason
            when state.suspends_us <= (select batch.clock_us from batch) then 'suspended'
            when has_predecessors and coalesce(state.left_threshold, begins_at) is not null then 'waiting_for_predecessor'
            else reason
        end as reason
    from measured

),

final as (

    -- Flags the messages that a gap blocks, and adds the detail of each failure.
    select
        * except (is_in_line, has_predecessors),
        verdict = 'pending' and has_predecessors and is_orderable and not is_in_line
        and (coalesce(state.left_threshold, begins_at) is not null or reason = 'suspended') as is_blocked,
        case
            when not is_orderable or verdict <> 'failure' then message.rejection_detail
            {% if uses('early_ends') %}
            when reason = 'expired'
                then concat(
                    'the sequence ',
                    case ended_by when 'expiration' then 'expired' when 'restart' then 'restarted' else 'was terminated' end,
                    ' at ', {{ utc_text('timestamp_micros(ended_us)') }}
                )
            {% endif %}
            {% if uses('drops') %}
            when reason = 'dropped' then 'an operator has dropped it'
            {% endif %}
            when reason = 'last_conflict' and {{ is_contradictory() }} then 'is_last and sequence_total disagree about the last number'
            when reason = 'last_conflict' then concat('the last number is ', last_text, ', announced first')
        end as detail
    from waiting

)

select * from final
