{% macro flag_corrupt_files(landing, files) -%}
    {#-
        The files to load now, each with its number and is_readable: whether Spark can read it to its end. A plain text
        file is always readable. Compressed, Parquet and Avro files can be broken, and Hadoop cannot open a local name
        with a colon. Those files are first read all together. If that fails, they are tested in parts, which also
        separates Parquet files with different column types (columnar_groups). A file is broken if the storage returns
        its bytes but Spark cannot read it. A file that the storage does not return is left for the next run.
    -#}
    {%- set compressed_or_colon = '(?i)\\.(gz|gzip|bz2|deflate|snappy|lz4|zstd?)$|:[^/]*$' -%}
    {%- set suspects, broken, left = [], [], {} -%}
    {%- for file in files -%}
        {%- do file.update({'is_readable': file.reader != 'sql' or not file.plan.get('fault')}) -%}
        {%- if landing.format == 'avro' -%}
            {#- Spark reads all Avro files of a query by the schema of one. -#}
            {%- do file.update({'columns': {'schema': file.plan.get('schema') or file.path}}) -%}
        {%- endif -%}
        {%- if file.plan.get('fault') -%}
            {%- do broken.append(file) -%}
        {%- elif file.reader == 'sql' and (
            landing.format in ['parquet', 'avro'] or modules.re.search(compressed_or_colon, file.path)
        ) -%}
            {%- do suspects.append(file) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- if suspects and _columns_if_readable(landing, suspects) is none -%}
        {%- set faults = _flag_suspect_files(landing, suspects) -%}
        {%- do broken.extend(faults.broken) -%}
        {%- do left.update(faults.left) -%}
    {%- endif -%}

    {%- do _warn_of_broken_files(landing, broken) if broken -%}
    {%- for fault, paths in left.items() -%}
        {%- do warn_of_unread_files(landing, fault, paths) -%}
        {%- do files[0].place.update({'has_others': true}) -%}
    {%- endfor -%}

    {%- set kept = [] -%}
    {%- for file in files if file.is_left is not defined -%}
        {%- do kept.append(dict(file, number=loop.index0)) -%}
    {%- endfor -%}
    {%- do return(kept) -%}
{%- endmacro %}

{% macro _flag_suspect_files(landing, files) -%}
    {#-
        Tests files that Spark cannot read together, and stores the result in each file. Returns:
          broken  the files that cannot be read to their end
          left    {storage fault: paths} of the files that are left for the next run
    -#}
    {%- set broken, left = [], {} -%}
    {#- Spark would truncate types with very many fields, so different types would look equal. -#}
    {%- do override_spark_conf({'spark.sql.debug.maxToStringFields': '1000000'}) -%}

    {%- for file in _find_corrupt_files(landing, files) -%}
        {%- set fault = _storage_fault(landing, file) -%}
        {#- The storage may have recovered since the first try. -#}
        {%- set columns = _columns_if_readable(landing, [file]) if fault is none else none -%}
        {%- set may_be_out_of_range = landing.format == 'parquet' and columns is none and fault != 'unavailable' -%}
        {%- set out_of_range = plan_out_of_range_times(landing, file) if may_be_out_of_range else none -%}

        {%- if columns is not none -%}
            {%- do file.update({'columns': columns}) if columns -%}
        {%- elif out_of_range is not none -%}
            {%- do file.update({'out_of_range': out_of_range}) -%}
        {%- elif fault is not none -%}
            {%- do file.update({'is_left': true}) -%}
            {%- do left.setdefault(fault, []).append(file.path) -%}
        {%- else -%}
            {%- do file.update({'is_readable': false}) -%}
            {%- do broken.append(file) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- do restore_spark_conf(['spark.sql.debug.maxToStringFields']) -%}
    {%- do return({'broken': broken, 'left': left}) -%}
{%- endmacro %}

{% macro _warn_of_broken_files(landing, files) -%}
    {%- set is_arrivals = landing.setting == 'resequencer__landing' -%}
    {%- set outlet = 'resequencer__failure' if is_arrivals else 'resequencer__rejected_inputs' -%}
    {%- for file in files -%}
        {%- do exceptions.warn(
            landing.setting ~ ': ' ~ file.path ~ ' cannot be read to its end.'
            ~ ' Only records that are known to be intact are loaded.'
            ~ ' The file becomes a row of ' ~ outlet ~ ', which names the cause.'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _find_corrupt_files(landing, files) -%}
    {#-
        Finds the broken files among files that Spark cannot read together, by splitting the list recursively. The
        Parquet files of a readable part get that part's `columns`, because Spark may be unable to read them together
        with files of other types (columnar_groups).
    -#}
    {%- set unreadable = [] -%}
    {%- if files | length == 1 -%}
        {%- do return(files) -%}
    {%- endif -%}

    {#- Eight parts: with few bad files little is read twice, with many the number of tries stays small. -#}
    {%- for part in files | batch([(files | length / 8) | round(0, 'ceil') | int, 1] | max) -%}
        {%- set columns = _columns_if_readable(landing, part) -%}
        {%- if columns is none -%}
            {%- do unreadable.extend(_find_corrupt_files(landing, part)) -%}
        {%- endif -%}
        {%- for file in part if columns -%}{%- do file.update({'columns': columns}) -%}{%- endfor -%}
    {%- endfor -%}
    {%- do return(unreadable) -%}
{%- endmacro %}

{% macro _columns_if_readable(landing, files) -%}
    {#-
        Tests whether Spark can read all the files to their end. Returns none if it cannot, and for Parquet the columns,
        {name: type}. A SQL script catches the error, because a failed statement would stop the run. A fault must be an
        error here, whatever the session's settings are.
    -#}
    {%- set landing = landing.copy() -%}
    {%- do landing.update({'options': dict(landing.options, ignoreCorruptFiles=false)}) -%}
    {%- if landing.format == 'parquet' -%}
        {%- set view = create_landing_view('parquet', landing, files) -%}
        {%- if view is none -%}
            {%- do return(none) -%}
        {%- endif -%}

        {%- set columns = {} -%}
        {%- for column in view.columns -%}{%- do columns.update({column[0]: column[1]}) -%}{%- endfor -%}
        {%- set relation = landing_relation('parquet', landing, files) -%}
        {%- do return(columns if can_read_every_value(relation, columns, files) else none) -%}
    {%- endif -%}

    {%- set query -%}
        {%- if landing.format == 'avro' -%}
            select sum(length(raw_record)) as n from ({{ columnar_records(landing, files) }})
        {%- else -%}
            select count(*) as n
            from {{ landing_relation('text', landing, files) }}
            where _metadata.file_path in ({{ file_paths(files) }})
        {%- endif -%}
    {%- endset -%}
    {%- do return({} if query_or_none(query) is not none else none) -%}
{%- endmacro %}

{% macro can_read_every_value(relation, columns, files) -%}
    {#-
        Whether Spark can read every value of Parquet files, given as a relation of {name: type}. A plain count would
        read only the footers.
    -#}
    {%- set query -%}
        select
            count_if(
                false
                {%- for name, type in columns.items() %}
                {%- if '<' in type %}
                {#- For a struct, Spark would read only one field. #}
                or to_json(struct({{ quoted_name(name) }})) is null
                {%- else %}
                or {{ quoted_name(name) }} is null
                {%- endif %}
                {%- endfor %}
            ) as n
        from {{ relation }}
        where _metadata.file_path in ({{ file_paths(files) }})
    {%- endset -%}
    {%- do return(query_or_none(query) is not none) -%}
{%- endmacro %}

{% macro _storage_fault(landing, file) -%}
    {#-
        Whether the storage may be why a file could not be read: `unavailable` if it does not return the file's bytes,
        `too_large` if Spark would need too much memory to test that, and otherwise none.
    -#}
    {#- Hadoop never opens a local file with a colon in its name. -#}
    {%- if modules.re.match('file:.*:[^/]*$', file.path) -%}
        {%- do return(none) -%}
    {%- elif file.size | int > 128 * 1024 * 1024 -%}
        {%- do return('too_large') -%}
    {%- endif -%}

    {%- set query -%}
        select 1 as is_whole
        from {{ landing_relation('binaryFile', landing, [file]) }}
        where _metadata.file_path = {{ sql_text(file.path) }} and length(content) = {{ file.size }}
    {%- endset -%}
    {%- do return(none if query_or_none(query) else 'unavailable') -%}
{%- endmacro %}
