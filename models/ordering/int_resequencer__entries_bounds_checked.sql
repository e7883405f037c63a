{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}) }}

-- Step 4 of 8. Rejects messages before the start of their sequence or after its last number.
-- A message announces the last number by is_last or by sequence_total. The first announcement wins.
with entries as (

    select * from {{ with_features(ref('int_resequencer__entries_positioned')) }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

announcements as (

    select
        * except (heeds_last_flag, heeds_total),
        case
            when kind <> 'message' or not is_orderable then null
            when heeds_last_flag and message.is_last then position
            when heeds_total then {{ total_as_last() }}
        end as announced_last,
        heeds_total and {{ is_contradictory() }} as is_contradictory
    from entries

),

with_sequence as (

    -- Each entry with the facts of its whole sequence. The next step needs the same order, so one sort serves both.
    select
        * except (last),
        max(case when kind = 'state' then position end) over whole_sequence as threshold,
        coalesce(max(case when kind = 'state' then extras.state.last_position end) over whole_sequence, 0) as released_before,
        max(last) over whole_sequence as stored_last,
        min(
            case
                when is_contradictory or is_doubtful or rejected_as = 'duplicate' or position < start_position then null
                when announced_last is not null then struct(arrival_moment as known_at, announced_last as position)
            end
        ) over whole_sequence as first_announcement
    from announcements
    window
        whole_sequence as (
            partition by sequence_hash, sequence_id, epoch order by position desc, arrival_moment asc
            rows between unbounded preceding and unbounded following
        )

),

with_last as (

    select
        * except (stored_last, first_announcement),
        case
            when stored_last is not null then stored_last
            when first_announcement is not null then struct(first_announcement.position, first_announcement.known_at)
        end as last
    from with_sequence

),

checked as (

    -- Only features reject a message before this step. Their reason goes first, unless they have marked it as is_doubtful.
    select
        * except (rejected_as, announced_last, is_contradictory, is_doubtful),
        case
            when not {{ occupies_number() }} then null
            when not is_orderable or (rejected_as is not null and not is_doubtful) then rejected_as
            {%- if groups_without_start() %}
            when
                position < start_position and sequence_number = 0 and order_group in {{ sql_texts(groups_without_start()) }}
                and (select batch.previous from batch) is null
                then raise_error({{ missing_start_error() }})
            {%- endif %}
            when position < start_position then 'before_start'
            when is_contradictory then 'last_conflict'
            when announced_last <> last.position and (not is_doubtful or arrival_moment >= last.known_at) then 'last_conflict'
            when position > last.position and arrival_moment >= last.known_at then 'after_last'
            else rejected_as
        end as rejected_as,
        -- A message above the last number counts only if its deadline had passed before that number was known.
        coalesce(last is null or position <= last.position or deadline_us <= last.known_at.us, false) as counts
    from with_last

),

final as (

    select
        * except (deadline_us, counts),
        {{ occupies_number() }} and is_orderable and rejected_as is null as is_eligible,
        case when rejected_as is null and counts then deadline_us end as deadline_us,
        kind = 'message' and is_orderable and rejected_as is null and counts as reveals_gaps,

        -- For features to overwrite.
        cast(null as {{ row_type('moment') }}) as forced_deadline
    from checked

)

select * from final
