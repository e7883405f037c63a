{% macro states_of_versions(versions, truncates, asked, order='place', is_ended='one.place > place') -%}
    {#-
        The state of each key as of each version, with its period. `versions` is a query of distinct versions with these columns:
          row_key, bucket  the key, and a hash of it that makes sorting faster
          place, tie       the order values, and what decides if those are equal
          own, is_deleted  the version's values (with_state_columns)
          clears           whether it ends all kept values. That is true of a delete, unless it can be undone
          valid_from       the start of its period
          extra            a struct that only the source reads
        `truncates` is none, or a query of one row. Its array `truncates` has the place and valid_from of each.
        `is_ended` is SQL for whether the truncate `one` ends a version.
    -#}
    {%- set compared -%}
        select
            bucket, row_key, place, tie, own, is_deleted, clears, valid_from, extra, true as is_sent,
            lead(place) over in_order as next_place,
            (lag(place) over in_order = place or lead(place) over in_order = place) is true as is_tied
        from ({{ versions }})
        window in_order as (partition by bucket, row_key order by {{ order }}, tie)
    {%- endset -%}
    {%- set in_order = 'window in_order as (partition by bucket, row_key order by ' ~ order ~ (', is_sent' if truncates) ~ ', tie)' -%}
    {%- set changes = resequencer._with_truncates(compared, truncates, is_ended) if truncates else compared -%}
    {%- set states = resequencer._with_kept_values(changes, asked, in_order) -%}
    {%- set starts = 'starts' if asked.track else 'valid_from' -%}
    select
        *,
        {%- if asked.is_history and asked.has_unreliable_times %}
        max({{ starts }}) over in_order as period_from,
        if(lead(true) over in_order, greatest(max({{ starts }}) over in_order, lead({{ starts }}) over in_order), null) as period_to,
        {%- elif asked.is_history %}
        {{ starts }} as period_from,
        lead({{ starts }}) over in_order as period_to,
        {%- endif %}
        lead(false, 1, true) over in_order as is_current,
        row_number() over in_order as version_number
    from ({{ resequencer._tracked_periods(states, asked.track, in_order) if asked.track else states }})
    {{ in_order }}
{%- endmacro %}

{% macro _with_truncates(versions, truncates, is_ended) -%}
    {#-
        A version is followed by a delete if a truncate comes before the key's next version. That delete is not `is_sent`.
        analyzed_apart explains the word `lateral`.
    -#}
    select
        bucket, row_key, tie, extra,
        ended_by is null as is_sent,
        ended_by is null and is_tied as is_tied,
        coalesce(ended_by.place, place) as place,
        if(ended_by is null, valid_from, ended_by.valid_from) as valid_from,
        if(ended_by is null, own, null) as own,
        ended_by is not null or is_deleted as is_deleted,
        ended_by is not null or clears as clears,
        if(next_place is null, truncates, null) as truncates
    from ({{ truncates }}) as of_table
    cross join lateral ({{ versions }}) as versions
    lateral view explode(array_distinct(array(
        null, array_min(filter(truncates, one -> if(is_deleted or one.place > next_place, false, {{ is_ended }})))
    ))) copies as ended_by
{%- endmacro %}

{% macro _with_kept_values(versions, asked, in_order) -%}
    {#- A column that a version leaves as it was has its newest value since the last delete. `_3` has the sent value of column 3 in an array, and `_3k` the kept one. -#}
    {%- set values, unknown, newest = {}, {}, {} -%}
    {%- for name in asked.columns -%}
        {%- set value, is_kept = 'own.' ~ resequencer.quoted_name(name), resequencer.keeps_earlier_value(name, asked) -%}
        {%- set alias = '_' ~ loop.index -%}
        {%- if name in asked.key -%}
            {%- do values.update({name: 'row_key.' ~ resequencer.quoted_name(name)}) -%}
        {%- elif is_kept -%}
            {%- do newest.update({alias: 'if(' ~ is_kept ~ ', null, array(' ~ value ~ '))'}) -%}
            {%- do values.update({name: 'get(nvl(' ~ alias ~ ', ' ~ alias ~ 'k), 0)'}) -%}
            {%- if name in asked.unchanged_when -%}
                {%- set and_is_flagged = ' and own.' ~ resequencer.quoted_name('_unchanged_' ~ name) if name in asked.filled else '' -%}
                {%- do unknown.update({name: 'not size(' ~ alias ~ 'k) <=> 1' ~ and_is_flagged}) -%}
            {%- endif -%}
        {%- else -%}
            {%- do values.update({name: value}) -%}
        {%- endif -%}
    {%- endfor -%}
    select
        *,
        {{ resequencer.struct_of(values) if values else 'own' }} as state,
        if(is_deleted, array(), {{ resequencer.names_where(unknown) }}) as unknown_columns
    from (
        select *{% for alias in newest %}, last(if(clears, array(), {{ alias }}), true) over in_order as {{ alias }}k{% endfor %}
        from (select *{% for alias in newest %}, {{ newest[alias] }} as {{ alias }}{% endfor %} from ({{ versions }}))
        {{ in_order }}
    )
{%- endmacro %}

{% macro _tracked_periods(states, track, in_order) -%}
    {%- set tracked -%}struct(is_deleted{% for name in track %}, state.{{ resequencer.quoted_name(name) }}{% endfor %}){%- endset -%}
    -- Neighbours with equal tracked values are one period. It has the start of the first and the values of the last.
    select * from (
        select
            *,
            collect_list(if(is_sent and not is_last, struct(extra, own), null)) over (partition by bucket, row_key, period) as inner_versions
        from (
            select
                *,
                (last(if(is_first, struct(valid_from), null), true) over in_order).valid_from as starts,
                sum(int(is_first)) over in_order as period
            from (
                select *, not lag(tracked) over in_order <=> tracked as is_first, not lead(tracked) over in_order <=> tracked as is_last
                from (select *, {{ resequencer.exact_json(tracked) }} as tracked from ({{ states }}))
                {{ in_order }}
            )
            {{ in_order }}
        )
    )
    where is_last
{%- endmacro %}
