{% macro landing_listing(landing, place) -%}
    {#-
        A query with one row for each file in a landing place (landing_place), at any depth: file_path, file_size, file_modified_us,
        decoded (the path without its encoding) and state:
          visible           it is to be read
          below             it lies in a plain subfolder, and recursiveFileLookup is not set
          uncommitted       it is a part file that the log of a streaming sink does not list
          unfinished        its name is that of an upload in progress, and the settings do not ask for that ending
          hidden_partition  it lies in a folder such as _day=1
          hidden            it, or a folder that it lies in, is hidden
    -#}
    {%- set recursive = [] -%}
    {%- for option, value in landing.options.items() if option | lower == 'recursivefilelookup' and value | string | lower == 'true' -%}
        {%- do recursive.append(option) -%}
    {%- endfor -%}
    {%- set asked = (landing.path ~ ' ' ~ lower_options(landing).get('pathglobfilter', '') ~ ' ') | lower -%}
    {%- set endings = [] -%}
    {%- for ending in [
        'partial', 'part', 'filepart', 'tmp', 'temp', 'crdownload', 'download', 'uploading', 'inprogress'
    ] if '.' ~ ending ~ ' ' not in asked -%}
        {%- do endings.append(ending) -%}
    {%- endfor -%}
    {#- Spark looks at each listed file again. By then an upload may have been renamed. -#}
    {%- set options = dict(lower_options(landing), ignoremissingfiles='true') -%}
    {%- set matched = sql_text('(?s)^' ~ place.glob ~ '(?=/|$)') -%}
    select
        file_path,
        file_size,
        file_modified_us,
        decoded,
        case
            when unnamed rlike '/[_.]' then if(unnamed rlike '/[.]|/_[^/=]*/|/_[^/]*$', 'hidden', 'hidden_partition')
            {%- if not recursive %}
            when below rlike {{ matched }} and unnamed rlike '/[^/]*/' and not is_in_partition
                -- A plain folder next to partition folders is an archive or another data set if it has its own partitions.
                and (not unnamed rlike '/[^/=]+=[^/]*/' or max(is_in_partition) over ()) then 'below'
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
        select distinct _metadata.file_path as logged_path from {{
             landing_relation('binaryFile', dict(landing, options={'ignoreMissingFiles': 'true'})) 
        }}
    ) as logged on file_path = logged_path
    {%- endif %}
{%- endmacro %}
