{% macro set_aside_hashes() -%}
    {#- The records that are set aside: {Spark error: [record hash]}. No query runs if the lake has none. -#}
    {%- set table = set_aside_table() if execute else none -%}
    {%- set aside = {} -%}
    {%- if table is not none and load_relation(table) is not none -%}
        {%- for row in run_query('select distinct detail, cast(record_hash as string) from ' ~ table ~ ' order by all').rows -%}
            {%- do aside.setdefault(row[0], []).append(row[1]) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return(aside) -%}
{%- endmacro %}

{% macro set_aside_table() -%}
    {#-
        The table that lists the records that were set aside (set_records_aside). It is not a model, so it exists only after the first such
        record, and a rebuild does not empty it.
    -#}
    {%- set records = graph.nodes['model.resequencer.stg_resequencer__records'] -%}
    {%- do return(
        api.Relation.create(database=records.database, schema=records.schema, identifier='resequencer__set_aside', type='table')
    ) -%}
{%- endmacro %}

{% macro record_hash() -%}
    {#- SQL for the number that identifies a record that is set aside: a hash of its file (or cursor) and its text. -#}
    {%- do return('xxhash64(intake, raw_record)') -%}
{%- endmacro %}

{% macro raw_records(arrivals) -%}
    {#-
        A relation of the records before decoding: intake_cursor, intake, place, file_path, raw_record. `arrivals` is the table
        resequencer__arrivals, or none if an existing table is read in place.
    -#}
    {%- set checked = settings() -%}
    {%- set cursor, fields = checked.arrivals_cursor, record_fields() -%}
    (
        {% if checked.arrivals_relation is none -%}
        select intake as intake_cursor, intake, place, file_path, make_valid_utf8(raw_record) as raw_record
        from {{ arrivals }}
        where kind = 'record'
        {%- else -%}
        select
            {{ cursor }} as intake_cursor,
            {{ cursor_as_bigint(cursor, fields) }} as intake,
            xxhash64({{ as_json('struct(*)') }}) as place,
            cast(null as string) as file_path,
            {{ as_json('struct(*)') }} as raw_record
        from {{ checked.arrivals_relation }}
        where not ({{ lacks_cursor(cursor, fields) }})
        {%- endif %}
    ) as raw_records
{%- endmacro %}
