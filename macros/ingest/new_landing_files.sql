{% macro new_landing_files(manifest, landing, modified_us) -%}
    {#-
        The new and changed files, in order of path. `manifest` is the table of the files that were read, or none on the first run.
        Warns of visible files that are not read. `modified_us` is SQL for a file's modification time in the manifest. Each file has:
          path, size, modified_us
          glob        a glob that matches this path alone
          has_colon   its path has a colon
          partitions  {name: text or none} of its partition folders, for Parquet
          known       of a file that was read before: {versions, intake, state, is_same}, from its newest manifest row
          place       landing_place, with may_glob (no path there has a colon, beside which Hadoop resolves no glob)
                      and has_others (some files there are not to be read)
    -#}
    {%- if not execute -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- set place = landing_place(landing) -%}
    {%- set follows = not landing.read_once and has_python() and manifest is not none
        and (flags.WHICH in ['run', 'build'] or has_read_state(manifest)) -%}
    {%- set query -%}
        select
            listing.file_path,
            cast(listing.file_size as string) as file_size,
            cast(file_modified_us as string) as file_modified_us,
            regexp_replace(decoded, {{ sql_text('([\\\\{}*?,\\[\\]])') }}, {{ sql_text('\\\\$1') }}) as file_glob,
            {{ _partition_fields(landing, place) }} as partitions,
            has_colon,
            any_colon,
            has_others,
            {%- if manifest is none %}
            state,
            null as as_known
            {%- else %}
            if(known.file_path is null or newest.read_state is not null, state, 'changed') as state,
            case
                when newest.read_state is not null then to_json(named_struct(
                    'versions', known.versions, 'intake', newest.intake, 'state', newest.read_state,
                    'is_same', newest.file_size = listing.file_size and newest.modified_us = file_modified_us
                ))
            end as as_known
            {%- endif %}
        from (
            select
                *,
                decoded rlike '(?s)^[^:]+:(?://[^/]*)?+.*:' as has_colon,
                max(decoded rlike '(?s)^[^:]+:(?://[^/]*)?+.*:') over () as any_colon,
                max(state <> 'visible') over () as has_others
            from ({{ landing_listing(landing, place) }})
        ) as listing
        {%- if manifest is not none %}
        left join (
            select
                file_path,
                count(*) as versions,
                max(struct(intake, file_size, {{ modified_us }} as modified_us,
                    {{ 'read_state' if follows else 'cast(null as string)' }} as read_state)) as newest
            from {{ manifest }}
            where kind = 'file'
            group by file_path
        ) as known
            on listing.file_path = known.file_path
        {%- endif %}
        where state <> 'hidden'
        {%- if manifest is not none %}
            and (
                known.file_path is null or newest.file_size <> listing.file_size or newest.modified_us <> file_modified_us
                or get_json_object(newest.read_state, '$.waits') = 'true'
            )
        {%- endif %}
        order by listing.file_path
    {%- endset -%}
    {%- set files, unread = [], {} -%}
    {%- for row in listing_rows(landing, place, query) or [] -%}
        {%- do place.update({'may_glob': not row.any_colon, 'has_others': row.has_others}) if loop.first -%}
        {%- if row.state == 'visible' -%}
            {%- set partitions = {} -%}
            {%- for folder in fromjson(row.partitions) -%}{%- do partitions.update({folder.name: folder.get('value')}) -%}{%- endfor -%}
            {%- do files.append({
                'path': row.file_path, 'size': row.file_size, 'modified_us': row.file_modified_us,
                'glob': row.file_glob, 'has_colon': row.has_colon, 'partitions': partitions, 'place': place,
                'known': fromjson(row.as_known) if row.as_known else none,
            }) -%}
        {%- else -%}
            {%- do unread.setdefault(row.state, []).append(row.file_path) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do unread.update(forbidden=place.obstacles.get('forbidden'), misnamed=place.obstacles.get('misnamed')) -%}
    {%- for reason, paths in unread.items() if paths -%}{%- do _warn_of_unread_files(landing, reason, paths) -%}{%- endfor -%}
    {%- do return(files) -%}
{%- endmacro %}
