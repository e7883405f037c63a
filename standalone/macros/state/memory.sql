{% macro with_memory(states, asked, sender) -%}
    {#-
        Adds `memory` to states_of_versions: the versions that a row stores for later runs. Their values are mostly those of the row.
        So a version has only its original order values, a hash, and at most one of these:
          kept      the fields of `own` that the row's own version left as they were
          supplies  the fields of `own` for which this earlier version is the newest source
          own       all values, if a late change can make them visible
    -#}
    {%- set kept, sources = {}, {} -%}
    {%- for name in asked.columns if name not in asked.key and resequencer.keeps_earlier_value(name, asked) -%}
        {%- set flag = '_unchanged_' ~ name -%}
        {%- set is_source = 'version_number = ' ~ resequencer.source_version_number(name, asked, 'whole') -%}
        {%- if name in asked.filled -%}
            {%- do kept.update({name: 'own.' ~ resequencer.quoted_name(name) ~ ' is null'}) -%}
            {%- do sources.update({name: is_source}) -%}
        {%- endif -%}
        {%- if name in asked.unchanged_when -%}
            {%- do kept.update({flag: 'own.' ~ resequencer.quoted_name(flag)}) -%}
            {%- do sources.update({flag: is_source}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set kept = 'nullif(' ~ resequencer.names_where(kept) ~ ', array())' if kept else 'null' -%}

    {%- if asked.is_history -%}
        select
            *,
            {%- if asked.track %}
            transform(inner_versions, one -> {{ resequencer._version_json('one.extra', {'own': 'one.own'}) }}) ||
            {%- endif %}
            if(is_sent, array({{ resequencer._version_json('extra', {'kept': kept}) }}), array()) as memory
        from ({{ states }})
    {%- else -%}
        {{ resequencer._with_newest_versions(states, kept, sources, sender) }}
    {%- endif -%}
{%- endmacro %}

{% macro _with_newest_versions(states, kept, sources, sender) -%}
    {#-
        latest_state remembers the newest version, those that tie with it, and the source of each kept value.
        The delete that a truncate has caused stands for the version that it ended.
    -#}
    {%- set fields = {'kept': 'if(is_current, ' ~ kept ~ ', null)', 'supplies': 'if(is_current or can_move, null, supplies)'} -%}
    {%- if sender -%}
        {%- do fields.update({'own': 'if(can_move, own, null)', 'notes': 'if(can_move, extra.notes, null)'}) -%}
    {%- endif -%}
    select *, collect_list({{ resequencer._version_json('extra', fields) }}) over (partition by bucket, row_key) as memory
    from (
        select
            *,
            {{ resequencer.names_where(sources) }} as supplies,
            place <=> max(place) over whole {{ 'or ' ~ sender.is_needed if sender }} as is_needed,
            {{ 'not is_current and (' ~ sender.can_move ~ ') is true' if sender else 'false' }} as can_move
        from ({{ states }})
        window whole as (partition by bucket, row_key)
    )
    where is_needed or can_move or size(supplies) > 0
{%- endmacro %}

{% macro _version_json(extra, more) -%}
    {%- set fields = {'is_deleted': 'if(' ~ extra ~ '.is_deleted, true, null)'} -%}
    {%- for name in ['place', 'valid_from', 'origin', 'load', 'shape', 'digest'] -%}{%- do fields.update({name: extra ~ '.' ~ name}) -%}{%- endfor -%}
    {{ resequencer.exact_json(resequencer.struct_of(dict(fields, **more))) }}
{%- endmacro %}

{% macro columns_for_next_run(asked, stored) -%}
    {#-
        The last columns of an incremental model. JSON lets the order values, the model and later releases gain fields.
          _checksum    of the key's input rows in the run that wrote the row. It also stops a merge that would damage the table
          _definition  see stored_model
          _remembered  the array of with_memory
          _last_run    the facts about the whole model that stored_model reads
          _last_load   the newest load that the run had read for this key, or else its cursor
    -#}
    {%- set shorter = 'The history of a key in ' ~ model.name ~ ' would get shorter, and a merge cannot delete rows. The input has'
        ~ ' corrected or lost rows of a key. Fix: restore them, or use --full-refresh if the input has all changes. The key: ' -%}
    {#- A contract or select list with the columns of release 0.5.0 must fit both the upgraded table and a new one. -#}
    {%- if '_oldest' in (stored.types or resequencer.names_in_model()) -%}
        bigint(null) as _row_count,
        int(null) as _oldest,
    {% endif -%}
    case
        {%- for name in asked.key %}
        when row_key.{{ resequencer.quoted_name(name) }} is null then raise_error({{ resequencer.sql_text(resequencer.null_key_error(name)) }})
        {%- if not asked.columns %}
        when state.{{ resequencer.quoted_name(name) }} <> row_key.{{ resequencer.quoted_name(name) }}
            then raise_error('A key is text, but not UTF-8. Fix: give the argument columns, because the input is no table or view.')
        {%- endif %}
        {%- endfor %}
        {%- if asked.is_history %}
        when is_current and version_number < extra.of_key.stored_count
            then raise_error({{ resequencer.sql_text(shorter) }} || to_json(row_key))
        {%- endif %}
        else extra.of_key.checksum
    end as _checksum,
    {{ stored.definitions[-1] }} as _definition,
    '[' || array_join(memory, ',') || ']' as _remembered,
    to_json(struct(
        {%- if asked.truncated_when %}
        if(is_current, {{ resequencer.exact_json('truncates') }}, null) as truncates,
        {%- endif %}
        {%- if asked.loaded_at %}
        coalesce(extra.of_key.load_type, '{{ stored.load_type }}') as load_type,
        {{ stored.ignores_load | lower }} as ignores_load,
        {%- endif %}
        {{ stored.reading }} as reading
    )) as _last_run,
    greatest(extra.of_key.load, {{ 'null' if stored.cursor is none else stored.cursor }}) as _last_load
{%- endmacro %}
