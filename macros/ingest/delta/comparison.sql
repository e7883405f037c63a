{% macro rows_not_in(current, earlier, version) -%}
    {#-
        The query of the rows that one relation has and an earlier one lacks, for delta_records. Equal rows are counted.
        Only shared columns are compared, so a model can gain, lose or reorder columns. `earlier` may be none.
    -#}
    {%- set shared = _shared_columns(current, earlier) if earlier else {} -%}
    {%- set record_columns -%}
        monotonically_increasing_id() as place, {{ as_json('struct(*)') }} as raw_record
    {%- endset -%}

    {%- if not shared -%}
    select {{ version }} as version, {{ record_columns }}
    from {{ current }}
    {%- else -%}
    select {{ version }} as version, place, raw_record
    from (
        -- Among equal rows, those with values in a new column count as the newer ones.
        select *, row_number() over (partition by row_hash order by length(raw_record), place) as copy
        from (
            select {{ record_columns }}, {{ _compared_values(shared.keys()) }} as row_hash
            from {{ current }}
        )
    ) as current_rows
    left join (
        select {{ _compared_values(shared.values()) }} as row_hash, count(*) as copies
        from {{ earlier }}
        group by 1
    ) as earlier_rows using (row_hash)
    where copy > coalesce(copies, 0)
    {%- endif -%}
{%- endmacro %}

{% macro rows_without_copy(table, current, version) -%}
    {#-
        Like rows_not_in, but it compares with the lake's copies, in the columns that the source has had in every run.
    -#}
    {%- if table.copies is none -%}
        {%- do return(rows_not_in(current, none, version)) -%}
    {%- endif -%}

    {%- set fields = _fields_of_every_run(table, current) -%}
    {%- set copies -%}
        (
            select inline(array({{ parse_table_row('raw_record', fields) }}))
            from {{ table.copies }}
            where kind = 'record'
        )
    {%- endset -%}

    {%- do _check_distinct(current, fields) if fields != table_fields(current) -%}
    {%- do return(rows_not_in(current, copies, version)) -%}
{%- endmacro %}

{% macro _fields_of_every_run(table, current) -%}
    {#- The columns of `current` that the source has had in every run: {name: type}. -#}
    {%- set fields = table_fields(current).copy() -%}
    {%- set query -%}
        select distinct get_json_object(read_state, '$.columns') as names
        from {{ table.copies }}
        where kind = 'file'
    {%- endset -%}

    {%- for names in run_query(query).rows | map('first') | select -%}
        {%- for name in fields | list if name | lower not in fromjson(names) | map('lower') -%}
            {%- do fields.pop(name) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro _check_distinct(current, names) -%}
    {#- Stops the run if the compared columns cannot tell which of two rows is the new one. -#}
    {%- set columns = [] -%}
    {%- for name in names -%}
        {%- do columns.append(quoted_name(name)) -%}
    {%- endfor -%}

    {%- set query -%}
        select 1 as n
        from (
            select {{ _compared_values(columns) }} as row_hash, {{ as_json('struct(*)') }} as record
            from {{ current }}
        )
        group by row_hash
        having min(record) <> max(record)
        limit 1
    {%- endset -%}

    {%- if not names or run_query(query).rows -%}
        {%- do setting_error(
            'resequencer__landing',
            'has rows that differ only in a new or renamed column, so the new rows cannot be told from the old ones',
            'restore the earlier columns, materialize the source as a Delta table from now on, and run once.'
            ' Then change the columns'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _shared_columns(current, earlier) -%}
    {#-
        The columns to compare, as {SQL over current: SQL over earlier}.
        A new name in the place of a vanished one may be a renamed column.
    -#}
    {%- set types, earlier_types, shared = table_fields(current), {}, {} -%}
    {%- for name, type in table_fields(earlier).items() -%}
        {%- do earlier_types.update({name | lower: type}) -%}
    {%- endfor -%}

    {%- set names = types | map('lower') | list -%}
    {%- for name, type in types.items() -%}
        {%- set column = quoted_name(name) -%}
        {%- set replaced_name = (earlier_types | list)[loop.index0:loop.index] | reject('in', names) | first -%}
        {%- set earlier_name = name | lower if name | lower in earlier_types else replaced_name -%}

        {%- if earlier_types.get(name | lower) == type -%}
            {%- do shared.update({column: column}) -%}
        {%- elif earlier_name -%}
            {%- set value -%}
                try_cast({{ quoted_name(earlier_name) }} as {{ type }})
            {%- endset -%}
            {%- do shared.update({column: value}) if _has_all_values(current, column, earlier, value) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(shared) -%}
{%- endmacro %}

{% macro _has_all_values(current, column, earlier, value) -%}
    {#- Whether a column with a new name or type still has its earlier values. -#}
    {%- set query -%}
        select {{ _compared_values([value]) }} as lost from {{ earlier }}
        except
        select {{ _compared_values([column]) }} from {{ current }}
        limit 1
    {%- endset -%}
    {%- do return(query_error(query) is none and not run_query(query).rows) -%}
{%- endmacro %}

{% macro _compared_values(columns) -%}
    {%- set record -%}
        struct(
            {%- for column in columns %}
            {{ column }} as c{{ loop.index }}{{ ',' if not loop.last }}
            {%- endfor %}
        )
    {%- endset -%}
    sha2({{ as_json(record) }}, 256)
{%- endmacro %}
