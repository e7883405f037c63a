{% macro and_set_aside_records(arrivals) -%}
    {#-
        The end of the decoder's query, if records are set aside for errors that SQL cannot catch. It replaces them with rows that name
        the error. Spark pushes the filter down to the scan, and never decodes them.
    -#}
    {%- set aside = set_aside_hashes() -%}
    {%- set place = 'xxhash64(place, row_number() over (partition by intake_cursor, place order by place))' if _numbers_copies()
        else 'place' -%}
    {{ _without_set_aside(aside) if not _numbers_copies() }}
    {%- for detail, hashes in aside.items() %}
    union all
    select
        intake_cursor, intake, {{ place }} as place, raw_record, {{ sql_text(detail) }} as undecodable,
        {{ default__generated_message_id('raw_record, intake, ' ~ place) }} as message_id,
        null as sequence_id, null as sequence_number, null as sequence_total, false as is_last, null as arrived_at,
        null as arrived_at_text, null as message_type, null as properties,
        {{ 'file_path, null as parts, false as has_invalid_parts,' if has_subscriptions() }}
        null as body{{ and_passthrough('null as passthrough') }}
    from {{ raw_records(arrivals) }}
    where {{ record_hash() }} in ({{ hashes | join(', ') }})
    {%- endfor %}
{%- endmacro %}

{% macro with_numbered_copies(records) -%}
    {#- With subscriptions, identical rows of a table are separate messages. Each copy after the first gets a different place. -#}
    {%- if not _numbers_copies() -%}{{- return(records) -}}{%- endif -%}
    (
        select
            * except (place, nth),
            case when nth = 1 then place else xxhash64(place, nth) end as place
        from (
            select *, row_number() over (partition by intake_cursor, place order by intake_cursor) as nth
            from {{ records }}
            {{ _without_set_aside(set_aside_hashes()).replace('raw_record', '_raw') }}
        ) as of_equals
    ) as placed
{%- endmacro %}

{% macro _numbers_copies() -%}
    {#- Spark pushes no filter past the window that numbers identical rows. So the search for bad records leaves it out. -#}
    {%- do return(has_subscriptions() and settings().arrivals_relation is not none and not run_cache().get('is_searching')) -%}
{%- endmacro %}

{% macro _without_set_aside(aside) -%}
    {%- do return('where ' ~ record_hash() ~ ' not in (' ~ aside.values() | sum(start=[]) | join(', ') ~ ')' if aside else '') -%}
{%- endmacro %}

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
            {{ comparable_cursor() }} as intake_cursor,
            {{ cursor_as_bigint(cursor, fields) }} as intake,
            xxhash64({{ as_json('struct(*)') }}) as place,
            cast(null as string) as file_path,
            {{ as_json('struct(*)') }} as raw_record
        from {{ checked.arrivals_relation }}
        where not ({{ lacks_cursor(cursor, fields) }})
        {%- endif %}
    ) as raw_records
{%- endmacro %}
