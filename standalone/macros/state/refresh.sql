{% macro check_refresh_of_state(spec, feed, previous_run) -%}
    {#- The check_refresh of a state table. The input must have each version that the model remembers. -#}
    {%- set types = resequencer.types_of_replaced_table() -%}
    {%- if '_definition' not in types or '_definition' in spec.columns -%}{%- do return(none) -%}{%- endif -%}

    {#- The order values identify a version. If the key or the order has been edited, its other values may do that instead. -#}
    {%- set keys, identities = resequencer.version_keys(), [] -%}
    {%- set found = resequencer.first_row(
        'select collect_set(_definition) as definitions, count(*) > count(' ~ resequencer.stored_column('_remembered', types) ~ ')'
        ~ ' as has_old_rows from ' ~ this
    ) -%}
    {#- A refresh replaces the table without a migration, so its rows may remember nothing. -#}
    {%- if found.has_old_rows -%}
        {%- set identities = ['none'] -%}
    {%- else -%}
        {%- set is_edited = found.definitions | reject('in', resequencer.definition_hashes(feed)) | list -%}
        {%- set identities = [keys.sort_key] + ([keys.payload_hash] if is_edited else []) -%}
    {%- endif -%}

    {%- set can_ask = resequencer.can_be_queried(feed.relation, [spec | string, feed.hashed | string]) -%}
    {%- set counts, stored = [], resequencer.table_to_compare(can_ask) -%}
    {%- for identity in identities -%}
        {%- do counts.append(resequencer._count_of_lacking_versions(spec, feed, previous_run, stored, types, identity)) -%}
    {%- endfor -%}
    {%- do return(resequencer.check_refresh('select min(row_count) from (' ~ counts | join(' union all ') ~ ')', can_ask)) -%}
{%- endmacro %}

{% macro _count_of_lacking_versions(spec, feed, previous_run, stored, types, identity) -%}
    {#- `identity` is a key of `_remembered`. Both sides are read from JSON as text, so that their types may differ. -#}
    {%- set key, stored_key = [], [] -%}
    {%- for name in spec.key if resequencer.stored_column(name, types) != 'null' -%}
        {%- do key.append('string(row_key.' ~ resequencer.quoted_name(name) ~ ')') -%}
        {%- do stored_key.append('string(' ~ resequencer.quoted_name(name) ~ ')') -%}
    {%- endfor -%}
    {%- set read = [identity, resequencer.version_keys().sort_key, resequencer.version_keys().payload_hash] | unique | join(':string,') -%}
    {%- set version = resequencer.with_stored_keys(resequencer.version_keys(), {
        'sort_key': 'sort_key', 'payload_hash': resequencer.payload_hash(spec, previous_run.ignored_columns),
    } if identity == resequencer.version_keys().payload_hash else {'sort_key': 'sort_key'}) -%}
        select coalesce(sum(surplus), 0) as row_count
        from (
            select greatest(sum(sign), 0) as surplus
            from (
                select -1 as sign, array({{ key | join(', ') }}) as key, {{ resequencer.exact_json('array(' ~ version ~ ')') }} as versions
                from ({{ resequencer.unread_changes(spec, dict(feed, needs_all_events=true), previous_run) }})
                where not is_truncate
                union all
                {%- set remembered = 'coalesce(' ~ resequencer.stored_column('_remembered', types) ~ ", '[{}]')" %}
                select 1, array({{ stored_key | join(', ') }}), {{ resequencer.with_sortable_texts(remembered, feed, [{}]) }}
                from {{ stored }}
            )
            -- A key that a truncate has ended remembers its last version twice.
            lateral view explode(array_distinct(from_json(versions, 'array<struct<{{ read }}:string>>'))) remembered as one
            {%- if spec.track and identity != resequencer.version_keys().sort_key %}
            -- A version within a period leaves out a hash that it shares with the next one.
            where sign < 0 or one.{{ identity }} is not null or versions = '[{}]'
            {%- endif %}
            group by key, replace(one.{{ identity }}, '"')
        )
{%- endmacro %}
