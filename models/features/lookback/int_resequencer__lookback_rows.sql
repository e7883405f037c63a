{{ config(materialized='ephemeral', enabled=feature_enabled('lookback')) }}

-- depends_on: {{ ref('int_resequencer__current_batch') }}
{#-
    Marks the rows of an existing table that a batch found at or below the cursor of the run before it. Identical rows cannot be
    told apart, so only their count matters.
-#}
{#- dbt compiles this step even for a batch that does not look back. Its range is then empty. -#}
{%- set batch = dict({'lowest': 1, 'highest': 0, 'since': 0, 'has_finds': false}, **current_batch()) %}

with routed as (

    select * from {{ previous_step() }}

),

overlooked as (

    -- The rows that this batch finds. The run's plan has made the same comparison.
    select * from {{ unread_rows(present_and_known_rows(batch, ref(compared_records()))) }}
    where new_count > 0

),

recorded as (

    -- The rows that earlier batches found.
    select
        *,
        row_number() over (partition by intake, fingerprint order by number asc) as copy
    from {{ recorded_late_rows(batch) }} as finds

),

positions as (

    select intake from overlooked
    union
    select intake from recorded

),

there as (

    -- The rows at these positions. The fingerprint hashes the raw row, so it does not depend on the decoding.
    select
        *,
        row_number() over (partition by intake, place order by fingerprint asc) as equal_copy,
        row_number() over (partition by intake, fingerprint order by place asc) as copy
    from (
        select
            routed.*,
            md5(routed.raw_record) as fingerprint
        from routed
        left semi join positions on routed.intake = positions.intake
        where {{ late_rows_filter(batch) }}
    ) as fingerprinted

),

final as (

    select
        routed.*,
        cast(null as string) as fingerprint,
        cast(null as bigint) as found_by
    from routed
    left anti join positions on routed.intake = positions.intake
    union all
    select
        there.* except (equal_copy, copy),
        coalesce(recorded.number, case when overlooked.intake is not null then {{ batch.number }} end) as found_by
    from there
    left join recorded
        on there.intake = recorded.intake and there.fingerprint = recorded.fingerprint and there.copy = recorded.copy
    left join overlooked
        on there.intake = overlooked.intake and there.place = overlooked.place and there.equal_copy > overlooked.old_count

)

select * from final
