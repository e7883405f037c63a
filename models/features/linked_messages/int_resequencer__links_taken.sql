{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('linked_messages')) }}

{#- When the threshold moves, it takes the held messages up to there, lowest first. Numbers that are missing below one are skipped. -#}
with passed as (

    -- is_behind: the threshold had passed the message before it arrived. A shorter bake time cannot do that to a held message.
    select
        *,
        is_new and coalesce(passed_at < arrival_moment, false) as is_behind,
        passed_at is not null and not is_behind and copy_reason is null as is_taken
    from {{ ref('int_resequencer__links_passed') }}

),

in_turn as (

    -- below, below_us: the threshold just before the message is taken, and since when it stood there.
    -- seen_us: when a gap below the message first showed.
    select
        *,
        greatest(threshold, max(case when is_taken then position end) over taken_before) as below,
        coalesce(max(case when is_taken then passed_at.us end) over taken_before, threshold_us) as below_us,
        if(
            passed_at >= last_known_at,
            min(case when is_within_last then arrival_moment.us end) over this_and_higher,
            min(arrival_moment.us) over this_and_higher
        ) as seen_us
    from passed
    window
        taken_before as (
            partition by sequence_hash, epoch order by passed_at, first, arrival_moment rows between unbounded preceding and 1 preceding
        ),
        this_and_higher as (partition by sequence_hash, epoch order by first desc, arrival_moment desc)

),

final as (

    -- is_covered: it was held, but the messages before it cover all its numbers.
    -- With start: auto, nobody has asked for the numbers below the first message.
    select
        sequence_hash, epoch, arrival_moment, first, position, copy_reason, forgotten_to, is_behind, below,
        is_taken and coalesce(position <= below, false) as is_covered,
        case when is_taken and not is_covered then passed_at end as ready_moment,
        is_taken and passed_at.us <= (select batch.clock_us from {{ ref('int_resequencer__current_batch') }} as batch) as is_due,
        case
            when not is_taken then null
            when below is null and first > -9223372036854775808
                then named_struct(
                    'range_start', -9223372036854775808, 'range_end', first - 1, 'state', 'unasked',
                    'detected_us', cast(null as bigint), 'blocking_us', cast(null as bigint)
                )
            when needs > below then named_struct(
                'range_start', below + 1, 'range_end', needs, 'state', 'skipped',
                'detected_us', seen_us, 'blocking_us', greatest(seen_us, below_us)
            )
        end as skipped
    from in_turn

)

select * from final
