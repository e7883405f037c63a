{% macro states_of_versions(
    versions, truncates, spec, order='sort_key', is_ended='one.sort_key > sort_key', has_unreliable_times=false, passes_truncates='false'
) -%}
    {#-
        The state of each key as of each version, with its period. A ruleset's state tables use this, too.
        `versions` names a CTE of distinct versions with these columns:
          row_key, bucket      the key, and a hash of it that makes sorting faster
          sort_key, tie        the order values, and what decides if those are equal
          payload, is_deleted  the version's values (state_spec)
          clears               whether it ends all kept values. That is true of a delete, unless it can be undone
          valid_from           the start of its period
          extra                a struct that only the caller reads
        `truncates` is none, or names a CTE of one row. Its array `truncates` has the sort_key and valid_from of each truncate.
        `is_ended` is SQL for whether the truncate `one` ends a version.
        `passes_truncates` is SQL for whether a key's newest state gets that array.
        The steps are blocks, because lateral_subquery allows no CTE.
    -#}
    {%- set in_order -%}
        window in_order as (partition by bucket, row_key order by {{ order }}, {% if truncates %}is_sent, {% endif %}tie)
    {%- endset -%}
    {%- set kept = resequencer._kept_values(spec) -%}

    {%- set compared_versions %}
        select
            bucket, row_key, sort_key, tie, payload, is_deleted, clears, valid_from, extra,
            lead(sort_key) over in_order as next_sort_key,
            (lag(sort_key) over in_order = sort_key or lead(sort_key) over in_order = sort_key) is true as is_tied
        from {{ versions }}
        window in_order as (partition by bucket, row_key order by {{ order }}, tie)
    {%- endset %}

    {%- set with_truncates %}
        {% if truncates -%}
        -- A version is followed by a delete if a truncate comes before the key's next version. That delete is not `is_sent`.
        select
            bucket, row_key, tie, extra,
            ended_by is null as is_sent,
            ended_by is null and is_tied as is_tied,
            coalesce(ended_by.sort_key, sort_key) as sort_key,
            if(ended_by is null, valid_from, ended_by.valid_from) as valid_from,
            if(ended_by is null, payload, null) as payload,
            ended_by is not null or is_deleted as is_deleted,
            ended_by is not null or clears as clears,
            if(next_sort_key is null and {{ passes_truncates }}, truncates, null) as truncates
        from (
            select
                *,
                if(is_copy, array_min(filter(
                    truncates, one -> if(is_deleted or one.sort_key > next_sort_key, false, {{ is_ended }})
                )), null) as ended_by
            from ({{ compared_versions }})
            cross join (select *, explode(array(false, true)) as is_copy from {{ truncates }})
        )
        where not is_copy or ended_by is not null
        {%- else -%}
        select *, true as is_sent from ({{ compared_versions }})
        {%- endif %}
    {%- endset %}

    {%- set with_kept_values %}
        -- For a third column that can keep its value, `_3` has the sent value in an array, and `_3k` the newest one since a delete.
        select *{% for alias in kept.sent %}, last(if(clears, array(), {{ alias }}), true) over in_order as {{ alias }}k{% endfor %}
        from (select *{% for alias in kept.sent %}, {{ kept.sent[alias] }} as {{ alias }}{% endfor %} from ({{ with_truncates }}))
        {{ in_order }}
    {%- endset %}

    {%- set with_state %}
        select
            *,
            {% if kept.state %}{{ resequencer.struct_of(kept.state) }}{% else %}payload{% endif %} as state,
            if(is_deleted, array(), {{ resequencer.names_where(kept.unknown) }}) as unknown_columns
        from ({{ with_kept_values }})
    {%- endset %}

    select
        *,
        {%- if spec.is_history and has_unreliable_times %}
        -- A period never starts before the one that it follows.
        max(starts) over in_order as period_from,
        if(lead(true) over in_order, greatest(max(starts) over in_order, lead(starts) over in_order), null) as period_to,
        {%- elif spec.is_history %}
        starts as period_from,
        lead(starts) over in_order as period_to,
        {%- endif %}
        lead(false, 1, true) over in_order as is_current,
        row_number() over in_order as version_number
    {%- if spec.track %}
    from ({{ resequencer.tracked_periods(with_state, spec, in_order) }})
    {%- else %}
    from (select *, valid_from as starts from ({{ with_state }}))
    {%- endif %}
    {{ in_order }}
{%- endmacro %}

{% macro keeps_earlier_value(name, spec) -%}
    {#- SQL over a version: whether it leaves this column as it was. It is empty if no version can. -#}
    {%- set conditions = [] -%}
    {%- if name in spec.filled -%}
        {%- do conditions.append('payload.' ~ resequencer.quoted_name(name) ~ ' is null') -%}
    {%- endif -%}
    {%- if name in spec.unchanged_when -%}
        {%- do conditions.append('payload.' ~ resequencer.quoted_name(resequencer.unchanged_flag(name))) -%}
    {%- endif -%}
    {%- do return(conditions | join(' or ')) -%}
{%- endmacro %}

{% macro source_version_number(name, spec, of_key) -%}
    {#- SQL over states_of_versions: the number of the newest version that sets or clears a kept column. -#}
    max(if(clears or not ({{ resequencer.keeps_earlier_value(name, spec) }}), version_number, 0)) over {{ of_key }}
{%- endmacro %}

{% macro _kept_values(spec) -%}
    {#-
        Three mappings of {name: SQL}. The aliases are short, because the text of a view has a limited length.
          sent     for each column that can keep its value: an array of the value, or null if the version keeps it
          state    each column's value in the result
          unknown  whether a column was flagged as unchanged, and has no earlier value
    -#}
    {%- set sent, state, unknown = {}, {}, {} -%}
    {%- for name in spec.columns -%}
        {%- set value, is_kept = 'payload.' ~ resequencer.quoted_name(name), resequencer.keeps_earlier_value(name, spec) -%}
        {%- set alias = '_' ~ loop.index -%}
        {%- if name in spec.key -%}
            {%- do state.update({name: 'row_key.' ~ resequencer.quoted_name(name)}) -%}
        {%- elif is_kept -%}
            {%- do sent.update({alias: 'if(' ~ is_kept ~ ', null, array(' ~ value ~ '))'}) -%}
            {%- do state.update({name: 'get(nvl(' ~ alias ~ ', ' ~ alias ~ 'k), 0)'}) -%}
        {%- else -%}
            {%- do state.update({name: value}) -%}
        {%- endif -%}
        {%- if name in spec.unchanged_when and name not in spec.key -%}
            {%- set is_unknown -%}
                not size({{ alias }}k) <=> 1
                {%- if name in spec.filled %} and payload.{{ resequencer.quoted_name(resequencer.unchanged_flag(name)) }}{% endif -%}
            {%- endset -%}
            {%- do unknown.update({name: is_unknown}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return({'sent': sent, 'state': state, 'unknown': unknown}) -%}
{%- endmacro %}
