{{ config(materialized='ephemeral') }}

{#- Computes late_by_ms: the time from the release of the highest number released so far to the arrival of the late message. -#}
-- The linter misjudges the indent of a condition at the start of a `case`.
-- noqa: disable=LT02
with verdicts as (

    select * from {{ ref('int_resequencer__verdicts_with_gaps') }}
    where is_orderable

),

concerned as (

    select distinct
        sequence_hash,
        sequence_id,
        epoch
    from verdicts
    where reason = 'late'

),

entries as (

    select /*+ shuffle_hash(concerned) */ verdicts.*
    from verdicts
    left semi join concerned
        on
            verdicts.sequence_hash = concerned.sequence_hash
            and verdicts.sequence_id = concerned.sequence_id
            and verdicts.epoch = concerned.epoch
    where verdicts.reason = 'late' or verdicts.kind not in ('message', 'range') or verdicts.is_ready

),

events as (

    -- For sequences with a late message: one row per late message, release and previous threshold.
    select
        sequence_hash,
        sequence_id,
        epoch,
        arrival_moment,
        {{ original_arrival() }} as original_arrival,
        coalesce(reason = 'late', false){% if uses('filled_numbers') %} and not was_gap_filled{% endif %} as is_late,
        case
            {% if uses('claims') %}
            when kind = 'claim' then arrival_moment
            {% endif %}
            when reason = 'late' then arrival_moment
            when {{ occupies_number() }} then release_moment
        end as at,
        case
            {% if uses('claims') %}
            when kind = 'claim' and position is not null then struct(position, -arrival_moment.us as negated_release_us)
            {% endif %}
            {% if uses('session_windows') %}
            when algorithm = 'sessions' and kind <> 'state' then null
            {% endif %}
            {% if uses('hold') %}
            when kind = 'state' and holds_whole and extras.state.left_threshold is null then null
            {% endif %}
            when reason = 'late' then null
            when kind = 'state' then struct(position, -extras.state.threshold_released_us as negated_release_us)
            when
                {{ occupies_number() }} and (kind <> 'message' or verdict in ('released', 'pending'))
                and is_ready and release_moment is not null
                then struct(position, -release_moment.us as negated_release_us)
        end as release
    from entries

),

measured as (

    -- A late message can itself cause a release, by announcing the last number. The release then comes first.
    select
        *,
        max(release) over up_to_here as released_then
    from events
    window up_to_here as (partition by sequence_hash, sequence_id, epoch order by at range between unbounded preceding and current row)

),

final as (

    -- One row per late message. Identical rows of a source table become one row here.
    select distinct
        sequence_hash,
        epoch,
        original_arrival.intake,
        original_arrival.place,
        (arrival_moment.us + released_then.negated_release_us) div 1000 as late_by_ms
    from measured
    where is_late

)

select * from final
