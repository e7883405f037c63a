{% macro landing_reader(format, landing, files=none) -%}
    {#-
        The {path, options} with which Spark's file source `format` reads the landing place. With `files`, it reads those files and any that
        a glob cannot exclude, so also filter by _metadata.file_path. A file that is marked as broken (with_readability) is read up to the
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
