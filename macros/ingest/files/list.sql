{% macro new_landing_files(manifest, landing, modified_us) -%}
    {#-
        The new and changed files, in order of path. `manifest` is the table of the files that were read, or none on the
        first run. Warns of visible files that are not read. `modified_us` is SQL for a file's modification time in the
        manifest. Each file has:
          path, size, modified_us
          glob        a glob that matches this path alone
          has_colon   its path has a colon
          partitions  {name: text or none} of its partition folders, for Parquet
          known       of a file that was read before: {versions, intake, state, is_same, is_moved}, from its newest
                      manifest row. is_moved: that row has the file's path before its folder was copied or moved
          place       landing_place, with may_glob (no path there has a colon, beside which Hadoop resolves no glob)
                      and has_others (some files there are not to be read)
    -#}
    {%- if not execute -%}
        {%- do return([]) -%}
    {%- endif -%}

    {%- set place = landing_place(landing) -%}
    {%- set query = _new_file_listing(manifest, landing, place, modified_us) -%}

    {%- set files, unread = [], {} -%}
    {%- for row in listing_rows(landing, place, query) or [] -%}
        {%- do place.update({'may_glob': not row.any_colon, 'has_others': row.has_others}) if loop.first -%}
        {%- if row.state == 'visible' -%}
            {%- set partitions = {} -%}
            {%- for folder in fromjson(row.partitions) -%}
                {%- do partitions.update({folder.name: folder.get('value')}) -%}
            {%- endfor -%}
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
    {%- for reason, paths in unread.items() if paths -%}
        {%- do warn_of_unread_files(landing, reason, paths) -%}
    {%- endfor -%}
    {%- do return(files) -%}
{%- endmacro %}

{% macro _new_file_listing(manifest, landing, place, modified_us) -%}
    {#- A query with one row per file that is new, has changed or is not fully read. Hidden files are omitted. -#}
    {%- set has_states = _manifest_has_states(manifest, landing) -%}
    {%- set listing -%}
        select
            *,
            decoded rlike '(?s)^[^:]+:(?://[^/]*)?+.*:' as has_colon,
            max(decoded rlike '(?s)^[^:]+:(?://[^/]*)?+.*:') over ({{ one_partition('file_size') }}) as any_colon,
            max(state <> 'visible') over ({{ one_partition('file_size') }}) as has_others
        from ({{ landing_listing(landing, place) }})
    {%- endset -%}
    {%- set is_unchanged -%}
        own.file_size = listing.file_size and own.modified_us = file_modified_us
    {%- endset -%}
    {%- set member_filter = lowercase_options(landing).get('memberglobfilter') or '*' -%}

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
    from ({{ listing }}) as listing
    where state <> 'hidden'
    {%- else %}
        if(
            own is null or {{ is_unchanged if landing.read_once else 'newest.read_state is not null' }},
            state,
            'changed'
        ) as state,
        case
            when newest is not null then to_json(named_struct(
                'versions', coalesce(own.versions, 0),
                'intake', newest.intake,
                'state', newest.read_state,
                'is_same', newest = own
                    and newest.file_size = listing.file_size and newest.modified_us = file_modified_us,
                'is_moved', newest.file_path <> listing.file_path
            ))
        end as as_known
    from ({{ _with_earlier_reads(listing, landing, place, manifest, modified_us, has_states) }}) as listing
    where
        state <> 'hidden'
        and (
            own is null
            or not ({{ is_unchanged }})
            {#- An archive may have members that only the present filter selects. #}
            or exists(
                array(from_json(own.read_state, 'member_filters array<string>').member_filters),
                _used -> size(_used) > 0 and not array_contains(_used, {{ sql_text(member_filter) }})
            )
            {%- if not landing.read_once %}
            or get_json_object(own.read_state, '$.waits') = 'true'
            {%- endif %}
        )
    {%- endif %}
    order by listing.file_path
{%- endmacro %}

{% macro _manifest_has_states(manifest, landing) -%}
    {#- Whether the manifest has a read_state from which Python can continue a file. -#}
    {%- if landing.setting != 'resequencer__landing' or not has_python() or manifest is none -%}
        {%- do return(false) -%}
    {%- elif flags.WHICH in ['run', 'build'] -%}
        {%- do return(true) -%}
    {%- endif -%}
    {%- do return('read_state' in run_query('show columns in ' ~ manifest).columns[0].values()) -%}
{%- endmacro %}

{% macro _with_earlier_reads(listing, landing, place, manifest, modified_us, has_states) -%}
    {#-
        A listing with two more columns: `own` is the newest manifest row of the file's path, and `newest` the row to
        continue from.

        The manifest has absolute paths. After a copy or a move, a file is recognized by its path from the landing
        folder's name on. Python then compares the checksum. If none is stored, the size must be equal. So must the
        modification time, unless the file lies at the same path relative to the project.
    -#}
    {%- set folder, project = place.folder.path, qualified_folder(landing, '').path -%}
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
        lateral view explode(if(
            startswith(path_then, {{ sql_text(folder ~ '/') }}),
            array(path_then),
            filter(
                transform(
                    split(path_then, '/'),
                    (_name, _at) -> {{ sql_text(parent ~ '/') }} || substring_index(path_then, '/', -_at)
                ),
                _path -> startswith(_path, {{ sql_text(folder) }})
            ) || array(path_then)
        )) paths as path_now
        group by path_now
    ) as known
        on regexp_replace(listing.decoded, {{ scheme }}, '') = known.path_now
{%- endmacro %}

{% macro landing_listing(landing, place) -%}
    {#-
        A query with one row for each file in a landing place (landing_place), at any depth: file_path, file_size,
        file_modified_us, decoded (the path without its encoding) and state:
          visible           it is to be read
          below             it lies in a plain subfolder, and recursiveFileLookup is not set
          uncommitted       it is a part file that the log of a streaming sink does not list
          unfinished        its name is that of an upload in progress, and the settings do not ask for that ending
          hidden_partition  it lies in a folder such as _day=1
          hidden            it, or a folder that it lies in, is hidden
    -#}
    {%- set recursive = [] -%}
    {%- for option, value in landing.options.items() if option | lower == 'recursivefilelookup' -%}
        {%- do recursive.append(option) if value | string | lower == 'true' -%}
    {%- endfor -%}

    {%- set asked = (landing.path ~ ' ' ~ lowercase_options(landing).get('pathglobfilter', '') ~ ' ') | lower -%}
    {%- set endings = [] -%}
    {%- for ending in [
        'partial', 'part', 'filepart', 'tmp', 'temp', 'crdownload', 'download', 'uploading', 'inprogress'
    ] if '.' ~ ending ~ ' ' not in asked -%}
        {%- do endings.append(ending) -%}
    {%- endfor -%}

    {#- Spark looks at each listed file again. By then an upload may have been renamed. -#}
    {%- set options = dict(lowercase_options(landing), ignoremissingfiles='true') -%}
    {%- set matched = sql_text('(?s)^' ~ place.glob ~ '(?=/|$)') -%}
    select
        file_path,
        file_size,
        file_modified_us,
        decoded,
        case
            when unnamed rlike '/[_.]'
                then if(unnamed rlike '/[.]|/_[^/=]*/|/_[^/]*$', 'hidden', 'hidden_partition')
            {%- if not recursive %}
            when below rlike {{ matched }} and unnamed rlike '/[^/]*/' and not is_in_partition
                -- A plain folder next to partition folders is an archive or another data set if it has its own partitions.
                and (not unnamed rlike '/[^/=]+=[^/]*/' or max(is_in_partition) over ({{ one_partition('file_size') }}))
                then 'below'
            {%- endif %}
            {%- if place.is_sink %}
            when below rlike '/part-[^/]*$' and logged_path is null then 'uncommitted'
            {%- endif %}
            when decoded rlike '(?i)([.]({{ endings | join('|') }})|/~[$][^/]*)$' then 'unfinished'
            else 'visible'
        end as state
    from (
        select
            *,
            {{ decoded_path('file_path') }} as decoded,
            regexp_replace(decoded, {{ sql_text(place.folder.pattern) }}, '') as below,
            -- The part of the path that the setting does not name.
            regexp_replace(below, {{ matched }}, '') as unnamed,
            unnamed rlike '^/[^/=_.][^/=]*=[^/]*/' as is_in_partition
        from (
            -- Spark would start a task for every 32 files.
            select /*+ coalesce(16) */
                _metadata.file_path as file_path,
                _metadata.file_size as file_size,
                unix_micros(_metadata.file_modification_time) as file_modified_us
            from {{ landing_relation('binaryFile', dict(landing, path=place.path, options=options)) }}
        ) as listed
    ) as found
    {%- if place.is_sink %}
    left join (
        select distinct _metadata.file_path as logged_path
        from {{ landing_relation('binaryFile', dict(landing, options={'ignoreMissingFiles': 'true'})) }}
    ) as logged on file_path = logged_path
    {%- endif %}
{%- endmacro %}

{% macro listing_rows(landing, place, query) -%}
    {#-
        The rows of a query over landing_listing; none where the place has been emptied. Spark finds no path for a glob
        without a match, nor for an empty folder of an object store. A local folder that is missing is an error: it may
        be an unmounted disk.
    -#}
    {%- set rows = query_or_none(query) -%}
    {%- if rows is not none -%}
        {%- do return(rows) -%}
    {%- endif -%}

    {%- set problem = query_error(query) -%}
    {%- if problem is none -%}
        {%- do return(run_query(query).rows) -%}
    {%- elif 'PATH_NOT_FOUND' not in problem or (
        place.folder.scheme == 'file' and not place.is_glob and not place.obstacles.get('detour')
    ) -%}
        {%- do setting_error(
            landing.setting,
            'cannot be read: ' ~ problem,
            'use an existing folder, file or glob, with options that Spark supports'
        ) -%}
    {%- endif -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro landing_place(landing) -%}
    {#-
        Interprets the path of a landing place for Spark:
          is_glob   the path has a wildcard
          folder    the part of the path before the first wildcard (qualified_folder)
          glob      a regular expression for the rest of the path
          is_sink   a streaming file sink writes there. Spark then lists its log (_spark_metadata), not the folder
          path      a path by which Spark lists the files that really exist
          obstacles the entries of a local folder that Spark cannot list (python/resequencer/reading/folders.py)
    -#}
    {%- set fixed = modules.re.match('(?:[^\\\\{}*?\\[\\]]*(?:/|$))?', landing.path).group() -%}
    {%- set is_glob = fixed != landing.path -%}
    {%- set folder = qualified_folder(landing, fixed) -%}
    {%- set rest = landing.path[fixed | length:] -%}

    {%- set sink_log = dict(landing, path=landing.path ~ '/_spark_metadata') -%}
    {%- set is_sink = not is_glob and _file_listing_error(sink_log) is none -%}
    {%- set is_local = folder.scheme == 'file' and has_session() -%}
    {%- set obstacles = adapter.listing_obstacles(folder.path, rest) if is_local else {} -%}

    {%- do return({
        'is_glob': is_glob,
        'folder': folder,
        'glob': glob_pattern(rest),
        'is_sink': is_sink,
        'path': obstacles.get('detour') or landing.path ~ ('{/}' if is_sink else ''),
        'obstacles': obstacles,
    }) -%}
{%- endmacro %}

{% macro _file_listing_error(landing) -%}
    {#- Spark's error for listing a path, or none. -#}
    {%- set query -%}
        select path from {{ landing_relation('binaryFile', landing) }}
    {%- endset -%}
    {%- do return(query_error(query)) -%}
{%- endmacro %}

{% macro qualified_folder(landing, path) -%}
    {#-
        Resolves a path without wildcards to {scheme, path, pattern}. The pattern matches as many leading parts of a
        file's URL. Only Spark knows its working folder and default file system, and it names them only for a path that
        does not exist.
    -#}
    {%- set name = 'absent-' ~ invocation_id -%}
    {%- set parent = path ~ '/' if path and not path.endswith('/') else path -%}
    {%- set problem = _file_listing_error({'format': landing.format, 'options': {}, 'path': parent ~ name}) -%}

    {%- set found = modules.re.search('([A-Za-z][\\w+.-]*):(?://[^/]*)?(/.*)?/' ~ name, problem or '') -%}
    {%- if not found -%}
        {%- do setting_error(
            landing.setting,
            'cannot be read: ' ~ problem,
            'use an existing folder, file or glob, with options that Spark supports'
        ) -%}
    {%- endif -%}

    {%- set folder = found.group(2) or '' -%}
    {%- set pattern = '^[^:]+:(?://[^/]*)?(?:/[^/]+){' ~ folder.count('/') ~ '}' -%}
    {%- do return({'scheme': found.group(1), 'path': folder, 'pattern': pattern}) -%}
{%- endmacro %}

{% macro glob_pattern(glob) -%}
    {#-
        A Hadoop glob as a regular expression that begins with a slash, or '' for no glob. A wildcard matches no hidden
        name, as in a shell.
    -#}
    {%- set visible = '(?!(?<=/)[_.])' -%}
    {%- set meanings = {'*': visible ~ '[^/]*', '?': visible ~ '[^/]', '{': '(?:', '}': ')'} -%}
    {%- set normalized = modules.re.sub('/+', '/', '/' ~ glob).rstrip('/') -%}

    {%- set parts = [] -%}
    {%- for token in modules.re.findall('(?s)\\\\.|\\[[^\\]]+\\]|.', normalized) -%}
        {%- set in_braces = parts.count('(?:') > parts.count(')') -%}
        {%- if token == ',' and in_braces -%}
            {%- do parts.append('|') -%}
        {%- elif token in meanings and (token != '}' or in_braces) -%}
            {%- do parts.append(meanings[token]) -%}
        {%- elif token[0] == '[' and token | length > 1 -%}
            {%- do parts.append(visible ~ modules.re.sub('^\\[!', '[^', token)) -%}
        {%- else -%}
            {%- do parts.append(modules.re.escape(token[-1])) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(parts | join) -%}
{%- endmacro %}

{% macro _partition_fields(landing, place) -%}
    {#-
        SQL over a row of landing_listing: the partition folders of a Parquet or Avro file as a JSON list of {name,
        value}. Only folders below the fixed part of the path, or below the option basePath, count. Writers escape names
        and values as in a URL.
    -#}
    {%- if landing.format not in ['parquet', 'avro'] -%}
        {%- do return("'[]'") -%}
    {%- endif -%}

    {%- set base = namespace(folder=place.folder) -%}
    {%- for option, value in landing.options.items() if option | lower == 'basepath' -%}
        {%- set base.folder = qualified_folder(landing, value) -%}
    {%- endfor -%}

    to_json(transform(
        regexp_extract_all(regexp_replace(decoded, {{ sql_text(base.folder.pattern) }}, ''), '/([^/=]+=[^/]*)(?=/)'),
        folder -> named_struct(
            'name', {{ decoded_path("substring_index(folder, '=', 1)") }},
            'value', nullif({{ decoded_path("substr(folder, instr(folder, '=') + 1)") }}, '__HIVE_DEFAULT_PARTITION__')
        )
    ))
{%- endmacro %}
