{% macro store_and_check_expression_errors() -%}
    {#-
        Fails the run if more than resequencer__max_undecodable of its records caused a Spark error, because then an
        expression in resequencer__columns is probably wrong. The batch stays committed: those records are failures, the
        others are processed, and the next run continues after them. A rebuild does not fail again. Spark's messages are
        stored by _store_error_messages.
    -#}
    {%- set batch = current_batch() -%}
    {%- set columns = computed_columns() -%}
    {%- if execute and not batch.is_idle and columns -%}
        {%- set is_raised = _is_expression_failure(batch, columns) -%}
        {%- set counts = run_query(_expression_error_counts(is_raised)).rows -%}

        {%- do _store_error_messages(batch, is_raised) if counts -%}
        {%- do _check_expression_error_count(counts[0], is_raised) if counts and not batch.is_rebuild -%}
    {%- endif -%}
{%- endmacro %}

{% macro _is_expression_failure(batch, columns) -%}
    {#- SQL over the ledger: whether a record of the batch has caused a Spark error in one of the columns. -#}
    disposition = 'failure'
    and batch_group = {{ batch.number }}
    and reason = 'undecodable'
    and (
        {%- for column in columns %}
        {{ 'or ' if not loop.first }}startswith(detail, {{ sql_text(column ~ expression_error_phrase()) }})
        {%- endfor %}
    )
{%- endmacro %}

{% macro _expression_error_counts(is_raised) -%}
    {#- A query with one row per column that has errors. The column with the most comes first. -#}
    select *, cast(sum(raised) over ({{ one_partition('raised') }}) as string) as all_raised
    from (
        select
            split_part(detail, ' ', 1) as raised_column,
            count(*) as raised,
            min_by(detail, struct(intake, place))
        from {{ this }}
        where {{ is_raised }}
        group by 1
    )
    order by raised desc
{%- endmacro %}

{% macro _check_expression_error_count(commonest, is_raised) -%}
    {#- Stops the run if there are too many errors. `commonest` is the first row of _expression_error_counts. -#}
    {%- set column, error_count, first_detail, total = commonest -%}
    {%- if total | int > settings().max_undecodable -%}
        {%- set query -%}
            select left(raw_record, 500)
            from {{ with_contents(this, readable_relation('int_resequencer__forwarded')) }}
            where {{ is_raised }} and detail = {{ sql_text(first_detail) }}
            order by intake, place
            limit 1
        {%- endset -%}
        {%- set first_record = run_query(query).rows[0][0] -%}
        {%- set has_view = readable_relation('resequencer__failure') is not none -%}

        {%- do setting_error(
            'resequencer__columns.' ~ column,
            'raises an error on ' ~ error_count ~ ' records of this run (all columns: ' ~ total
            ~ '), more than resequencer__max_undecodable, which is ' ~ settings().max_undecodable
            ~ '. These records are in resequencer__failure '
            ~ ('now' if has_view else 'once the next run has created that view')
            ~ '. All other records were processed, and the next run continues after them.'
            ~ ' The first error: ' ~ first_detail ~ '; the record: ' ~ first_record,
            'correct the expression and run with --full-refresh, which reads all records again'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _store_error_messages(batch, is_raised) -%}
    {#-
        Stores Spark's error messages for a batch's failures as `raised` rows of the ledger. resequencer__failure
        appends them to `detail`. This happens after the commit, because an error that a query catches leaves no
        message. At most 100 details get a message, and none do if the run is killed first. `is_raised` is the SQL
        condition that selects those failures.
    -#}
    {%- set arrivals = readable_relation('resequencer__arrivals') if settings().arrivals_relation is none else none -%}
    {%- set fields = known_fields(arrivals) -%}
    {%- set query -%}
        select detail, left(any_value(raw_record), 10000)
        from {{ with_contents(this, readable_relation('int_resequencer__forwarded')) }}
        where {{ is_raised }}
        group by detail
        order by detail
        limit 100
    {%- endset -%}

    {%- set notes = [] -%}
    {%- for detail, raw_record in run_query(query).rows -%}
        {%- set message = _spark_error_message(detail, raw_record, fields) -%}
        {%- do notes.append((detail, message)) if message is not none -%}
    {%- endfor -%}
    {%- do run_query(_raised_rows_statement(batch, notes)) if notes -%}
{%- endmacro %}

{% macro _raised_rows_statement(batch, notes) -%}
    {#- The statement that adds a `raised` row for each pair of a detail and Spark's message. -#}
    insert into {{ this }} by name
    select
        {{ ledger_row({
            'disposition': "'raised'",
            'batch_id': 'cast(' ~ batch.number ~ ' as bigint)',
            'detail': 'detail',
            'raw_record': 'message',
        }) }}
    from values
        {%- for detail, message in notes %}
        ({{ sql_text(detail) }}, {{ sql_text(message) }}){{ ',' if not loop.last }}
        {%- endfor %}
        as notes (detail, message)
{%- endmacro %}

{% macro _spark_error_message(detail, raw_record, fields) -%}
    {#-
        Spark's own error message for the expression and values in a failure's detail (macro _expression_error_detail).
        None if the values were too long to be stored, or do not cause the error alone. Spark evaluates constants while
        planning, and EXPLAIN returns the resulting error. `fields` are the fields that records are decoded with.
    -#}
    {%- set pattern = '(?s)(\\w+)' ~ expression_error_phrase() ~ '(.*?)(?:, where (\\{.*\\}))?$' -%}
    {%- set match = modules.re.match(pattern, detail) -%}
    {%- set column, expression, values = match.groups() if match else (none, none, none) -%}
    {%- if column not in computed_columns() or expression != settings().written_columns[column] -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set types = {} -%}
    {%- for name in referenced_fields(fields, column) -%}
        {%- do types.update({quoted_name(name): fields[name]}) -%}
    {%- endfor -%}
    {%- set type = struct_type_of(types) -%}

    {#-
        The macro _expression_error_detail writes the values with different options from those of a table row
        (parse_table_row).
    -#}
    {%- set query -%}
        select to_json(struct(({{ with_null_key_checks(settings().columns[column]) }}) as value))
        from (
            select record.*, _raw, _raw_file, now() as _raw_ingested_at
            from (
                select
                    from_json({{ sql_text(values or '{}') }}, {{ sql_text(type) }}, map('timeZone', 'UTC')) as record,
                    {{ sql_text(raw_record) }} as _raw,
                    '' as _raw_file
            )
        )
    {%- endset -%}

    {#- An error of SQLSTATE class 42 comes from this query, not from the values. -#}
    {%- set error = query_error(query) -%}
    {%- do return(error.split('== SQL')[0] | trim if error is not none and 'SQLSTATE: 42' not in error else none) -%}
{%- endmacro %}
