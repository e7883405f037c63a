{% macro check_landing(landing, model) -%}
    {#-
        Stops the run if a place for files cannot be listed. A place in which Spark finds no path is fine once the
        manifest in `model` has a file from there. Before that, the path may be mistyped: a folder is an error, and a
        glob is a warning.
    -#}
    {%- do _check_landing_encoding(landing) -%}
    {%- do _check_checksum_option(landing) if landing.protocol == 'fix' -%}
    {%- if landing.protocol and not has_python() and flags.WHICH in ['run', 'build'] -%}
        {%- do setting_error(
            landing.setting ~ '.format', 'is ' ~ landing.protocol ~ ', which needs the Python readers',
            'use the adapter sparksession, or read finished files as text (' ~ manual_page('ledger/files') ~ '#hl7-and-fix)'
        ) -%}
    {%- endif -%}
    {%- set place = landing_place(landing) -%}
    {%- do _check_is_no_table(landing) if landing.format == 'parquet' -%}
    {%- do _check_java_locale(landing) if place.folder.scheme == 'file' and not place.obstacles -%}

    {#- Spark lists all files to check the options. A readable folder without options needs no check. -#}
    {%- set is_plain = place.folder.scheme == 'file' and not place.is_glob and not landing.options -%}
    {%- if is_plain and has_python() and adapter.is_local_folder(place.folder.path) -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set query -%}
        select 1 as listed from ({{ landing_listing(landing, place) }}) limit 0
    {%- endset -%}
    {%- if listing_rows(landing, place, query) is none and not _has_read_from_place(place, model) -%}
        {%- if place.is_glob -%}
            {%- do exceptions.warn(
                landing.setting ~ '.path is ' ~ landing.path
                ~ ', which matches nothing, and no file has been read from there yet. Check the path.'
            ) -%}
        {%- elif not place.obstacles.get('detour') -%}
            {%- do setting_error(
                landing.setting,
                'cannot be read: ' ~ landing.path ~ ' does not exist',
                'use an existing folder, file or glob'
            ) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_landing_encoding(landing) -%}
    {%- for name, value in lowercase_options(landing).items()
        if name in ['encoding', 'charset'] and has_python() and not adapter.is_encoding(value) -%}
        {%- do setting_error(
            landing.setting ~ '.options.' ~ name,
            'is ' ~ value | tojson,
            'use the name of an encoding, such as UTF-8, UTF-16 or windows-1252'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_checksum_option(landing) -%}
    {%- set value = lowercase_options(landing).get('verifychecksum', 'true') -%}
    {%- if value | lower not in ['true', 'false'] -%}
        {%- do setting_error(landing.setting ~ '.options.verifyChecksum', 'is ' ~ value | tojson, 'use true or false') -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_java_locale(landing) -%}
    {#- Spark replaces the variable. The bundled adapter gives its own Java a locale. -#}
    {%- if run_query("select '${system:sun.jnu.encoding}'").rows[0][0] == 'ANSI_X3.4-1968' -%}
        {%- do exceptions.warn(
            landing.setting ~ ': Java has no locale, so it skips files whose names are not ASCII.'
            ~ ' Start Spark with LC_ALL=C.UTF-8.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _has_read_from_place(place, model) -%}
    {#- Whether the manifest in `model` has a file from the landing place. -#}
    {%- set manifest = model_relation(model) -%}
    {%- if manifest is none -%}
        {%- do return(false) -%}
    {%- endif -%}

    {%- set pattern = modules.re.escape(place.folder.path) ~ place.glob ~ '(?:/|$)' -%}
    {%- set query -%}
        select 1
        from {{ manifest }}
        where kind = 'file' and {{ decoded_path('file_path') }} rlike {{ sql_text(pattern) }}
        limit 1
    {%- endset -%}
    {%- do return(run_query(query).rows | length > 0) -%}
{%- endmacro %}

{% macro _check_is_no_table(landing) -%}
    {#- The folder of a table also has the files of deleted and rewritten rows. The path may name a part of it. -#}
    {%- set fixed = modules.re.match('(?:[^\\\\{}*?\\[\\]]*(?:/|$))?', landing.path).group() -%}
    {%- set folder = modules.re.sub('(/[^/]+=[^/]*)*/*$', '', fixed) -%}
    {%- set metadata_paths = {
        'Delta': folder ~ '/_delta_log',
        'Hudi': folder ~ '/.hoodie/hoodie.properties',
        'Iceberg': folder.removesuffix('/data') ~ '/metadata/*.metadata.json',
    } -%}
    {%- set is_arrivals = landing.setting == 'resequencer__landing' -%}
    {%- set table_setting = 'resequencer__arrivals_relation' if is_arrivals else landing.setting ~ '.relation' -%}

    {%- for kind, path in metadata_paths.items() if folder -%}
        {%- set query -%}
            select path from binaryFile.{{ quoted_name(path) }}
        {%- endset -%}
        {%- if query_error(query) is none -%}
            {%- do setting_error(
                landing.setting ~ '.format',
                'is parquet, but ' ~ folder ~ ' is a table in the ' ~ kind
                    ~ ' format, whose files include deleted rows',
                'use {format: delta, path: ' ~ folder ~ '}' if kind == 'Delta' and is_arrivals
                    else "register the table in Spark's catalog, and name it in " ~ table_setting
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro check_records_expression(landing) -%}
    {#- Stops the run unless resequencer__landing.records gives an array of strings from `value`. -#}
    {%- set query -%}
        select array_append({{ landing.records }}, 'text') from (select cast(null as string) as value)
    {%- endset -%}
    {%- set problem = query_error(query) if landing.records is not none else none -%}

    {%- if problem is not none -%}
        {%- do setting_error(
            landing.setting ~ '.records',
            'is ' ~ var('resequencer__landing').records ~ ': ' ~ problem,
            "use a SQL expression that splits value into an array of strings, such as {{ hl7_messages('value') }}"
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro check_input(input) -%}
    {#- Checks that Spark can read an input (input_setting), and that the input has the required columns. -#}
    {%- if input.relation is none -%}
        {%- do check_landing(input, 'resequencer__inputs') -%}
    {%- else -%}
        {%- set wanted = ['message_id', 'outcome', 'at'] if input.setting == 'resequencer__deliveries'
            else ['action_id', 'action', 'ruleset', 'sequence_id', 'at'] -%}
        {%- set query -%}
            select `{{ wanted | join('`, `') }}` from {{ input.relation }}
        {%- endset -%}
        {%- set problem = query_error(query) -%}

        {%- if problem is not none -%}
            {%- do setting_error(
                input.setting ~ '.relation',
                'cannot be read: ' ~ problem,
                'use an existing table or view with the columns ' ~ wanted | join(', ')
            ) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}
