{% macro text_lines(landing, files) -%}
    {#-
        The lines of readable files: file_path, place (ascending along the file), value. A byte order mark is removed.
    -#}
    {%- set is_surveyed = not files | rejectattr('plan') | list -%}
    {%- set sizes = files | map(attribute='size') | unique | join(', ') if is_surveyed else none -%}
    {%- set byte_order_mark = '\ufeff' -%}
    {#- Spark would start a task, and write a file, for every 32 small files. -#}
    {%- set tasks = 16 + files | length // 2000 + files | map(attribute='size') | map('int') | sum // 2 ** 26 %}

    select{% if files | length > 1000 %} /*+ coalesce({{ tasks }}) */{% endif %}
        _metadata.file_path as file_path,
        {%- if sizes %}
        {#- Spark lists the files again. Lines that Python has not surveyed may be unfinished. #}
        if(
            _metadata.file_size in ({{ sizes }}),
            {{ place_in_file() }},
            raise_error(
                _metadata.file_path || ' has changed during the run. Nothing is loaded, and the next run reads it.'
            )
        ) as place,
        {%- else %}
        {{ place_in_file() }} as place,
        {%- endif %}
        {%- if landing.format == 'text' %}
        value
        {%- else %}
        case when startswith(value, '{{ byte_order_mark }}') then substr(value, 2) else value end as value
        {%- endif %}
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
    {{ format }}.`{{ reader.path.replace('`', '``') }}`
    {%- if reader.options %} with ({{ reader.options }}){% endif %}
{%- endmacro %}

{% macro _landing_reader(format, landing, files=none) -%}
    {#-
        The {path, options} with which Spark's file source `format` reads the landing place. With `files`, it reads
        those files and any that a glob cannot exclude, so also filter by _metadata.file_path. A file that is marked as
        broken (flag_corrupt_files) is read up to the fault. Any other broken file is an error.
    -#}
    {%- set options = _file_source_options(format, landing, files) -%}
    {%- set path = _path_of_files(format, files) if files else landing.path -%}

    {#-
        For a folder, Spark would infer partitions and then skip the files next to them. landing_listing decides which
        files are read.
    -#}
    {%- if not files or path == files[0].place.path -%}
        {%- do options.append("recursiveFileLookup 'true'") -%}
    {%- endif -%}
    {%- do return({'path': path, 'options': options | join(', ')}) -%}
{%- endmacro %}

{% macro _file_source_options(format, landing, files) -%}
    {#- A list of SQL options for `format`. If it is not the landing's format, only some of the user's apply. -#}
    {%- set broken = (files or []) | selectattr('is_readable', 'defined') | rejectattr('is_readable') | list -%}
    {%- set options = ["ignoreCorruptFiles 'true'"] if broken else [] -%}
    {%- do options.append("`parquet.page.verify-checksum.enabled` 'true'") if format == 'parquet' -%}
    {#- Keep the columns that only some Parquet files have. -#}
    {%- if format == 'parquet' and 'mergeschema' not in (landing.options | map('lower') | list) -%}
        {%- do options.append("mergeSchema 'true'") -%}
    {%- endif -%}

    {%- set shared = ['pathglobfilter', 'modifiedbefore', 'modifiedafter', 'ignoremissingfiles', 'ignorecorruptfiles']
        + (['linesep', 'encoding', 'wholetext'] if format == 'text' else []) -%}
    {%- for option in landing.options if option | lower not in ['recursivefilelookup', 'basepath'] -%}
        {%- if format == landing.format or option | lower in shared -%}
            {%- do options.append(option ~ ' ' ~ option_literal(landing, option, landing.options[option])) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(options) -%}
{%- endmacro %}

{% macro _path_of_files(format, files) -%}
    {#-
        A glob that names the files, or else the path of their whole place.

        Naming a few new files spares Spark the listing of all old ones; naming many costs a task each. Where Spark
        takes columns from the files, many are named too if the place holds files that are not to be read.
    -#}
    {%- set place = files[0].place -%}
    {%- set paths = files | map(attribute='glob') | list -%}
    {%- set is_worth_naming = files | length <= 100 or (place.has_others and format != 'text') -%}
    {#- A path with a colon can be named only where nothing in it is escaped, which would make it a glob. -#}
    {%- set can_name = place.may_glob or (files | length == 1 and not (files[0].has_colon and '\\' in paths[0])) -%}
    {%- if not (is_worth_naming and can_name) -%}
        {%- do return(place.path) -%}
    {%- endif -%}

    {#- The deepest folder that contains all files. -#}
    {%- set folder = namespace(path=paths[0].rsplit('/', 1)[0] ~ '/', is_common=false) -%}
    {%- for depth in range(paths[0].count('/')) if not folder.is_common -%}
        {%- set outside = [] -%}
        {%- for path in paths if not path.startswith(folder.path) -%}{%- do outside.append(path) -%}{%- endfor -%}
        {%- if outside -%}
            {%- set folder.path = folder.path.rstrip('/').rsplit('/', 1)[0] ~ '/' -%}
        {%- else -%}
            {%- set folder.is_common = true -%}
        {%- endif -%}
    {%- endfor -%}

    {%- if not folder.is_common -%}
        {%- do return(place.path) -%}
    {%- endif -%}

    {%- set names = [] -%}
    {%- for path in paths -%}{%- do names.append(path[folder.path | length:]) -%}{%- endfor -%}
    {#- Hadoop expands braces that hold a slash in a step of their own, which removes one level of backslashes. -#}
    {%- set choices = names | join(',') -%}
    {%- set choices = modules.re.sub('(?s)\\\\.', '\\\\\\\\\\g<0>', choices) if '/' in choices else choices -%}
    {%- do return(folder.path ~ ('{' ~ choices ~ '}' if names | length > 1 else names[0])) -%}
{%- endmacro %}

{% macro create_landing_view(format, landing, files) -%}
    {#-
        Creates a temporary view of the files: {name, columns}, or none if Spark cannot infer their columns. Spark
        infers them once for all queries of the view.
    -#}
    {#- Arrivals and inputs are loaded concurrently in one session. -#}
    {%- set name = 'view_of_' ~ landing.setting ~ '_' ~ format -%}
    {%- set reader = _landing_reader(format, landing, files) -%}
    {%- set statement -%}
        create or replace temporary view {{ name }}
        {%- if files[0].reader == 'python' %}
        as select record.* from {{ files[0].view }}
        {%- else %}
        using {{ format }}
        options (path {{ sql_text(reader.path) }}{{ ', ' ~ reader.options if reader.options }})
        {%- endif -%}
    {%- endset -%}

    {%- if files[0].reader == 'python' -%}
        {%- set created = run_query(statement) is not none -%}
    {%- elif format in ['parquet', 'avro'] -%}
        {#-
            A script cannot catch errors in Parquet footers, because they have no SQLSTATE. EXPLAIN reads only the
            footers.
        -#}
        {%- set query -%}
            select * from {{ landing_relation(format, landing, files) }}
        {%- endset -%}
        {%- set created = query_error(query) is none -%}
        {%- do run_query(statement) if created -%}
    {%- else -%}
        {%- set created = query_or_none(statement) is not none -%}
    {%- endif -%}

    {%- set columns = run_query('describe ' ~ name).rows if created else [] -%}
    {#- A column with that name would hide the file of each row. -#}
    {%- for column in columns if column[0] | lower == '_metadata' -%}{%- do return(none) -%}{%- endfor -%}
    {%- do return({'name': name, 'columns': columns} if created else none) -%}
{%- endmacro %}
