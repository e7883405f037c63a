{% macro with_readability(landing, files) -%}
    {#-
        The files to load now, each with its number and is_readable: whether Spark can read it to its end. A plain text file is always
        readable. Compressed, Parquet and Avro files can be broken, and Hadoop cannot open a local name with a colon. Those files are first
        read all together. If that fails, they are tested in parts, which also separates Parquet files with different column types
        (columnar_groups). A file is broken if the storage returns its bytes but Spark cannot read it. A file that the storage does not
        return is left for the next run.
    -#}
    {%- set suspects, broken, left, kept = [], [], {}, [] -%}
    {%- for file in files -%}
        {%- do file.update({'is_readable': file.reader != 'sql' or not file.plan.get('fault')}) -%}
        {%- if landing.format == 'avro' -%}
            {#- Spark reads all Avro files of a query by the schema of one. -#}
            {%- do file.update({'columns': {'schema': file.plan.get('schema') or file.path}}) -%}
        {%- endif -%}
        {%- if file.plan.get('fault') -%}
            {%- do broken.append(file) -%}
        {%- elif file.reader == 'sql' and (
            landing.format in ['parquet', 'avro'] or modules.re.search('(?i)\\.(gz|gzip|bz2|deflate|snappy|lz4|zstd?)$|:[^/]*$', file.path)
        ) -%}
            {%- do suspects.append(file) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if suspects and columns_read_to_end(landing, suspects) is none -%}
        {#- Spark would truncate types with very many fields, so different types would look equal. -#}
        {%- do set_for_now('spark.sql.debug.maxToStringFields', '1000000') -%}
        {%- for file in unreadable_files(landing, suspects) -%}
            {%- set fault = _storage_fault(landing, file) -%}
            {#- The storage may have recovered since the first try. -#}
            {%- set columns = columns_read_to_end(landing, [file]) if fault is none else none -%}
            {%- set out_of_range = times_out_of_range(landing, file)
            if landing.format == 'parquet' and columns is none and fault != 'unavailable'
                else none -%}
            {%- if columns is not none -%}
                {%- do file.update({'columns': columns} if columns else {}) -%}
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
        {%- do put_back('spark.sql.debug.maxToStringFields') -%}
    {%- endif -%}
    {%- for file in broken -%}
        {%- set outlet = 'resequencer__failure' if landing.setting == 'resequencer__landing' else 'resequencer__rejected_inputs' -%}
        {%- do exceptions.warn(
            landing.setting ~ ': ' ~ file.path ~ ' cannot be read to its end. Only records that are known to be intact are loaded.'
            ~ ' The file becomes a row of ' ~ outlet ~ ', which names the cause.'
        ) -%}
    {%- endfor -%}
    {%- for fault, paths in left.items() -%}
        {%- do _warn_of_unread_files(landing, fault, paths) -%}
        {%- do files[0].place.update({'has_others': true}) -%}
    {%- endfor -%}
    {%- for file in files if file.is_left is not defined -%}{%- do kept.append(dict(file, number=loop.index0)) -%}{%- endfor -%}
    {%- do return(kept) -%}
{%- endmacro %}
