{#-
    Compares a table's old rows with those that the lake has read (docs/decisions/0019-looking-back.md).
    `both` is a query with one row for each of them:
      path, intake  the row's load: its partition, and its position there
      known         the highest position that was read in that partition
      sign          1 for a row of the table, and -1 for a row of the lake
      place         a hash of the row
      batch         for a row of the lake, the run that has read it
      facts         a struct with its id, sequence, key, arrival, contents and text, and with is_failure for a row that could not be routed
-#}

{% macro late_rows_by_partition(both, newest_arrival='null') -%}
    {#- A list of {path, lowest, highest, count, newest_us} for the partitions with late rows. -#}
    {%- set range = range_of_load('intake', 'known') -%}
    {%- set of_ranges -%}
        select collect_set(load_range) as ranges, min(low) as low, max(high) as high
        from (
            select {{ range }} as load_range, min(intake) as low, max(intake) as high
            from (select *, {{ row_checksum(['place']) }} as checksum from (select *, intake as load, place as key_1 from ({{ both }})))
            group by path, 1
            having {{ is_open_range('sign') }}
        )
    {%- endset -%}
    {%- set open = first_row(of_ranges) -%}
    {%- if not open.ranges -%}{%- do return([]) -%}{%- endif -%}

    {%- set is_open = 'intake between ' ~ open.low ~ ' and ' ~ open.high ~ ' and ' ~ range ~ ' in (' ~ open.ranges | join(', ') ~ ')' -%}
    {%- set query -%}
        select
            path,
            min(if(new_count > 0, intake, null)) as lowest,
            max(if(new_count > 0, intake, null)) as highest,
            sum(new_count) as count,
            sum(edited_count) as edited_count,
            {{ cursor_text('min(if(edited_count > 0, intake, null))') }} as first,
            {{ cursor_text('max(if(edited_count > 0, intake, null))') }} as last,
            {{ passed_arrival('if(new_count > 0, ' ~ newest_arrival ~ ', timestamp(null))') }} as newest_us
        from {{ unread_rows('select * from (' ~ both ~ ') where ' ~ is_open) }}
        group by path
    {%- endset -%}
    {%- set found = all_rows(query) -%}
    {%- for edited in found if edited.edited_count -%}
        {%- set text = counted(edited.edited_count, 'row of the table differs', 'rows of the table differ') ~ ' from the version that was read'
            ~ ', with cursors from ' ~ edited.first ~ ' to ' ~ edited.last ~ (' in ' ~ edited.path if edited.path) -%}
        {%- do log('resequencer: ' ~ text ~ '. Such an edit gets no second verdict.', info=flags.WHICH in ['run', 'build']) -%}
    {%- endfor -%}
    {%- do return(found | selectattr('count') | list) -%}
{%- endmacro %}

{% macro unread_rows(both) -%}
    {#-
        A relation of the table's rows that the lake does not have as they are: path, intake, place and facts.
        Of the copies of such a row, `new_count` are new, `edited_count` are edits of rows that were read, and `old_count` are not new.
    -#}
    {%- set loose = namespace() -%}
    {%- set loose.rows -%}
        -- One row per copy that the other side lacks.
        select *, present_count > known_count as is_present, false as is_paired
        from (
            select
                *,
                -- Rows that came late do not count, because they may have come after the edit.
                not min(batch) over load <=> min(if(present_count > 0, batch, null)) over load as is_load_changed,
                sum(known_count) over (partition by path, intake, facts.arrival, facts.contents) = 1 as is_distinct
            from (
                select
                    path, intake, place, count_if(sign > 0) as present_count, count_if(sign < 0) as known_count,
                    min(batch) as batch, max_by(facts, sign) as facts
                from ({{ both }})
                group by path, intake, place
            )
            window load as (partition by path, intake)
        )
        lateral view explode(array_repeat(0, int(abs(present_count - known_count)))) copies as copy
    {%- endset -%}
    {%- for pairing in _pairings_of_rows() -%}{%- set loose.rows = _with_partners(loose.rows, pairing) -%}{%- endfor -%}
    (
        select
            path, intake, place, any_value(facts) as facts,
            count_if(not is_paired) as new_count,
            count_if(is_paired) as edited_count,
            max(present_count) - count_if(not is_paired) as old_count
        from ({{ loose.rows }})
        where is_present
        group by path, intake, place
    )
{%- endmacro %}

{% macro _pairings_of_rows() -%}
    {#- The surest evidence comes first. A failure takes part only in the first two steps, so a corrected one is a new row. -#}
    {%- do return([
        {'about': 'Only the decoding of a row has changed.', 'keys': 'facts.text', 'takes': 'facts.text is not null', 'takes_failures': true},
        {
            'about': 'A failure has kept its fault.',
            'keys': 'facts.sequence, facts.key', 'takes': '(is_present or facts.is_failure)', 'takes_failures': true,
        },
        {'about': 'A row has kept its id.', 'keys': 'facts.id', 'takes': 'facts.id is not null'},
        {'about': 'A row has kept its sequence and its key.', 'keys': 'facts.sequence, facts.key', 'takes': 'facts.key is not null'},
        {'about': 'A row without a key has other contents.', 'keys': 'facts.sequence, facts.arrival, facts.id', 'takes': 'facts.key is null'},
        {
            'about': 'A row has another sequence. It may also have another key, if no other row has its arrival and its contents.',
            'keys': 'facts.arrival, facts.contents, if(is_distinct, null, facts.key), facts.id', 'takes': 'true',
        },
        {
            'about': 'All rows of a load have other sequences and contents, as when the body is the whole row.',
            'keys': 'facts.arrival, facts.key, facts.id', 'takes': 'is_load_changed',
        },
        {
            'about': 'All rows of a load have other ids and arrivals, as from uuid() and now().',
            'keys': 'facts.sequence, facts.contents', 'takes': 'is_load_changed and facts.key is null',
        },
    ]) -%}
{%- endmacro %}

{% macro _with_partners(rows, pairing) -%}
    {#- Among the rows with equal keys, the smaller side finds partners for all its rows. The lake's rows come first. -#}
    {%- set takes = 'not is_paired and ' ~ ('' if pairing.takes_failures else 'not facts.is_failure and ') ~ pairing.takes -%}
    {%- set alike = 'partition by path, intake, ' ~ takes ~ ', ' ~ pairing['keys'] ~ ' order by is_present, place' -%}
        -- {{ pairing.about }}
        select
            * except (is_paired),
            is_paired or {{ takes }} and row_number() over ranked
                <= if(is_present, 2 * count_if(not is_present) over alike, count_if(is_present) over alike) as is_paired
        from ({{ rows }})
        window ranked as ({{ alike }}), alike as ({{ alike }} rows between unbounded preceding and unbounded following)
{%- endmacro %}
