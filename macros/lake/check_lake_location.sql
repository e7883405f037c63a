{% macro check_lake_location() -%}
    {#-
        Stops the run if a lake was copied or moved with its metastore, which still names the old folders. SQL cannot change the location
        of a schema in Hive 2. The bundled adapter has corrected an embedded metastore by now (metastore.py).
    -#}
    {%- set warehouse = (session_setting('spark.sql.warehouse.dir') or '').rstrip('/') -%}
    {%- set table = model_relation('resequencer__ledger') or model_relation('resequencer__arrivals') -%}
    {%- if table is not none and warehouse.startswith('file:') -%}
        {%- set own, listed = warehouse ~ '/' ~ table.schema | lower ~ '.db', _schema_folders(table.schema) -%}
        {%- if listed and listed[0].startswith('file:') and own.replace('///', '/') not in listed | map('replace', '///', '/')
            and query_error('select 1 from delta.' ~ quoted_name(own ~ '/' ~ table.identifier | lower)) is none -%}
            {%- do setting_error(
                'The lake', 'has been copied or moved to ' ~ own ~ ', but its catalog still names ' ~ listed[0],
                'call resequencer status --target embedded once, which corrects the catalog. Or remove the metastore\'s folder from the'
                ' copy, and the next run registers the tables again. Nothing has been written'
            ) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}
