{% macro new_landing_files(manifest, landing, modified_us) -%}
    {#-
        The new and changed files, in order of path. `manifest` is the table of the files that were read, or none on the first run.
        Warns of visible files that are not read. `modified_us` is SQL for a file's modification time in the manifest. Each file has:
          path, size, modified_us
          glob        a glob that matches this path alone
          has_colon   its path has a colon
          partitions  {name: text or none} of its partition folders, for Parquet
          known       of a file that was read before: {versions, intake, state, is_same, is_moved}, from its newest manifest row.
                      is_moved: that row has the path that the file had before its folder was copied or moved
          place       landing_place, with may_glob (no path there has a colon, beside which Hadoop resolves no glob)
                      and has_others (some files there are not to be read)
    -#}
    {%- if not execute -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- set place = landing_place(landing) -%}
    {%- set has_states = landing.setting == 'resequencer__landing' and has_python() and manifest is not none
        and (flags.WHICH in ['run', 'build'] or has_read_state(manifest)) -%}
    {%- set listing -%}
        select
            *,
            decoded rlike '(?s)^[^:]+:(?://[^/]*)?+.*:' as has_colon,
            max(decoded rlike '(?s)^[^:]+:(?://[^/]*)?+.*:') over () as any_colon,
            max(state <> 'visible') over () as has_others
        from ({{ landing_listing(landing, place) }})
    {%- endset -%}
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
            if(own is null{{ ' or newest.read_state is not null' if not landing.read_once }}, state, 'changed') as state,
            case
                when newest is not null then to_json(named_struct(
                    'versions', coalesce(own.versions, 0), 'intake', newest.intake, 'state', newest.read_state,
                    'is_same', newest = own and newest.file_size = listing.file_size and newest.modified_us = file_modified_us,
                    'is_moved', newest.file_path <> listing.file_path
                ))
            end as as_known
            {%- endif %}
        from ({{ listing if manifest is none else _with_earlier_reads(listing, landing, place, manifest, modified_us, has_states) }}) as listing
        where state <> 'hidden'
        {%- if manifest is not none %}
            and (
                own is null or own.file_size <> listing.file_size or own.modified_us <> file_modified_us
                {{ "or get_json_object(own.read_state, '$.waits') = 'true'" if not landing.read_once }}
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

{% macro _with_earlier_reads(listing, landing, place, manifest, modified_us, has_states) -%}
    {#-
        A listing with two more columns: `own` is the newest manifest row of the file's path, and `newest` the row to continue from.

        The manifest has absolute paths. After a copy or a move, a file is recognized by its path from the landing folder's name on.
        Python then compares the checksum. If none is stored, the size must be equal. So must the modification time, unless the file
        lies at the same path relative to the project.
    -#}
    {%- set folder, project = place.folder.path, _qualified_folder(landing, '').path -%}
    {%- set parent = folder if folder == project else folder.rsplit('/', 1)[0] -%}
    {%- set common = namespace(path=project) -%}
    {%- for _ in project.split('/') if not (folder ~ '/').startswith(common.path ~ '/') -%}
        {%- set common.path = common.path.rsplit('/', 1)[0] -%}
    {%- endfor -%}
    {%- set moved_along -%}
        {{ (common.path == project or not modules.re.match('/|[\\w+.-]+:/', landing.path)) | lower }}
        and endswith(one.path_then, substr(known.path_now, {{ common.path | length + 1 }}))
    {%- endset -%}
    {%- set scheme = "'^[^:]+:(?://[^/]*)?'" %}
    select
        listing.*,
        get(filter(reads, one -> one.file_path = listing.file_path), 0) as own,
        array_max(filter(reads, one -> case
            when one.file_path = listing.file_path then true
            when own is not null then {{ moved_along }} and one.read_state is not null
            else one.read_state is not null
                or (one.file_size = listing.file_size and (one.modified_us = file_modified_us or {{ moved_along }}))
        end)) as newest
    from ({{ listing }}) as listing
    left join (
        select
            path_now,
            collect_list(struct(newest.*, file_path, path_then, versions)) as reads
        from (
            select
                file_path,
                regexp_replace({{ decoded_path('file_path') }}, {{ scheme }}, '') as path_then,
                count(*) as versions,
                max(struct(intake, file_size, {{ modified_us }} as modified_us,
                    {{ 'read_state' if has_states else 'cast(null as string)' }} as read_state)) as newest
            from {{ manifest }}
            where kind = 'file'
            group by file_path
        )
        -- Each end of an outside path that begins with the folder's name gives a path that the file may have now.
        lateral view explode(if(startswith(path_then, {{ sql_text(folder ~ '/') }}), array(path_then), filter(
            transform(split(path_then, '/'), (_name, _at) -> {{ sql_text(parent ~ '/') }} || substring_index(path_then, '/', -_at)),
            _path -> startswith(_path, {{ sql_text(folder) }})
        ) || array(path_then))) paths as path_now
        group by path_now
    ) as known
        on regexp_replace(listing.decoded, {{ scheme }}, '') = known.path_now
{%- endmacro %}
