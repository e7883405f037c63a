{#-
    The order of Debezium's events. A version first has the sort key that all copies of its event share (stored_event_order).
    with_placed_snapshots then gives it the final one (stored_final_order). Both structs are stored, so they keep two short names:
      step  the operation's rank at one position: 0 a snapshot's row, 1 a truncate, 2 a delete, 3 an insert or update
      side  the rank of a snapshot at one position: 0 a snapshot, 1 a truncate, 2 changes, 3 a snapshot that was sent after them
    All changes of a compressed transaction of MySQL have one position, so the time of sending comes before the row's number.
-#}

{% macro with_placed_snapshots(versions, feed) -%}
    {#-
        A transaction that was open during a snapshot has a lower position than the snapshot, but is newer. So a snapshot's row
        moves before each change of its key that the connector sent after it, but not before one that it sent earlier.
        It follows the changes sent before it if it has the position of the last one, or none.
    -#}
    {%- set in_sent_order = 'partition by bucket, row_key order by extra.origin.sent %s, sort_key.step %s rows unbounded preceding' -%}
    with _between_changes as (

        -- `earlier` is the last place after the changes sent earlier, and `later` the first place before those sent later.
        select
            *,
            max(if(sort_key.step > 0, struct(log, 3 as side), null)) over ({{ in_sent_order | format('asc', 'asc') }}) as earlier,
            min(if(sort_key.step > 0, struct(log, 0 as side), null)) over ({{ in_sent_order | format('desc', 'desc') }}) as later
        from (select *, extra.origin.sent.* from ({{ versions }}))

    ),

    _placed as (

        select *, if(sort_key.step > 0, struct(log, 2 as side), least(
            if(log is null or log = earlier.log, nvl(earlier, struct(log, 0 as side)), struct(log, 0 as side)),
            if(later < earlier, earlier, later)
        )) as spot
        from _between_changes

    )

    select
        bucket, row_key, tie, payload, is_deleted, clears, valid_from, extra,
        if(sort_key is null, null, {{ resequencer.stored_final_order(
            'spot.log', 'spot.side', 'us', 'sort_key.row_number', 'sort_key.step'
        ) }}) as sort_key
    from _placed
{%- endmacro %}

{% macro order_of_truncate(log) -%}
    {{ resequencer.stored_final_order(log, 1, 'bigint(null)', 'bigint(null)', 1) }}
{%- endmacro %}

{% macro commit_order_of_event(sort_key, origin) -%}
    {#- A snapshot's position does not say whether it is newer than a change. -#}
    if({{ sort_key }}.step > 0, {{ origin }}.sent.log, null)
{%- endmacro %}

{% macro origin_of_event_copies() -%}
    {#- A snapshot has each row of a partitioned table twice: under the parent's name and under the partition's. -#}
    {{ resequencer.stored_origin(
        '(min(origin.sent) over copies).us', '(min(origin.sent) over copies).log',
        'array_union(min(origin.tables) over copies, max(origin.tables) over copies)'
    ) }}
{%- endmacro %}

{% macro is_delete_event() -%}
    sort_key.step <=> 2
{%- endmacro %}

{% macro is_newest_change_event() -%}
    version_number = max(if(sort_key.side = 2, version_number, 0)) over whole
{%- endmacro %}

{% macro can_become_newest_event() -%}
    {#- The first copy of an event can still arrive. Its earlier time of sending then moves a snapshot, or reorders a transaction. -#}
    if(
        sort_key.side = 0,
        extra.origin.sent.log >= lead(sort_key.log) over (partition by bucket, row_key order by version_number)
        and version_number > max(if(clears, version_number, 0)) over whole,
        sort_key.row_number is not null and sort_key.log = max(sort_key.log) over whole
    )
{%- endmacro %}
