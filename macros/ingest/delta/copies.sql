{% macro stored_copies(arrivals, current) -%}
    {#-
        The lake's copies of a source's rows. They replace the earlier version that a view lacks, or that VACUUM has removed.
        They begin at the last commit that has_all_rows.
          rows          a relation of the copies, in the types that they were written with
          partial       its columns that not all copies have in one type
          are_typed     whether the manifest has the types. Release 0.5.0 stored only names, and 0.4.0 not even those
          are_outdated  whether any copies have other columns than `current`
    -#}
    {%- set since, states = _states_of_copies(arrivals) -%}
    {%- set current_types = lowercase_fields(table_fields(current)) -%}
    {%- set are_typed = states | selectattr('types') | list | length > 0 -%}

    {%- set stored = {} -%}
    {%- for state in states or [{'columns': table_fields(current) | list}] -%}
        {%- for name in state.columns -%}
            {%- set column = stored.setdefault(name | lower, {'spellings': [], 'types': []}) -%}
            {%- do column.spellings.append(name) -%}
            {%- do column.types.append(state.types[loop.index0]) if state.types -%}
        {%- endfor -%}
    {%- endfor -%}

    {%- set columns, partial, changed = {}, [], current_types | reject('in', stored) | list -%}
    {%- for name, column in stored.items() -%}
        {%- set is_partial = column.spellings | length < states | length or column.types | unique | list | length > 1 -%}
        {%- set type = column.types | last or current_types.get(name, 'string') -%}
        {%- do changed.append(name) if is_partial or type != current_types.get(name) -%}

        {#- A lake without types continues with the columns that its release compared. -#}
        {%- if are_typed or not is_partial -%}
            {%- do columns.update({name: dict(column, type=type)}) -%}
            {%- do partial.append(name) if is_partial -%}
        {%- endif -%}
    {%- endfor -%}

    {%- do return({
        'rows': _parsed_copies(arrivals, since, columns),
        'partial': partial,
        'are_typed': are_typed,
        'are_outdated': changed | length > 0,
    }) -%}
{%- endmacro %}

{% macro _states_of_copies(arrivals) -%}
    {#- The intake at which the copies begin, and the different {columns, types} since then, the newest last. -#}
    {%- set query -%}
        select to_json(struct(columns, types, has_all_rows, max(intake) as intake)) as state
        from (
            select
                intake,
                inline(array(from_json(read_state, 'columns array<string>, types array<string>, has_all_rows boolean')))
            from {{ arrivals }}
            where kind = 'file' and get_json_object(read_state, '$.table') is not null
        )
        where columns is not null
        group by columns, types, has_all_rows
    {%- endset -%}

    {%- set states = fromjson('[' ~ run_query(query).rows | map('first') | join(',') ~ ']') | sort(attribute='intake') -%}
    {%- set since = states | selectattr('has_all_rows') | map(attribute='intake') | max or 0 -%}
    {%- do return((since, states | selectattr('intake', 'ge', since) | list)) -%}
{%- endmacro %}

{% macro _parsed_copies(arrivals, since, columns) -%}
    {#-
        A relation of the copies from an intake on. `columns` is {name: {type, spellings}}, because JSON heeds the case of names.
        A value that is not the JSON of its column's type is cast from its text.
    -#}
    {%- set fields = {} -%}
    {%- for column in columns.values() -%}
        {%- do fields.update(dict.fromkeys(column.spellings, column.type)) -%}
    {%- endfor -%}
    {%- do fields.update(_corrupt_record='string') -%}
    {%- set names = fields | list -%}
    (
        select
            {%- for name, column in columns.items() %}
            coalesce(
                {%- for spelling in column.spellings | unique(case_sensitive=true) %}
                c{{ names.index(spelling) }},
                {%- if '<' not in column.type %}
                try_cast(
                    from_json(c{{ names.index('_corrupt_record') }}, 'map<string,string>')[{{ sql_text(spelling) }}]
                    as {{ column.type }}
                ),
                {%- endif %}
                {%- endfor %}
                null
            ) as {{ quoted_name(name) }}{{ ',' if not loop.last }}
            {%- else %}
            raw_record
            {%- endfor %}
        from {{ arrivals }}
        lateral view inline(array({{ parse_table_row('raw_record', fields) }})) parsed
            as c{{ range(names | length) | join(', c') }}
        where kind in ('record', 'known') and intake >= {{ since }}
    )
{%- endmacro %}
