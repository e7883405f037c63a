{% macro extend_known_fields(landing, files, known) -%}
    {#- The known fields, and any others that the records of `files` have: {name: type}. -#}
    {%- set fields = _merge_fields(known, _infer_fields(landing, files)) -%}
    {#- A single record may be the reason why an expression does not accept a type. -#}
    {%- set checked = record_fields(fields) -%}
    {%- if landing.format in ['json', 'kafka', 'parquet', 'avro']
        and first_invalid_column(resolve_field_types(checked), checked) is not none -%}
        {%- set others = _infer_fields(landing, files, has_objects=true) if landing.format in ['parquet', 'avro']
            else _most_common_types(_record_texts(landing, files), mapped_field_names()) -%}
        {%- do fields.update(_merge_fields(known, others)) -%}
    {%- endif -%}
    {%- do return(_prefer_bigint_for_large_numbers(landing, files, fields, known)) -%}
{%- endmacro %}

{% macro _infer_fields(landing, files, has_objects=false) -%}
    {#-
        The fields that Spark infers from the records of `files`: {name: type}. It returns only those in
        resequencer__columns, in that spelling. One record with a duplicate field makes Spark's inference fail, and then
        records are inferred one by one. With has_objects, a Parquet field that is an object or list in only some files
        keeps that type instead of becoming a string.
    -#}
    {%- set wanted = mapped_field_names() -%}
    {%- if not files or not wanted or landing.format in ['text', 'table'] -%}
        {%- do return({}) -%}
    {%- endif -%}

    {%- if landing.format == 'delta' -%}
        {%- do return(_fields_by_name(delta_fields(landing), wanted)) -%}
    {%- elif landing.format == 'csv' -%}
        {%- do return(_fields_by_name(csv_types(landing, files, wanted), wanted)) -%}
    {%- elif landing.format in ['parquet', 'avro'] -%}
        {%- do return(_fields_by_name(_infer_columnar_fields(landing, files, wanted, has_objects), wanted)) -%}
    {%- endif -%}
    {%- do return(_infer_json_fields(landing, files, wanted)) -%}
{%- endmacro %}

{% macro _infer_columnar_fields(landing, files, wanted, has_objects) -%}
    {#- The wanted columns of Parquet or Avro files, and their partition folders: {name: type}. -#}
    {%- set fields = {} -%}
    {%- for group in columnar_groups(files) -%}
        {%- for name, type in (_infer_fields_with_spark(landing, group, wanted) or {}).items() -%}
            {%- set known = fields.get(name, 'void') -%}
            {%- if '<' in known ~ type and (has_objects or ('<' in known and '<' in type)) -%}
                {%- do fields.update({name: _extended_type(known, type, has_objects=true)}) -%}
            {%- else -%}
                {%- do fields.update({name: _merge_types(known, type)}) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}

    {%- for file in files -%}
        {%- for name in file.partitions if name | lower not in fields | map('lower') -%}
            {%- do fields.update({name: 'string'}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro _infer_json_fields(landing, files, wanted) -%}
    {#- The wanted fields of JSON records: {name: type}. Spark's inference needs files with one record per line. -#}
    {%- set is_by_lines = landing.format == 'json' and landing.records is none
        and not files | rejectattr('reader', 'eq', 'sql') | list -%}
    {%- set fields = _infer_fields_with_spark(landing, files, wanted) if is_by_lines else none -%}
    {%- if fields is none -%}
        {%- do return(_infer_fields_by_record(_record_texts(landing, files), wanted)) -%}
    {%- endif -%}

    {%- set fields = _fields_by_name(fields, wanted) -%}
    {%- if has_session_to_itself() -%}
        {%- do return(fields) -%}
    {%- endif -%}
    {%- do return(_with_all_spellings(fields, _record_texts(landing, files), wanted)) -%}
{%- endmacro %}

{% macro _with_all_spellings(fields, records, wanted) -%}
    {#-
        Completes the fields that Spark has inferred without regard to case. It then skips a record with two spellings
        of a name, and keeps one spelling across records.
    -#}
    {%- set query -%}
        select 1
        from (select explode(regexp_extract_all(value, '"([^"]*+)"\\s*:')) as name from ({{ records }}))
        group by lower(name)
        having count(distinct name) > 1
        limit 1
    {%- endset -%}
    {%- set spelled = _most_common_types(records, wanted) if run_query(query).rows else {} -%}
    {%- set widest = _infer_fields_by_record(records, spelled | list) if spelled else {} -%}
    {%- do return(_merge_fields(_merge_fields(fields, widest), spelled)) -%}
{%- endmacro %}

{% macro _infer_fields_with_spark(landing, files, wanted) -%}
    {#-
        The types that Spark infers for the named fields (ignoring case) of JSON or Parquet files: {name: type}. None if
        inference fails, or if a record nests too deep for Spark to describe. In Parquet, a field that nests too deep is
        a string.
    -#}
    {#- Spark truncates long types by default. It also rejects or merges fields that differ only in case. -#}
    {%- set changed = {'spark.sql.debug.maxToStringFields': '1000000'} -%}
    {%- do changed.update({'spark.sql.caseSensitive': 'true'}) if has_session_to_itself() -%}
    {%- do override_spark_conf(changed) -%}

    {%- set view = create_landing_view(landing.format, landing, files) -%}
    {%- set fields, nested, deep = {}, [], [] -%}
    {%- for column in (view or {}).get('columns', []) if column[0] | lower in wanted | map('lower') | list -%}
        {%- set name, type = column[0], column[1] -%}
        {%- do fields.update({name: 'string' if '<' in type or type == 'void' else type}) -%}
        {%- if type.count('<') > 200 -%}
            {%- do deep.append(name) -%}
        {%- elif '<' in type -%}
            {%- do nested.append(quoted_name(name)) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- if nested -%}
        {%- set statement -%}
            create or replace temporary view resequencer_fields as
            select {{ nested | join(', ') }} from {{ view.name }}
        {%- endset -%}
        {%- do run_query(statement) -%}
        {%- for column in describe_columns('resequencer_fields') -%}
            {%- do fields.update({column.name: type_as_ddl(column.type, _max_type_depth())}) -%}
        {%- endfor -%}
    {%- endif -%}

    {%- do restore_spark_conf(changed | list) -%}
    {%- do return(none if view is none or (deep and landing.format == 'json') else fields) -%}
{%- endmacro %}

{% macro _infer_fields_by_record(records, names) -%}
    {#-
        Like _infer_fields, for the `records` (a query of `value`) that are JSON without duplicate fields: {name: type}.
        It is slower, and ignores Spark's JSON options. Values that nest too deep are skipped.
    -#}
    {%- set query -%}
        select
            {%- for name in names %}
            {%- set field = _field_of_variant(name) %}
            case when count({{ field }}) > 0 then schema_of_variant_agg({{ field }}) end,
            {%- endfor %}
            {%- for name in names %}
            max(contains(lower(value), {{ sql_text(tojson(name | lower)) }})){{ ',' if not loop.last }}
            {%- endfor %}
        from ({{ _records_as_variants(records) }})
    {%- endset -%}
    {%- set found = run_query(query).rows[0] -%}

    {%- set fields = {} -%}
    {%- for name in names -%}
        {%- set schema = found[loop.index0] -%}
        {%- set is_there = found[names | length + loop.index0] -%}
        {%- if schema is not none -%}
            {%- do fields.update({name: _type_of_variant(schema)}) -%}
        {%- elif is_there -%}
            {#- A field that occurs only in another case, or only in records with duplicate fields, is a string. -#}
            {%- do fields.update({name: 'string'}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro _most_common_types(records, names) -%}
    {#-
        The fields of JSON `records` (a query of `value`), each in its most common type: {name: type}. A single string
        among objects, lists or nested numbers is outvoted. Other inference would make the field a string, and Spark
        would reject the expressions that use it.
    -#}
    {%- set query -%}
        select place, type
        from (
            select
                posexplode(array(
                    {%- for name in names %}
                    schema_of_variant({{ _field_of_variant(name) }}){{ ',' if not loop.last }}
                    {%- endfor %}
                )) as (place, type)
            from ({{ _records_as_variants(records) }})
        )
        where type <> 'VOID'
        group by place, type
        order by count(*) desc, type
        limit 1000
    {%- endset -%}

    {%- set fields = namespace(all={}) -%}
    {%- for row in run_query(query).rows -%}
        {%- set seen = {names[row[0] | int]: _type_of_variant(row[1])} -%}
        {%- set fields.all = _merge_fields(fields.all, seen, has_objects=true) -%}
    {%- endfor -%}
    {%- do return(fields.all) -%}
{%- endmacro %}

{% macro _prefer_bigint_for_large_numbers(landing, files, fields, known) -%}
    {#-
        Changes a field's type from double to bigint if the records of `files` have more whole numbers in it that a
        double would round than numbers with a point or an exponent. So neither a single 2.5 nor a single large number
        decides the type. Fields in `known` keep their type. Returns {name: type}.
    -#}
    {%- set places = [] -%}
    {%- for column in computed_columns() -%}
        {%- for name in referenced_fields(fields, column) if name not in known and landing.format != 'delta' -%}
            {%- for path in nested_paths_of(settings().columns[column], name) -%}
                {%- do places.append((name, path)) if type_at_path(fields[name], path) == 'double' -%}
            {%- endfor -%}
        {%- endfor -%}
    {%- endfor -%}

    {%- set whole = fields.copy() -%}
    {%- if places -%}
        {%- set answers = run_query(_large_number_votes(_record_texts(landing, files), places)).rows[0] -%}
        {%- for (name, path), is_whole in zip(places, answers) if is_whole -%}
            {%- do whole.update({name: with_leaf_types(whole[name], [path], 'bigint')}) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return(whole) -%}
{%- endmacro %}

{% macro _large_number_votes(records, places) -%}
    {#- A query of one row, with a column per (name, path): whether large whole numbers outnumber fractions there. -#}
    select
        {%- for name, path in places %}
        {%- set text -%}
            get_json_object(value, {{ sql_text("$['" ~ ([name] + path) | join("']['") ~ "']") }})
        {%- endset %}
        count_if(try_cast({{ text }} as bigint) not between -9007199254740992 and 9007199254740992)
            > count_if(try_cast({{ text }} as double) is not null and try_cast({{ text }} as bigint) is null)
        {{- ',' if not loop.last }}
        {%- endfor %}
    from (select make_valid_utf8(value) as value from ({{ records }}))
{%- endmacro %}

{% macro _fields_by_name(fields, wanted) -%}
    {#-
        The types of the wanted names: {name: type}. Each name finds the field with that spelling, or else those that
        differ in case.
    -#}
    {%- set found = {} -%}
    {%- for name in wanted -%}
        {%- set alike = [] -%}
        {%- for field in fields if field | lower == name | lower -%}{%- do alike.append(field) -%}{%- endfor -%}
        {%- if name in fields -%}
            {%- do found.update({name: fields[name]}) -%}
        {%- elif alike -%}
            {#- If several fields match, each record decides which one is meant. -#}
            {%- set types = namespace(merged='void') -%}
            {%- for field in alike -%}{%- set types.merged = _merge_types(types.merged, fields[field]) -%}{%- endfor -%}
            {%- do found.update({name: types.merged}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(found) -%}
{%- endmacro %}

{% macro _merge_fields(known, seen, has_objects=false) -%}
    {#-
        Merges two sets of fields, {name: type}. A field keeps its first type, but an object can gain fields
        (_extended_type).
    -#}
    {%- set fields = known.copy() -%}
    {%- for name in seen -%}
        {%- set type = _extended_type(fields[name], seen[name], has_objects) if name in fields else seen[name] -%}
        {%- do fields.update({name: type}) -%}
    {%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro _merge_types(first, second) -%}
    {#- The narrowest Spark type that holds the values of two types. It is string if no other type does. -#}
    {%- if 'void' in [first, second] -%}
        {%- do return(second if first == 'void' else first) -%}
    {%- endif -%}

    {%- set numbers = ['int', 'bigint', 'double'] -%}
    {%- if first in numbers and second in numbers -%}
        {%- do return(numbers[[numbers.index(first), numbers.index(second)] | max]) -%}
    {%- endif -%}
    {%- do return(first if first == second else 'string') -%}
{%- endmacro %}

{% macro _extended_type(known, seen, has_objects=false) -%}
    {#-
        The type of a field that was seen before: its earlier type, plus any new nested fields. With has_objects, an
        object or list wins over any other type.
    -#}
    {%- if known.startswith('array<') and seen.startswith('array<') -%}
        {%- do return('array<' ~ _extended_type(known[6:-1], seen[6:-1], has_objects) ~ '>') -%}
    {%- elif known.startswith('struct<') and seen.startswith('struct<') -%}
        {%- set fields = _merge_fields(fields_of_struct_type(known), fields_of_struct_type(seen), has_objects) -%}
        {%- do return(struct_type_of(fields)) -%}
    {%- endif -%}
    {%- do return(seen if has_objects and '<' in seen and '<' not in known else known) -%}
{%- endmacro %}

{% macro _record_texts(landing, files) -%}
    {#- The records as a query of `value`, a JSON text each. -#}
    select coalesce(record_json, raw_record) as value
    from ({{ landing_records(landing, files) }})
    where is_readable
{%- endmacro %}

{% macro _records_as_variants(records) -%}
    {#-
        Adds to records (a query of `value`) the number of opening brackets, and `record`, a variant, for JSON without
        duplicate fields.
    -#}
    select
        value,
        try_parse_json(value) as record,
        length(value) - length(translate(value, '{[', '')) as bracket_count
    from ({{ records }})
    where is_valid_utf8(value)
{%- endmacro %}

{% macro _field_of_variant(name) -%}
    {#- SQL for a field of a record from _records_as_variants. Null if it nests deeper than a type may. -#}
    {%- set field -%}
        try_variant_get(record, {{ sql_text("$['" ~ name.replace("'", "\\'") ~ "']") }}, 'variant')
    {%- endset -%}

    {#- Counts the opening and closing brackets of its type. -#}
    {%- set depth -%}
        aggregate(
            split(regexp_replace(regexp_replace(schema_of_variant({{ field }}), '`[^`]*`', ''), '[^<>]', ''), ''),
            named_struct('now', 0, 'most', 0),
            (_n, _bracket) -> transform(
                array(_n.now + if(_bracket = '<', 1, -1)),
                _now -> named_struct('now', _now, 'most', greatest(_n.most, _now))
            )[0],
            _n -> _n.most
        )
    {%- endset -%}

    case when bracket_count <= {{ _max_type_depth() }} or {{ depth }} <= {{ _max_type_depth() }} then {{ field }} end
{%- endmacro %}

{% macro _type_of_variant(schema) -%}
    {#-
        Converts a type of `schema_of_variant` to that of Spark's JSON reader: OBJECT<a: DECIMAL(2,1)> becomes
        struct<a:double>.
    -#}
    {%- set names = {
        'VOID': 'string', 'VARIANT': 'string', 'OBJECT<>': 'string', 'STRING': 'string',
        'BOOLEAN': 'boolean', 'BIGINT': 'bigint',
        'DECIMAL\\(\\d+,\\d+\\)': 'double', 'FLOAT': 'double', 'DOUBLE': 'double',
        'ARRAY<': 'array<', 'OBJECT<': 'struct<',
    } -%}
    {%- set type = namespace(text=schema) -%}
    {%- for name in names -%}
        {%- set type.text = modules.re.sub('(?:^|(?<=: )|(?<=ARRAY<)|(?<=array<))' ~ name, names[name], type.text) -%}
    {%- endfor -%}
    {%- do return(type.text.replace(': ', ':').replace(', ', ',')) -%}
{%- endmacro %}

{% macro _max_type_depth() -%}
    {#- The maximum nesting of objects and lists in an inferred type. Anything deeper is a string. -#}
    {%- do return(20) -%}
{%- endmacro %}
