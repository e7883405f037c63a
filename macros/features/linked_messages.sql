{% macro cut_into_pieces(spans) -%}
    {#-
        Cuts the numbers of each epoch at both ends of every span, so that a span covers each piece wholly or not at all.
        `spans` has sequence_hash, epoch, a unique `item`, and the numbers above `low` up to `high`. The result adds:
          piece      the piece, counted upwards from 1. The first has no lower end.
          is_inside  whether the span covers it. Each span also has one row for the piece just below it.
          piece_end  the piece's last number, on the rows of the spans that end there or begin after it.
    -#}
    select
        * except (bound, nth, below),
        case when piece = nth then bound end as piece_end
    from (
        select
            *,
            min(nth) over (partition by sequence_hash, epoch, item) as below
        from (
            select
                *,
                dense_rank() over (partition by sequence_hash, epoch order by bound) as nth
            from {{ spans }}
                lateral view inline(array(struct(false as is_inside, low as bound), struct(true as is_inside, high as bound))) bounds
        ) as ranked
    ) as bounded
        lateral view explode(if(is_inside, sequence(below + 1, nth), array(nth))) pieces as piece
{%- endmacro %}
