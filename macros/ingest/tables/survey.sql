{#-
    A run stores a `proof` of the table's rows. With it, the next run shows that the old rows are as they were, without comparing them.
    It has the entries of the model's proof (standalone/macros/loads/input_proof.sql), if the table allows those, and two more:
      checksum  a sum of the hashes of all rows, or none. It serves a table that is rewritten, or that has no Delta log
      lowest    the lowest position that a scan has seen
-#}

{% macro survey_table(relation, cursor, proof, rows) -%}
    {#-
        Counts a table's new rows, and checks its old ones. `proof` is that of the previous run, or none.
        `rows` has SQL: the `path` of a row's partition, the `known` position that was read there, the `join` that this needs,
        and a `filter` that keeps at least the new rows. Returns:
          new         {path: {count, newest}}
          distances   how far below the known position to look for late rows, one try after the other. None is no limit
          late_count  the number of late rows, if the proof shows it
          proof       the proof for the next run. It is none with a lookback, which leaves older rows unread
    -#}
    {%- set identity, is_whole = _identity_in_table(table_fields(relation)), settings().lookback is none -%}
    {%- set history = history_of_input(relation, [quoted_name(cursor)] + identity, proof if proof and proof.plan else none) if is_whole -%}
    {%- set has_only_gained = history and history.has_only_gained -%}
    {%- set found = first_row(_survey_query(relation, cursor, identity, rows, is_whole, has_only_gained)) -%}

    {%- set new, old = found.groups | rejectattr('path', 'none') | list, found.groups | selectattr('path', 'none') | list -%}
    {%- set survey = {'new': dict(zip(new | map(attribute='path'), new)), 'distances': [none], 'late_count': none, 'proof': none} -%}
    {%- if not is_whole -%}{%- do return(survey) -%}{%- endif -%}

    {%- set lows = found.groups | map(attribute='lowest') | list + ([proof.lowest] if has_only_gained else []) -%}
    {%- set next = {'checksum': found.groups | sum('checksum'), 'lowest': (lows | reject('none') | sort + [none]) | first} -%}
    {%- set row_count = found.row_count if has_only_gained else found.groups | sum('count') -%}
    {%- if has_only_gained -%}
        {#- Loads mostly commit late by a small part of the history. -#}
        {%- set late_count, span = row_count - new | sum('count') - proof.rows, proof.load - (proof.lowest or 0) -%}
        {%- do survey.update(late_count=late_count, distances=[span // 1000, span // 30, none] | unique | list if late_count else []) -%}
        {%- do next.update(checksum=none if late_count or proof.checksum is none else proof.checksum + next.checksum) -%}
    {%- elif not old or (proof and proof.checksum == old | sum('checksum')) -%}
        {%- do survey.update(distances=[]) -%}
    {%- endif -%}

    {%- set highs = found.groups | map(attribute='newest') | list + ([proof.load] if has_only_gained else []) -%}
    {%- do return(dict(survey, proof=dict(new_proof(history, ([none] + highs | reject('none') | sort) | last, row_count) or {}, **next))) -%}
{%- endmacro %}

{% macro _survey_query(relation, cursor, identity, rows, is_whole, has_only_gained) -%}
    {#- One query gives all figures, so they show the table at one moment. The old rows form the group without a path. -#}
    {%- set name, fields = quoted_name(cursor), table_fields(relation) -%}
    {%- set fields, reads_old_rows = {name: fields.get(cursor, 'bigint')}, is_whole and not has_only_gained -%}
    {%- set is_new = '(load > ' ~ rows.known ~ ' or load is not null and ' ~ rows.known ~ ' is null)' -%}
    select {{ '(select count(*) from ' ~ relation ~ ')' if has_only_gained else 0 }} as row_count, collect_list(struct(*)) as groups
    from (
        select
            if({{ is_new }}, path, null) as path,
            count(*) as count,
            min(load) as lowest,
            max(load) as newest,
            sum({{ row_checksum(identity) if is_whole else 0 }}) as checksum
        from (
            select
                {%- for sql in identity if is_whole %} {{ sql }} as key_{{ loop.index }},{% endfor %}
                {{ rows.path }} as path,
                if({{ lacks_cursor(name, fields) }}, null, {{ cursor_as_bigint(name, fields) }}) as load
            from {{ relation }}
            where {{ 'true' if reads_old_rows else rows.filter }}
        ) as rows_
        {{ rows.join }}
        where {{ 'true' if reads_old_rows else is_new }}
        group by 1
    )
{%- endmacro %}

{% macro _identity_in_table(fields) -%}
    {#- SQL for the table's columns that tell the rows of one load apart. A body costs most to read, so it counts only if it orders. -#}
    {%- set identity = [] -%}
    {%- set orders_by = settings().rulesets | map(attribute='group_by') | join ~ settings().rulesets | map(attribute='key') | join -%}
    {%- for name in fields_behind(canonical_columns() | reject('in', [] if 'body' in orders_by else ['body', 'parts']), fields) -%}
        {%- set has_hash = not modules.re.search('map<|variant', fields[name]) -%}
        {%- do identity.append(quoted_name(name) if has_hash else 'string(' ~ quoted_name(name) ~ ')') -%}
    {%- endfor -%}
    {%- do return(identity) -%}
{%- endmacro %}

{% macro fields_behind(columns, fields) -%}
    {#- The fields of a table that these canonical columns are made of. -#}
    {%- set found = [] -%}
    {%- for column in columns -%}
        {%- set name = none if column in settings().columns else column -%}
        {%- set takes_all = modules.re.search('\\b_raw\\b', settings().columns.get(column, '') | string) -%}
        {%- for field in fields if takes_all or field | lower == name -%}{%- do found.append(field) -%}{%- endfor -%}
        {%- do found.extend(referenced_fields(fields, column)) -%}
    {%- endfor -%}
    {%- do return(found | unique(case_sensitive=true) | list) -%}
{%- endmacro %}

{% macro warn_of_rows_without_cursor(relation, cursor, fields) -%}
    {#- Warns in every run about table rows without a cursor value. -#}
    {%- set column = quoted_name(cursor) -%}
    {%- set query -%}
        select count(*)
        from {{ relation }}
        where {{ lacks_cursor(column, {column: fields.get(cursor)}) }}
    {%- endset -%}
    {%- set count = run_query(query).rows[0][0] | int -%}

    {%- if count > 0 -%}
        {%- set is_timestamp = fields.get(cursor) in ['timestamp', 'timestamp_ntz'] -%}
        {%- do exceptions.warn(
            'resequencer__arrivals_cursor: ' ~ count ~ ' rows of ' ~ relation ~ ' are not read: ' ~ cursor
            ~ ' is null' ~ (', or outside of the years 1 to 9999' if is_timestamp)
            ~ (', or text that is no number and no time' if is_text_load(fields.get(cursor)))
            ~ ', so a run cannot tell whether they are new. They have no verdict.'
            ~ ' Fix: give them a value, in the table or in a view.'
        ) -%}
    {%- endif -%}
{%- endmacro %}
