{% macro read_changes(relation, asked, stored, sender) -%}
    {#- The query of the unread input rows, with the truncates among them. -#}
    {%- set loaded_at = '_load_value' if sender else asked.loaded_at -%}
    {%- set key, place = resequencer.key_columns(asked), sender.place or resequencer._place_of(asked) -%}
    select
        {{ resequencer.struct_of(key) }} as row_key,
        {{ place }} as place,
        {{ resequencer.struct_of(asked.own) if asked.own else 'struct(*)' }} as own,
        coalesce({{ asked.deleted_when or 'false' }}, false) as is_deleted,
        coalesce({{ asked.truncated_when or 'false' }}, false) as is_truncate,
        {{ resequencer._valid_from(asked) }} as valid_from,
        {{ resequencer.load_number(loaded_at) if asked.loaded_at else 'bigint(null)' }} as load,
        {%- if stored.remembers %}
        {{ resequencer._as_truncate(asked, stored, sender) }} as as_truncate,
        typeof({{ loaded_at if asked.loaded_at else 'null' }}) as load_type,
        {{ sender.checksum if sender else resequencer.checksum_of(asked.order_by + (asked.own.values() | list or ['struct(*)'])) }} as of_values,
        {{ 'hash(' ~ resequencer.exact_json(sender.old_place or place) ~ ')' if stored.has_old_rows else 'int(null)' }} as old_place,
        {%- endif %}
        {{ resequencer.struct_of(sender.notes) if sender else 'boolean(null)' }} as notes,
        {{ sender.origin if sender else 'boolean(null)' }} as origin
    from {{ sender.decoded or relation ~ ' where ' ~ stored.is_unread }}
{%- endmacro %}

{% macro read_truncates(relation, asked, stored, sender) -%}
    {#- One row with the array of the new and the stored truncates. latest_state needs only the newest of each scope. -#}
    {%- set found -%}
        select collect_set({{ resequencer._as_truncate(asked, stored, sender) }}) as truncates
        from {{ sender.with_times or relation ~ ' where ' ~ stored.is_unread ~ ' and (' ~ asked.truncated_when ~ ')' }}
    {%- endset -%}
    {%- if stored.remembers -%}
        select sort_array(filter(known || fresh, one -> {{ asked.is_history | lower }} or not exists(
            known || fresh, other -> other.scope = one.scope and array(other.place) > array(one.place)
        ))) as truncates
        from (
            select
                {{ resequencer._stored_truncates('truncates[0]', stored) }} as known,
                filter(truncates, one -> {{ resequencer.is_new_truncate('one', 'truncates[0]', asked, stored) }}) as fresh
            from ({{ found }})
        )
    {%- else -%}
        {{ found }}
    {%- endif -%}
{%- endmacro %}

{% macro is_new_truncate(one, example, asked, stored) -%}
    not exists(
        {{ resequencer._stored_truncates(example, stored) }},
        other -> other.scope = {{ one }}.scope and array(other.place) {{ '=' if asked.is_history else '>=' }} array({{ one }}.place)
    )
{%- endmacro %}

{% macro _stored_truncates(example, stored) -%}
    {%- set lists = resequencer.sql_text('[' ~ stored.truncates | unique | join(',') ~ ']') -%}
    array_distinct(flatten({{ resequencer.from_exact_json(lists, 'array(array(' ~ example ~ '))') }}))
{%- endmacro %}

{% macro _as_truncate(asked, stored, sender) -%}
    {#-
        The scope is the table of a sender's event. Any other event than a truncate only records its scope.
        `is_applied` marks the truncates that an upgrade finds. A stored row without a place is taken to be newer than those.
    -#}
    struct(
        if({{ asked.truncated_when or 'false' }}, {{ sender.place_of_truncate or resequencer._place_of(asked) }}, null) as place,
        if({{ asked.truncated_when or 'false' }}, {{ resequencer._valid_from(asked) }}, null) as valid_from,
        {{ '_table' if sender else "''" }} as scope,
        {{ stored.is_upgrade | lower }} as is_applied
    )
{%- endmacro %}

{% macro _place_of(asked) -%}
    struct({% for part in asked.order_by %}{{ part }} as part_{{ loop.index }}{{ ', ' if not loop.last }}{% endfor %})
{%- endmacro %}

{% macro _valid_from(asked) -%}
    {{ (asked.changed_at or asked.order_by[0]) if asked.is_history else 'boolean(null)' }}
{%- endmacro %}
