{{ config(materialized='ephemeral') }}

{#-
    Joins verdicts to the new state of their sequence. Released and bypassed messages that do not need the state skip the join,
    which keeps their rows small.
-#}
with verdicts as (

    select
        *,
        writes_state
        {% if uses('stand_ins') %}
        or stand_ins > 0
        {% endif %}
        or kind <> 'message' or verdict in ('pending', 'failure') as needs_state
    from {{ ref('int_resequencer__verdicts_with_gaps') }}

),

sequences as (

    select * from {{ ref('int_resequencer__sequence_states_with_gaps') }}

),

final as (

    select /*+ shuffle_hash(sequences) */
        verdicts.*,
        {% if uses('claims') %}
        sequences.ttl_us,
        {% endif %}
        {% if uses('filled_numbers') %}
        sequences.came_after_all as came_now,
        {% endif %}
        {% if uses('ranked_keys') %}
        case when sequences.is_ranked then sequences.top.key_value end as threshold_value,
        case when sequences.is_ranked then coalesce(sequences.last_key_value, sequences.before_last_key_value) end as last_value,
        {% endif %}
        sequences.state,
        sequences.ranges,
        sequences.has_changed,
        sequences.pending_count,
        sequences.waiting_count,
        sequences.begins_at,
        sequences.next_number,
        sequences.last_text,
        sequences.is_descending,
        sequences.step,
        sequences.start_number
    from verdicts
    left join sequences
        on
            verdicts.is_orderable
            and verdicts.needs_state
            and verdicts.sequence_hash = sequences.sequence_hash
            and verdicts.sequence_id = sequences.sequence_id
            and verdicts.epoch = sequences.epoch

)

select * from final
