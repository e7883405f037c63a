{{ config(materialized='ephemeral', enabled=feature_enabled('other_algorithms')) }}

-- Unions the entries of all ordering algorithms in use.
{%- set steps = {
    'contiguous': 'contiguous',
    'linked': ref('int_resequencer__linked_ready_times') if feature_in_use('linked_messages'),
    'sorted': ref('int_resequencer__sorted_ready_times') if feature_in_use('sorted_keys'),
    'sessions': ref('int_resequencer__session_window_ready_times') if feature_in_use('session_windows'),
} %}
{%- set columns -%}
    kind, algorithm, sequence_hash, order_group, sequence_id, epoch, is_orderable, is_new, position, sequence_number, key_value,
    start_position, arrival_moment, rejection_outlet, rejected_as, message, extras, skipped, threshold, last, is_eligible,
    is_first_copy, is_first_real_copy, is_late, is_accepted, gap_seen_us, previous_accepted, received_below, enclosing_range,
    ready_moment, previous_ready_moment, release_position, stand_ins, suspension, claimed_at, is_claimed, writes_state, session_end_us
{%- endset %}
with contiguous as (

    select
        *,
        cast(null as {{ row_type('moment') }}) as claimed_at,
        false as is_claimed,
        cast(null as bigint) as session_end_us
    from {{ previous_step() }}

),

unioned as (

    {% for algorithm in used_algorithms() -%}
    select {{ columns }} from {{ steps[algorithm] }}
    {{ 'union all' if not loop.last }}
    {% endfor %}

),

final as (

    select
        *,
        ready_moment as release_moment,
        0L as release_delay_us
    from unioned

)

select * from final
