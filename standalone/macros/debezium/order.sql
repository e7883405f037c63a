{% macro debezium_order() -%}
    {#-
        How relation_state orders Debezium's events. The entries are SQL or macros:
          place             the order values that all copies of an event share
          origin            the values in which a replayed copy may differ. origin_of_copies merges them
          placed            replaces `place` with the final order, which depends on a key's other events
          place_of_truncate the final place of a truncate
          is_final_delete   whether a delete is the database's own. A soft delete can be undone, so it keeps values
          is_needed         whether latest_state must remember a version in order to place later events
          can_move          whether the first copy of an event can still make an earlier version the newest
          old_place         the place that release 0.5.0 has hashed
    -#}
    {%- set origin_of_copies -%}
        struct(
            min(origin.sent) over copies as sent,
            {#- A snapshot has each row of a partitioned table twice: under the parent's name and under the partition's. #}
            array_union(min(origin.tables) over copies, max(origin.tables) over copies) as tables
        )
    {%- endset -%}
    {%- set can_move -%}
        if(
            place.side = 0,
            extra.origin.sent.log >= lead(place.log) over (partition by bucket, row_key order by version_number)
            and version_number > max(if(clears, version_number, 0)) over whole,
            place.row_number is not null and place.log = max(place.log) over whole
        )
    {%- endset -%}
    {%- set old_place -%}
        struct(
            cast(case
                when _row is not null then cast(_log.major as decimal(10, 0)) * 1e22BD + _log.minor * 1e8BD + _row
                else if(_op = 'r', _log.major, _log.minor)
            end as decimal(38, 0)) as part_1,
            _step as part_2, _emitted_us as part_3, _table as part_4
        )
    {%- endset -%}
    {%- do return({
        'place': 'struct(_position as position, _step as step, _row as row_number, _detail as detail)',
        'origin': 'struct(struct(_emitted_us as us, _log as log) as sent, array(_table) as tables)',
        'origin_of_copies': origin_of_copies,
        'placed': resequencer._with_placed_snapshots,
        'place_of_truncate': resequencer._final_place('_log', 1),
        'is_final_delete': 'place.step <=> 2',
        'is_needed': 'version_number = max(if(place.side = 2, version_number, 0)) over whole',
        'can_move': can_move,
        'old_place': old_place,
    }) -%}
{%- endmacro %}

{% macro needed_events(envelopes, asked, stored) -%}
    {#-
        latest_state drops an event if a later one of the same kind sends the same columns of its key. So few values are decoded.
        inline() makes every reader ask for all columns. The readers then share one shuffle, and the JSON is parsed once.
    -#}
    {%- set key -%}
        if(_fault is not null, raise_error(_fault), array({% for name in asked.key %}_fields[{{ resequencer.sql_text(name) }}]{{ ', ' if not loop.last }}{% endfor %}))
    {%- endset -%}
    select inline(array(struct(*))) from (
        {%- if asked.needs_all_events or stored.is_upgrade %}
        select * from {{ envelopes }} distribute by {{ key }}
        {%- else %}
        select * from (
            select *, rank() over (partition by xxhash64(_kind), _kind order by _log desc) as _age
            from (select *, struct({{ key }}, _table, _step, _unchanged, _log is null) as _kind from {{ envelopes }})
        )
        where _age = 1
        {%- endif %}
    )
{%- endmacro %}

{% macro _final_place(log, side, sent_us='bigint(null)', row='bigint(null)', step=1) -%}
    {#-
        The sides of one position are: 0 a snapshot, 1 a truncate, 2 changes, 3 a snapshot that was sent after them.
        All changes of a compressed transaction of MySQL have one position, so the order of sending comes before the row.
    -#}
    struct({{ log }} as log, {{ side }} as side, {{ sent_us }} as sent_us, {{ row }} as row_number, {{ step }} as step)
{%- endmacro %}

{% macro _with_placed_snapshots(versions) -%}
    {#-
        A transaction that was open during a snapshot has a lower position than the snapshot, but is newer. So a snapshot's row
        moves before each change of its key that the connector sent after it, but not before one that it sent earlier.
        It follows the changes sent before it if it has the position of the last one, or none.
    -#}
    {%- set in_sent_order = 'partition by bucket, row_key order by extra.origin.sent %s, place.step %s rows unbounded preceding' -%}
    select
        bucket, row_key, tie, own, is_deleted, clears, valid_from, extra,
        if(place is null, null, {{ resequencer._final_place('spot.log', 'spot.side', 'us', 'place.row_number', 'place.step') }}) as place
    from (
        select *, if(place.step > 0, struct(log, 2 as side), least(
            if(log is null or log = earlier.log, nvl(earlier, struct(log, 0 as side)), struct(log, 0 as side)),
            if(later < earlier, earlier, later)
        )) as spot
        from (
            select
                *,
                max(if(place.step > 0, struct(log, 3 as side), null)) over ({{ in_sent_order | format('asc', 'asc') }}) as earlier,
                min(if(place.step > 0, struct(log, 0 as side), null)) over ({{ in_sent_order | format('desc', 'desc') }}) as later
            from (select *, extra.origin.sent.* from ({{ versions }}))
        )
    )
{%- endmacro %}
