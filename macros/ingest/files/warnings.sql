{% macro warn_of_unread_files(landing, reason, paths) -%}
    {#-
        Logs one warning or info line for all files with the same reason. It names twenty files, and dbt's log file
        names the rest.
    -#}
    {%- set more = ' and ' ~ (paths | length - 20) ~ " more, which dbt's log file names" if paths[20:] else '' -%}
    {%- set explanation = _unread_file_texts(landing)[reason] -%}
    {%- set text = landing.setting ~ ': these files ' ~ explanation ~ '. Files: ' ~ paths[:20] | join(', ') ~ more -%}

    {%- if reason in ['unfinished', 'waiting', 'replaced', 'moved', 'untimed'] -%}
        {%- do log(text, info=true) -%}
    {%- else -%}
        {%- do exceptions.warn(text) -%}
    {%- endif -%}

    {%- do log(landing.setting ~ ': further files (' ~ reason ~ '): ' ~ paths[20:] | join(', ')) if more -%}
{%- endmacro %}

{% macro _unread_file_texts(landing) -%}
    {#- The words after "these files", by reason. resequencer follow looks for "tried again in the next run". -#}
    {%- set page = manual_page('ledger/files') -%}
    {%- do return({
        'changed': 'have changed in size or modification time since they were read, and are not read again'
            ~ ' (' ~ page ~ ' explains when a file is read once). Land new records under a new name',
        'unfinished': 'have the names of unfinished uploads, and are ignored until they are renamed',
        'waiting': 'end with an unfinished record or an open quote.'
            ~ ' The record is read when it is complete (' ~ page ~ '#files-that-change)',
        'truncated': 'have had a last line without a line end for an hour. It may be truncated, so it is not read.'
            ~ ' Complete the line, and end it',
        'continued': 'had an unfinished last line that an earlier run loaded as it was.'
            ~ ' The whole line is read again, and may be bypassed as a duplicate.'
            ~ ' Have their writer use a name such as x.tmp until it has finished',
        'replaced': 'have been replaced, and are read as new files',
        'moved': 'were read before their folder was copied or moved, and those records are not read again',
        'moved_unchecked': 'have the names and sizes of files that were read in another folder,'
            ~ ' so they count as moved and are not read. If they are different files, rename them',
        'untimed': 'have no arrived_at, so their records arrive at the modification time of the file.'
            ~ ' To use a field, set resequencer__columns.arrived_at',
        'below': 'are in subfolders and are not read.'
            ~ ' If they are an archive, begin the name of the subfolder with an underscore: a moved file counts as new.'
            ~ ' To read them, write the path as a glob (' ~ landing.path.rstrip('/') ~ '/*)'
            ~ ' or set options: {recursiveFileLookup: true}',
        'uncommitted': 'are not read, because the log of the streaming sink (_spark_metadata) does not list them.'
            ~ ' They are unfinished, or left by a failed task.'
            ~ ' To read such a file anyway, give it a name that does not begin with part-',
        'hidden_partition': 'are not read, because a partition folder whose name begins with an underscore is hidden.'
            ~ ' To read them, rename the folder',
        'hidden_member': 'are not read from their archive, because a name that begins with an underscore is hidden.'
            ~ " To read them, add that name to options.memberGlobFilter, as in '{*,_export/*}'",
        'unfinished_member': 'are not read from their archive, because they have the names of unfinished uploads.'
            ~ " To read them, add their extension to options.memberGlobFilter, as in '{*,*.tmp}'",
        'further_sheet': 'are sheets that are not read, because only the first visible sheet of a workbook counts.'
            ~ ' If they have records, save each as its own file',
        'no_records': 'are not empty, but gave no record.'
            ~ ' If they should, check their format and compression, and land them again.'
            ~ ' For an archive, check options.memberGlobFilter',
        'forbidden': 'or folders are not read, because this user has no permission.'
            ~ ' Grant it, or begin their names with an underscore',
        'archive': 'are not read, because archives and workbooks need the Python readers'
            ~ ' (' ~ page ~ '#without-python). Unpack them',
        'blocks': 'are not read, because Spark takes a truncated Snappy or LZ4 file for a whole one, and only the Python readers check it'
            ~ ' (' ~ page ~ '#without-python). Compress them with gzip',
        'protocol': 'are not read, because HL7 and FIX need the Python readers, which fetch no remote file above 128 MiB. Split them',
        'misnamed': 'are not read, because their names are not UTF-8. Rename them',
        'unavailable': 'could not be fetched from their storage. They are tried again in the next run',
        'too_large': 'could not be read, and are too large to tell a broken file from a fault of the storage.'
            ~ ' They are tried again in the next run: repair or remove those that are broken',
    }) -%}
{%- endmacro %}

{% macro remember_new_files(landing, files, ingest) -%}
    {#-
        Notes the new files that may give no row, for warn_of_files_without_records. Python's survey clears most files.
    -#}
    {%- set expected = run_cache().setdefault('new files of ' ~ this.identifier, []) -%}
    {%- for file in files if file.is_readable and (not file.known or file.plan.get('is_replaced')) -%}
        {%- set state = file.plan.get('state', {}) -%}
        {%- set has_records = file.plan.get('has_time') or (state.get('count') and landing.records is none) -%}
        {%- if not has_records and not state.get('waits') -%}
            {%- do expected.append({'landing': landing, 'path': file.path, 'ingest': ingest}) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro warn_of_files_without_records() -%}
    {#- Warns of the files for which this ingest has stored neither a record nor a failure (post-hook). -#}
    {%- set expected = run_cache().get('new files of ' ~ this.identifier, []) -%}
    {%- if expected -%}
        {%- set query -%}
            select distinct file_path from {{ this }} where kind <> 'file' and ingest_batch = {{ expected[0].ingest }}
        {%- endset -%}
        {%- set stored = set(run_query(query).rows | map(attribute=0)) -%}

        {%- for _, files in expected | rejectattr('path', 'in', stored) | groupby('landing.setting') -%}
            {%- do warn_of_unread_files(files[0].landing, 'no_records', files | map(attribute='path') | list) -%}
        {%- endfor -%}
    {%- endif -%}
{%- endmacro %}
