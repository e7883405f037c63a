{{ config(materialized='ephemeral') }}

{#- Updates the skipped ranges of each sequence: removes the numbers that have now arrived, and adds the new ranges. -#}
with states as (

    select
        *,
        array_sort(came_after_all) as came,
        skipped{% if uses('filled_numbers') %} || {{ passed_filled_ranges() }}{% endif %} as known_ranges,
        {{ 'greatest(threshold, given_up_to)' if uses('early_ends') else 'threshold' }} as passed_up_to,
        {{ "if(max_stand_ins is null, 'skipped', 'stood_in')" if uses('stand_ins') else "'skipped'" }} as new_range_state,
        {{ 'not holds_whole' if uses('hold') else 'true' }} as gaps_block
    from {{ ref('int_resequencer__sequence_states') }}

),

split as (

    -- One row per sequence and epoch, with the remaining pieces of the earlier ranges and the ranges skipped in this batch.
    select
        * except (came, skipped, known_ranges, gaps_below),
        flatten(transform(known_ranges, one -> case
            when one.state = 'forgotten' then array(one)
            else transform(
                filter(
                    arrays_zip(
                        concat(
                            array(one.range_start),
                            transform(
                                filter(came, number -> number between one.range_start and one.range_end), number -> try_add(number, 1)
                            )
                        ),
                        concat(
                            transform(
                                filter(came, number -> number between one.range_start and one.range_end), number -> try_subtract(number, 1)
                            ),
                            array(one.range_end)
                        )
                    ),
                    piece -> piece.`0` <= piece.`1`
                ),
                piece -> named_struct(
                    'range_start', piece.`0`, 'range_end', piece.`1`,
                    'state', one.state, 'detected_us', one.detected_us, 'blocking_us', one.blocking_us
                )
            )
        end)) as before_ranges,
        transform(
            filter(gaps_below, gap -> gap.range_end < passed_up_to or gap.is_given_up),
            gap -> named_struct(
                'range_start', gap.range_start, 'range_end', gap.range_end,
                'state', coalesce(gap.state, new_range_state),
                'detected_us', gap.detected_us,
                'blocking_us', greatest(
                    gap.detected_us, case when gaps_block then coalesce(gap.blocking_us, before.threshold_released_us) end
                )
            )
        ) as new_ranges
    from states

),

newest_first as (

    select
        * except (before_ranges, new_ranges),
        reverse(array_sort(concat(before_ranges, new_ranges))) as ranges
    from split

),

final as (

    -- Keeps the newest ranges, as numbers. The next one becomes `forgotten`, and covers itself and all lower numbers.
    select
        * except (ranges),
        transform(slice(ranges, 1, {{ settings().max_skipped_ranges }} + 1), (one, place) -> case
            when place = {{ settings().max_skipped_ranges }} or one.state = 'forgotten'
                then named_struct(
                    'range_start', -9223372036854775808, 'range_end', {{ number_at('one.range_end') }},
                    'state', 'forgotten', 'detected_us', cast(null as bigint), 'blocking_us', cast(null as bigint)
                )
            else named_struct(
                'range_start', {{ number_at('one.range_start') }}, 'range_end', {{ number_at('one.range_end') }},
                'state', one.state, 'detected_us', one.detected_us, 'blocking_us', one.blocking_us
            )
        end) as ranges
    from newest_first

)

select * from final
