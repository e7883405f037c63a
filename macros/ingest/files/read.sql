{% macro text_lines(landing, files) -%}
    {#- The lines of readable files: file_path, place (ascending along the file), value. A byte order mark is removed. -#}
    {#- Spark lists the files again. Lines that Python has not surveyed may be unfinished. -#}
    {%- set sizes = none if files | rejectattr('plan') | list else files | map(attribute='size') | unique | join(', ') -%}
    {%- set grown = "raise_error(_metadata.file_path || ' has changed during the run. Nothing is loaded, and the next run reads it.')" -%}
    {#- Spark would start a task, and write a file, for every 32 small files. -#}
    {%- set tasks = 16 + files | length // 2000 + files | map(attribute='size') | map('int') | sum // 2 ** 26 %}
    select{{ ' /*+ coalesce(' ~ tasks ~ ') */' if files | length > 1000 }}
        _metadata.file_path as file_path,
        {{ 'if(_metadata.file_size in (' ~ sizes ~ '), ' ~ place_in_file() ~ ', ' ~ grown ~ ')' if sizes else place_in_file() }} as place,
        {{ 'value' if landing.format == 'text' else "case when startswith(value, '\ufeff') then substr(value, 2) else value end as value" }}
    from {{ landing_relation('text', landing, files) }}
    where _metadata.file_path in ({{ file_paths(files) }})
{%- endmacro %}

{% macro place_in_file() -%}
    {#-
        A number that ascends along a text file. Spark reads a file in blocks of at least 4 MiB and, within
        one, in order; monotonically_increasing_id counts in its lower 33 bits.
    -#}
    shiftleft(shiftright(_metadata.file_block_start, 22), 33) + (monotonically_increasing_id() & 8589934591)
{%- endmacro %}

{% macro landing_relation(format, landing, files=none) -%}
    {#- The landing place as a relation, read with `_landing_reader`. -#}
    {%- set reader = _landing_reader(format, landing, files) -%}
    {%- do return(format ~ '.`' ~ reader.path.replace('`', '``') ~ '`' ~ (' with (' ~ reader.options ~ ')' if reader.options)) -%}
{%- endmacro %}

{% macro _landing_reader(format, landing, files=none) -%}
    {#-
        The {path, options} with which Spark's file source `format` reads the landing place. With `files`, it reads those files and any that
        a glob cannot exclude, so also filter by _metadata.file_path. A file that is marked as broken (flag_corrupt_files) is read up to the
        fault. Any other broken file is an error.
    -#}
    {%- set file_options = ['pathglobfilter', 'modifiedbefore', 'modifiedafter', 'ignoremissingfiles', 'ignorecorruptfiles'] -%}
    {%- set text_options = ['linesep', 'encoding', 'wholetext'] -%}
    {%- set is_broken = (files or []) | selectattr('is_readable', 'defined') | rejectattr('is_readable') | list | length > 0 -%}
    {%- set options = ["ignoreCorruptFiles 'true'"] if is_broken else [] -%}
    {%- do options.append("`parquet.page.verify-checksum.enabled` 'true'") if format == 'parquet' -%}
    {#- Keep the columns that only some Parquet files have. -#}
    {%- if format == 'parquet' and 'mergeschema' not in (landing.options | map('lower') | list) -%}
        {%- do options.append("mergeSchema 'true'") -%}
    {%- endif -%}
    {%- for option in landing.options if option | lower not in ['recursivefilelookup', 'basepath'] -%}
        {%- if format == landing.format or option | lower in file_options or (format == 'text' and option | lower in text_options) -%}
            {%- do options.append(option ~ ' ' ~ option_literal(landing, option, landing.options[option])) -%}
        {%- endif -%}
    {%- endfor -%}
    {#-
        Naming a few new files spares Spark the listing of all old ones; naming many costs a task each. Where Spark takes columns
        from the files, many are named too if the place holds files that are not to be read.
    -#}
    {%- set path = files[0].place.path if files else landing.path -%}
    {%- set paths = (files or []) | map(attribute='glob') | list -%}
    {%- set is_worth_naming = files and (files | length <= 100 or (files[0].place.has_others and format != 'text')) -%}
    {#- A path with a colon can be named only where nothing in it is escaped, which would make it a glob. -#}
    {%- if is_worth_naming and (files[0].place.may_glob or (files | length == 1 and not (files[0].has_colon and '\\' in paths[0]))) -%}
        {%- set folder = namespace(path=paths[0].rsplit('/', 1)[0] ~ '/', is_common=false) -%}
        {%- for depth in range(paths[0].count('/')) if not folder.is_common -%}
            {%- set outside = [] -%}
            {%- for other in paths if not other.startswith(folder.path) -%}{%- do outside.append(other) -%}{%- endfor -%}
            {%- if outside -%}
                {%- set folder.path = folder.path.rstrip('/').rsplit('/', 1)[0] ~ '/' -%}
            {%- else -%}
                {%- set folder.is_common = true -%}
            {%- endif -%}
        {%- endfor -%}
        {%- set names = [] -%}
        {%- for other in paths -%}{%- do names.append(other[folder.path | length:]) -%}{%- endfor -%}
        {#- Hadoop expands braces that hold a slash in a step of their own, which removes one level of backslashes. -#}
        {%- set choices = names | join(',') -%}
        {%- set choices = modules.re.sub('(?s)\\\\.', '\\\\\\\\\\g<0>', choices) if '/' in choices else choices -%}
        {%- if folder.is_common -%}
            {%- set path = folder.path ~ ('{' ~ choices ~ '}' if names | length > 1 else names[0]) -%}
        {%- endif -%}
    {%- endif -%}
    {#- For a folder, Spark would infer partitions and then skip the files next to them. landing_listing decides which files are read. -#}
    {%- if not files or path == files[0].place.path -%}
        {%- do options.append("recursiveFileLookup 'true'") -%}
    {%- endif -%}
    {%- do return({'path': path, 'options': options | join(', ')}) -%}
{%- endmacro %}

{% macro create_landing_view(format, landing, files) -%}
    {#-
        Creates a temporary view of the files: {name, columns}, or none if Spark cannot infer their columns. Spark infers them once for all
        queries of the view.
    -#}
    {#- Arrivals and inputs are loaded concurrently in one session. -#}
    {%- set name = 'view_of_' ~ landing.setting ~ '_' ~ format -%}
    {%- set reader = _landing_reader(format, landing, files) -%}
    {%- set statement = 'create or replace temporary view ' ~ name ~ ' using ' ~ format
        ~ ' options (path ' ~ sql_text(reader.path) ~ (', ' ~ reader.options if reader.options) ~ ')' -%}
    {%- if files[0].reader == 'python' -%}
        {%- set created = run_query(
            'create or replace temporary view ' ~ name ~ ' as select record.* from ' ~ files[0].view
        ) is not none -%}
    {#- A script cannot catch errors in Parquet footers, because they have no SQLSTATE. EXPLAIN reads only the footers. -#}
    {%- elif format in ['parquet', 'avro'] -%}
        {%- set created = query_error('select * from ' ~ landing_relation(format, landing, files)) is none -%}
        {%- do run_query(statement) if created -%}
    {%- else -%}
        {%- set created = query_or_none(statement) is not none -%}
    {%- endif -%}
    {%- set columns = run_query('describe ' ~ name).rows if created else [] -%}
    {#- A column with that name would hide the file of each row. -#}
    {%- for column in columns if column[0] | lower == '_metadata' -%}{%- do return(none) -%}{%- endfor -%}
    {%- do return({'name': name, 'columns': columns} if created else none) -%}
{%- endmacro %}
