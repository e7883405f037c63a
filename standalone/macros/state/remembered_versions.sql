{% macro with_remembered_versions(asked, stored, sender) -%}
    {#-
        CTEs that end in `_versions`: the rows of `_changes`, and in a later run the remembered versions of their keys.
        `digest` is a hash of a version's values. `shape` is a hash of the arguments and types that it was read with.
    -#}
    {%- set shape = 'hash(' ~ resequencer.shape_of_values(asked, sender) ~ ', typeof(own), '
        ~ resequencer.definition_hash(resequencer._ignored_columns(asked, stored)) ~ ')' -%}
    {%- set bucket = resequencer.hash_of_key('row_key') ~ ' & 1048575 as bucket' -%}
    {%- set checksum = 'shiftright(xxhash64(of_values, is_deleted, string(valid_from), load, ' ~ shape ~ ', ' ~ stored.reading ~ '), 28)' -%}

    {%- if not stored.types -%}
    _versions as (

        select
            *, {{ resequencer._digest(asked, stored) }} as digest, false as is_stored, false as is_replaced
            {%- if stored.remembers %},
            {{ shape }} as shape,
            struct(
                sum({{ checksum }}) over whole as checksum, 0 as stored_count, {{ resequencer._newest_load() }} as load, load_type
            ) as of_key
            {%- endif %}
        from (select *, {{ bucket }} from _changes where not is_truncate distribute by bucket, row_key)
        {{ 'window whole as (partition by bucket, row_key)' if stored.remembers }}

    )
    {%- else -%}
    _both as (

        select *, {{ bucket }} from (
            select
                row_key, own, notes, old_place, {{ checksum }} as checksum,
                false as is_stored, 0 as stored_count, string(null) as remembered, string(null) as row_json,
                place, is_deleted, valid_from, load, load_type, origin, {{ shape }} as shape, is_truncate,
                is_truncate and {{ resequencer.is_new_truncate('as_truncate', 'as_truncate', asked, stored) if asked.truncated_when else 'false' }} as is_new_truncate
            from _changes
            union all
            {{ resequencer._stored_rows(asked, stored, sender) }}
        )

    ),

    {{ resequencer._rows_of_changed_keys(asked, stored) }},

    _recalled as (

        {{ resequencer._recalled_versions(asked, stored, sender) }}

    ),

    _versions as (

        select *, case
            when not is_stored then false
            when {{ resequencer._is_replaced(asked) }} then true
            {{ resequencer._stop_at_converted_values(asked, stored) }}
            else false
        end as is_replaced
        from _recalled
        window of_place as (partition by bucket, row_key, place)

    )
    {%- endif -%}
{%- endmacro %}

{% macro _stored_rows(asked, stored, sender) -%}
    {#- The model's rows in the columns of `_both`. A row of release 0.5.0 becomes a version without a place. -#}
    {%- set own, notes, remembered = {}, {}, resequencer.stored_column('_remembered', stored) -%}
    {%- for name in asked.own -%}
        {%- do own.update({name: resequencer.stored_column(name, stored) if name in asked.columns else 'false'}) -%}
    {%- endfor -%}
    {%- for name in sender.get('notes', {}) -%}{%- do notes.update({name: resequencer.stored_column(name, stored)}) -%}{%- endfor -%}
    select
        {{ resequencer.struct_of(resequencer.named_columns(asked.key)) }},
        {{ resequencer.struct_of(own) if own else 'null' }},
        {{ resequencer.struct_of(notes) if notes else 'null' }},
        {{ '_oldest' if stored.has_old_rows else 'null' }},
        {{ 'if(is_current, -_checksum, 0), true, version_number' if asked.is_history else '-_checksum, true, 0' }},
        {% if stored.has_old_rows -%}
        nvl({{ remembered }}, to_json(array(struct(
            is_deleted, transform(nvl({{ resequencer.stored_column('unknown_columns', stored) }}, array('')), name -> '_unchanged_' || name) as kept
        ))))
        {%- else %}{{ remembered }}{% endif %},
        {{ 'null' if own else resequencer.exact_json('struct(*)') }},
        null, is_deleted{{ ' or not is_current' if asked.is_history }}, null, null, null, null, null, false, false
    from {{ this }}
{%- endmacro %}

{% macro _rows_of_changed_keys(asked, stored) -%}
    {#- A key has changed if the checksum of its input rows differs from that of the last run. A new truncate changes all keys. -#}
    {%- set changes_all = (not asked.is_history) | lower if stored.is_upgrade
        else 'max(has_new_truncate) over (partition by bucket < 0)' if asked.truncated_when else 'false' -%}
    {%- set lost = 'The input of ' ~ model.name ~ ' has lost rows of a key. Fix: restore them. A --full-refresh would lose their history.' -%}
    _buckets as (

        -- The number of buckets is limited, so they can be broadcast. Only their rows are shuffled.
        select bucket, changes_all from (
            select bucket, has_changed, {{ changes_all }} as changes_all
            from (
                select {{ '/*+ coalesce(1) */' if asked.truncated_when }}
                    bucket,
                    not min(is_stored) and sum(if(is_truncate, 0, checksum)) <> 0 as has_changed,
                    max(is_new_truncate) as has_new_truncate
                from _both
                group by bucket
            )
        )
        where has_changed or changes_all

    ),

    _changed as (

        select * from (
            select /*+ broadcast(_buckets) */
                *,
                not min(is_stored) over whole and sum(checksum) over whole <> 0 as has_changed,
                {%- if stored.has_old_rows %}
                array_contains(
                    collect_set(if(is_stored, null, old_place)) over whole, max(if(is_stored, old_place, null)) over whole
                ) as has_oldest,
                {%- endif %}
                struct(
                    sum(if(is_stored, 0, checksum)) over whole as checksum,
                    max(stored_count) over whole as stored_count,
                    {{ resequencer._newest_load() }} as load,
                    max(load_type) over whole as load_type
                ) as of_key
            {#- Spark applies a semi join while it reads the input and the model. #}
            from _both {{ 'inner' if changes_all != 'false' else 'left semi' }} join _buckets using (bucket)
            where not is_truncate
            window whole as (partition by bucket, row_key)
        )
        where case
            when not has_changed {{ 'and not changes_all' if changes_all != 'false' }} then false
            {%- if stored.has_old_rows %}
            -- The input replaces the rows of release 0.5.0, if it still has the key's oldest change.
            when is_stored and has_oldest then false
            {%- if asked.is_history %}
            when not has_oldest then if(has_changed or not is_deleted, raise_error({{ resequencer.sql_text(lost) }}), false)
            {%- endif %}
            {%- endif %}
            else true
        end

    )
{%- endmacro %}

{% macro _recalled_versions(asked, stored, sender) -%}
    {#- Unpacks each stored row into its remembered versions (with_memory). `one` is null for an input row. -#}
    {%- set has_contents, own = asked.track or (sender and not asked.is_history), {} -%}
    {%- for name in asked.own -%}
        {%- set field, type = resequencer.quoted_name(name), stored.types.get(name, '') -%}
        {%- set is_kept -%}
            array_contains(one.kept, {{ resequencer.sql_text(name) }}) or not array_contains(one.supplies, {{ resequencer.sql_text(name) }})
        {%- endset -%}
        {%- set value -%}
            {%- if has_contents -%}
            if(one.own is null, own.{{ field }}, {{ 'cast(one.own.' ~ field ~ ' as ' ~ type ~ ')' if resequencer.is_changed_by_json(type) else 'one.own.' ~ field }})
            {%- else -%}
            own.{{ field }}
            {%- endif -%}
        {%- endset -%}
        {%- if name not in asked.columns -%}
            {%- do own.update({name: '(' ~ is_kept ~ ' or ' ~ value ~ ') is true'}) -%}
        {%- else -%}
            {%- do own.update({name: 'if(' ~ is_kept ~ ', null, ' ~ value ~ ')' if name in asked.filled else value}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set example -%}
        array(struct(
            place, is_deleted, valid_from, load, origin, shape, 0L as digest, array('') as kept, array('') as supplies
            {{- ', own, notes' if has_contents }}
        ))
    {%- endset -%}
    select
        bucket, row_key, of_key, is_stored,
        {%- for name in ['place', 'valid_from', 'load', 'origin', 'shape'] %}
        if(is_stored, one.{{ name }}, {{ name }}) as {{ name }},
        {%- endfor %}
        if(is_stored, one.is_deleted is true, is_deleted) as is_deleted,
        if(is_stored, one.digest, {{ resequencer._digest(asked, stored) }}) as digest,
        {{ 'one.is_deleted is null' if asked.is_history else 'not is_deleted' }} and nvl(one.kept, one.supplies) is null {{ 'and one.own is null' if has_contents }} as has_values_of_row,
        {{ 'coalesce(one.notes, notes) as ' if has_contents }}notes,
        {{ resequencer.struct_of(own) if own else 'coalesce(own, ' ~ resequencer.from_exact_json('row_json', 'own') ~ ')' }} as own
    from _changed
    lateral view outer explode({{ resequencer.from_exact_json('remembered', example) }}) versions as one
    where not is_stored or one is not null
{%- endmacro %}

{% macro _is_replaced(asked) -%}
    {#-
        SQL for whether the input's rows replace a stored version of their place. Without loaded_at, they always do.
        With it, they do if the version's own load now gives other values, or if the version was read with other columns.
    -#}
    {%- if asked.loaded_at -%}
        {%- set stored = 'collect_set(if(is_stored, digest, null)) over of_place' -%}
        {%- set read = 'collect_set(if(is_stored, null, digest)) over ' -%}
        (
            size(array_except({{ read }} (partition by bucket, row_key, place, load), {{ stored }})) > 0
            or shape <> max(if(is_stored, null, shape)) over of_place and size({{ read }} of_place) >= size({{ stored }})
        ) is true
    {%- else -%}
        not min(is_stored) over of_place
    {%- endif -%}
{%- endmacro %}

{% macro _stop_at_converted_values(asked, stored) -%}
    {#-
        An outer select would convert a recalled value a second time, or lose a renamed one. The stored hash reveals that.
        Other models are not checked, so that a user may update the table, as for an erasure. Nor is one that only leaves out columns.
    -#}
    {%- set selects = '(?:[*]\\s*except|\\b_remembered)\\b' -%}
    {%- set outer_select = '(?is)' ~ selects ~ '(?:(?!\\bfrom\\b).)*from[\\s(]*[{][{][-\\s]*resequencer|resequencer[.].*' ~ selects -%}
    {%- set only_omits = asked.columns | reject('in', stored.types) | list
        and not stored.types | reject('in', asked.written + ['_row_count', '_oldest']) | list -%}
    {%- if not only_omits and modules.re.search(outer_select, modules.re.sub('--.*', '', model.raw_code)) -%}
        when has_values_of_row and shape = max(if(is_stored, null, shape)) over (partition by bucket, row_key)
            and digest <> {{ resequencer._digest(asked, stored) }}
        then raise_error({{ resequencer.sql_text(
            model.name ~ ' has stored other values than the macro gave. Fix: rename, convert and leave out columns only in the argument columns.'
            ~ ' The key: '
        ) }} || to_json(row_key))
    {%- endif -%}
{%- endmacro %}

{% macro _newest_load() -%}
    {#- A load time in the future would hide all loads until then. One day allows for times without a zone. -#}
    max(if(load_type rlike '^(date|time)' and load > unix_micros(now() + interval 1 day), null, load)) over whole
{%- endmacro %}

{% macro _ignored_columns(asked, stored) -%}
    {#- The chosen columns that only show loaded_at, which may cast its column. -#}
    {%- set name = (modules.re.findall('(?i)^\\w+[(]([\\w`]+)(?: as \\w+)?[)]$', asked.loaded_at or '') + [asked.loaded_at or ''])[0] | trim('`') -%}
    {%- set ignored = [] -%}
    {%- for column, sql in (asked.columns or {name: name}).items() if stored.ignores_load and sql | string | trim('`') | lower == name | lower -%}
        {%- do ignored.append(column) -%}
    {%- endfor -%}
    {%- do return(ignored) -%}
{%- endmacro %}

{% macro _digest(asked, stored) -%}
    {%- set ignored, fields = resequencer._ignored_columns(asked, stored), {} -%}
    {%- for name in asked.own if name not in ignored -%}{%- do fields.update({name: 'own.' ~ resequencer.quoted_name(name)}) -%}{%- endfor -%}
    {%- if ignored and not asked.own and modules.re.fullmatch('\\w+', ignored[0]) -%}
        xxhash64(regexp_replace({{ resequencer.exact_json('own') }}, '(?i)"{{ ignored[0] }}":[^,}]*', ''))
    {%- else -%}
        xxhash64({{ resequencer.exact_json(resequencer.struct_of(fields) if ignored and fields else 'own') }})
    {%- endif -%}
{%- endmacro %}
