{{ config(materialized='ephemeral') }}

{#-
    Joins verdicts to the new state of their sequence. Released and bypassed messages that do not need the state skip the join,
    which keeps their rows small.
-#}
with verdicts as (

    select
        *,
        {% set columns -%}
        writes_state or kind <> 'message' or verdict in ('pending', 'failure') as needs_state
        {%- endset -%}
        {{ with_feature_columns('needs state', columns) }}
    from {{ ref('int_resequencer__verdicts_with_gaps') }}

),

sequences as (

    select * from {{ ref('int_resequencer__sequence_states_with_gaps') }}

),

final as (

    select /*+ shuffle_hash(sequences) */
        verdicts.*,
        {% set columns -%}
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
        {%- endset -%}
        {{ with_feature_columns('verdicts with state', columns) }}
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
