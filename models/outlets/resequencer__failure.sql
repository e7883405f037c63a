{%- set has_arrivals = arrivals_table_name() is none -%}
{%- set has_files = has_arrivals and settings().landing.format != 'kafka' -%}
{%- set has_rows = has_files and settings().landing.format in ['parquet', 'avro'] -%}
{% if has_arrivals %}
-- depends_on: {{ ref('resequencer__arrivals') }}
{% endif %}
with ledger as (

    select * from {{ with_contents(ref('resequencer__ledger')) }}

),

raised as (

    -- One row per expression and input values that caused a Spark error, with the error message.
    select
        detail as computed,
        any_value(raw_record) as message
    from {{ ref('resequencer__ledger') }}
    where disposition = 'raised'
    group by detail

),

{% if has_files %}
files as (

    -- One row per file that was read. Files from earlier releases are left out, so that their failures keep their text.
    select
        intake,
        any_value(coalesce(try_url_decode(replace(file_path, '+', '%2B')), file_path)) as file_path,
        any_value(from_json(read_state, 'members array<struct<place: bigint, name: string>>').members) as members,
        any_value({{ '1' if has_rows else "cast(get_json_object(read_state, '$.first_line') as bigint)" }}) as first_line
    from {{ ref('resequencer__arrivals') }}
    where kind = 'file' and ingested_at is not null
    group by intake

),

counted as (

    -- One row per record of a file that has failures. A clean file stores no lines, because each of its lines is a record.
    select
        arrivals.intake,
        arrivals.place,
        arrivals.line,
        row_number() over (partition by arrivals.intake order by arrivals.place) - 1 as records_before
    from {{ ref('resequencer__arrivals') }} as arrivals
    left semi join {{ ref('resequencer__ledger') }} as failed on arrivals.intake = failed.intake and failed.disposition = 'failure'
    where arrivals.kind = 'record'

),

record_lines as (

    -- The grouping shows Spark that the key is unique. So a query without `detail` skips the count.
    select
        counted.intake,
        counted.place,
        min(try_element_at(filter(files.members, one -> one.place <= counted.place % 4294967296), -1).name) as member,
        min(coalesce(counted.line, files.first_line + counted.records_before)) as line
    from counted
    inner join files on counted.intake = files.intake
    group by counted.intake, counted.place

),

{% endif %}
explained as (

    select
        ledger.*,
        {% if has_files -%}
        -- A record that cannot be read at all names its file already, with the line.
        case
            when ledger.reason not in ('last_conflict', 'expired', 'dropped') and not contains(ledger.detail, ' (file ')
                then concat(
                    ' (file ', files.file_path, coalesce('/' || record_lines.member, ''),
                    coalesce(', {{ 'row' if has_rows else 'line' }} ' || record_lines.line, ''), ')'
                )
        end as in_file,
        {% endif -%}
        raised.message
    from ledger
    {% if has_files -%}
    left join files on ledger.intake = files.intake
    left join record_lines on ledger.intake = record_lines.intake and ledger.place = record_lines.place
    {% endif -%}
    left join raised on ledger.detail = raised.computed
    where ledger.disposition = 'failure'

),

final as (

    select
        {{ outlet_columns() }},
        settled_at as failed_at,
        reason,
        concat(detail, coalesce(concat(': ', message), ''){{ ", coalesce(in_file, '')" if has_files }}) as detail,
        raw_record
    {{- and_passthrough_columns() }}
    from explained

)

select * from final
