{% macro read_changes(relation, asked, stored, sender) -%}
    {#- CTEs over the unread input. `_changes` has one row per change of a key, and `_of_table` has the truncates. -#}
    {%- set unread = relation ~ ' where ' ~ stored.is_unread -%}
    {%- set rows, loaded_at = ('_events where true', '_load_value') if sender else (unread, asked.loaded_at) -%}
    {%- set key, place = resequencer.named_columns(asked.key), {} -%}
    {%- for name in asked.key if name in asked.columns -%}{%- do key.update({name: asked.columns[name]}) -%}{%- endfor -%}
    {%- for part in asked.order_by -%}{%- do place.update({'part_' ~ loop.index: part}) -%}{%- endfor -%}
    {%- set place = sender.place if sender else resequencer.struct_of(place) -%}
    {%- set valid_from = (asked.changed_at or asked.order_by[0]) if asked.is_history else 'boolean(null)' -%}

    {%- if sender %}{{ sender.events(unread, asked, stored) }},{% endif %}

    _changes as (

        select
            {{ resequencer.struct_of(key) }} as row_key,
            {{ place }} as place,
            {{ resequencer.struct_of(asked.own) if asked.own else 'struct(*)' }} as own,
            coalesce({{ asked.deleted_when or 'false' }}, false) as is_deleted,
            {{ valid_from }} as valid_from,
            {{ resequencer.load_number(loaded_at) if asked.loaded_at else 'bigint(null)' }} as load,
            {%- if stored.remembers %}
            typeof({{ loaded_at if asked.loaded_at else 'null' }}) as load_type,
            {{ sender.checksum if sender else resequencer.checksum_of(asked.order_by + (asked.own.values() | list or ['struct(*)'])) }} as of_values,
            {{ 'hash(' ~ resequencer.exact_json(sender.old_place or place) ~ ')' if stored.has_old_rows else 'int(null)' }} as old_place,
            {%- endif %}
            {{ resequencer.struct_of(sender.notes) if sender else 'boolean(null)' }} as notes,
            {{ sender.origin if sender else 'boolean(null)' }} as origin
        from {{ rows }} {{ 'and (' ~ asked.truncated_when ~ ') is not true' if asked.truncated_when }}

    )

    {%- if asked.truncated_when %},

    {% set truncates -%}
        {%- if sender -%}
        {{ sender.truncates(valid_from) }}
        {%- else -%}
        select {{ place }} as place, {{ valid_from }} as valid_from, '' as scope from {{ rows }} and ({{ asked.truncated_when }})
        {%- endif -%}
    {%- endset -%}
    _of_table as (

        {% set all_truncates = resequencer._all_truncates(truncates, asked, stored) -%}
        {{ sender.with_checked_tables(all_truncates, asked.events) if sender else all_truncates }}

    )
    {%- endif -%}
{%- endmacro %}

{% macro _all_truncates(truncates, asked, stored) -%}
    {#-
        One row with the new and the stored truncates. latest_state needs only the newest of each scope, which is a sender's table.
        `is_applied` marks the truncates that an upgrade finds. A stored row without a place is taken to be newer than those.
    -#}
    {%- set found -%}
        select collect_set(struct(place, valid_from, scope, {{ stored.is_upgrade | lower }} as is_applied)) as found from ({{ truncates }})
    {%- endset -%}
    {%- if not stored.remembers -%}
        select found as truncates from ({{ found }})
    {%- else -%}
        {%- set known = resequencer.text_literal('[' ~ stored.truncates | join(',') ~ ']') -%}
        {%- set is_known = 'other.place <=> one.place' if asked.is_history else 'array(other.place) >= array(one.place)' -%}
        select
            exists(fresh, one -> one.place is not null) as has_new_truncate,
            sort_array(filter(known || fresh, one -> {{ asked.is_history | lower }} or not exists(
                known || fresh, other -> other.scope = one.scope and array(other.place) > array(one.place)
            ))) as truncates
        from (
            select known, filter(found, one -> not exists(known, other -> other.scope = one.scope and {{ is_known }})) as fresh
            from (select found, array_distinct(flatten({{ resequencer.from_exact_json(known, 'array(found)') }})) as known from ({{ found }}))
        )
    {%- endif -%}
{%- endmacro %}
