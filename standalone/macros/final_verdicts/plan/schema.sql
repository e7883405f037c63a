{% macro input_schema(relation, rule, names, stored_types) -%}
    {#-
        Compares the input's columns with the stored ones, as the state tables do. It returns the `schema`:
          names                  the input's columns, if they are known. The stored names stand in for those of a CTE
          types                  their types, if they are known
          has_stored_types       whether the model stores them with those types
          sequence_key           SQL over the input for the sequence, in the stored types
          input_row, stored_row  SQL for a struct of those columns, over the input and over the model
          loaded_at              SQL for the load over both, if its column has changed its type
          checks                 the checks of schema_changes.sql that only the query can make
          listed_names           the names that a CTE is taken to have, or the input before a pre-hook,
                                 if a further column must not be left out
    -#}
    {%- set input_types = resequencer._input_types(relation, names, stored_types) -%}
    {%- for name in input_types if name | lower in names.values() | map('lower') | list -%}
        {%- set fix = "the config unique_key='" ~ rule.prefix ~ "_row_key'" if rule.prefix and name | lower == '_row_key'
            else "the argument prefix, such as 'seq_'" -%}
        {%- do exceptions.raise_compiler_error('The input has a column ' ~ name ~ ', so give ' ~ fix ~ '.') -%}
    {%- endfor -%}
    {%- if names.last_run not in stored_types -%}
        {%- do return({
            'names': input_types | list, 'types': input_types, 'has_stored_types': true, 'input_row': 'struct(*)',
            'sequence_key': rule.sequence_key, 'checks': [], 'listed_names': [],
        }) -%}
    {%- endif -%}

    {#- With a prefix, the key has one of two names. -#}
    {%- for key in ['_row_key', rule.prefix ~ '_row_key'] if key in stored_types and names.row_key not in stored_types -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' has stored its key as ' ~ key ~ ", so give the config unique_key='" ~ key ~ "'."
        ) -%}
    {%- endfor -%}

    {%- set stored_names = stored_types | list -%}
    {%- set of_input = resequencer.stored_input_columns(stored_types, names.values() | list, names.verdict, input_types or stored_names) -%}
    {%- set of_input = of_input if input_types else resequencer._columns_of_cte(of_input, stored_names, names) -%}
    {%- set columns = resequencer.named_columns(input_types | list or of_input) -%}
    {%- do resequencer.check_lost_columns(of_input, stored_types, columns) -%}

    {%- set known_types, stored_row, retyped = {}, {}, [] -%}
    {%- for name in columns -%}
        {%- set value, type = resequencer.stored_column(name, stored_types), input_types.get(name, '') -%}
        {%- if type -%}{%- do known_types.update({columns[name]: type}) -%}{%- endif -%}
        {%- do retyped.append(name) if type != stored_types.get(name, type) -%}
        {#- A union would match the fields of a struct by their order. JSON matches them by name. -#}
        {%- if 'struct<' in type and type != stored_types.get(name, type) and not resequencer.is_changed_by_json(type) -%}
            {%- set json = resequencer.exact_json('array(' ~ value ~ ')') -%}
            {%- set value = resequencer.from_json_as(json, resequencer.sql_text('array<' ~ type ~ '>')) ~ '[0]' -%}
        {%- endif -%}
        {%- do stored_row.update({name: value}) -%}
    {%- endfor -%}

    {#-
        A cast cannot reach into an expression of the sequence or of the load, or into the load of a CTE.
        A hook that creates a table may change the types that were looked up.
    -#}
    {%- set plain_key = resequencer._plain_columns(rule.sequence, columns) -%}
    {%- set plain_load = resequencer._plain_columns([rule.loaded_at], columns) if input_types else {} -%}
    {%- set convertible = resequencer.columns_not_named_in(
        columns, ([] if plain_key else rule.sequence) + ([] if plain_load else [rule.loaded_at])
    ) -%}
    {%- set checks = resequencer.check_known_types(
        resequencer.column_checks(columns, stored_types, 'by_name' if input_types else 'by_position', convertible),
        {} if resequencer.creating_hooks() else known_types
    ) -%}
    {%- set cast_key = resequencer.in_stored_types(plain_key, checks) -%}
    {%- do return({
        'names': columns | list,
        'types': input_types,
        'has_stored_types': not retyped,
        'sequence_key': rule.sequence_key if cast_key == plain_key else resequencer.struct_of(cast_key),
        'loaded_at': resequencer._load_in_stored_type(plain_load, input_types, stored_types),
        'input_row': resequencer.struct_of(resequencer.in_stored_types(columns, checks)),
        'stored_row': resequencer.struct_of(stored_row),
        'checks': checks,
        'listed_names': columns | list if resequencer.has_pre_hook() or not input_types else [],
    }) -%}
{%- endmacro %}

{% macro _columns_of_cte(sure, stored_names, names) -%}
    {#- The CTE has the stored columns that no select around the macro defines, and those that such a select leaves out. -#}
    {%- set outer, columns = resequencer.selects_around_call(), sure | list -%}
    {%- for name in stored_names[:stored_names.index(names.verdict)] if not sure -%}
        {%- set is_in_outer = name | lower in outer | map(attribute='used') | sum(start=[]) -%}
        {%- do columns.append(name) if not (is_in_outer and resequencer.model_defines_column(name)) -%}
    {%- endfor -%}
    {#- A column that was added later stands at the end. -#}
    {%- for name in stored_names[stored_names.index(names.last_run) + 1:] if name not in columns -%}
        {%- do columns.append(name) if not resequencer.model_defines_column(name) -%}
    {%- endfor -%}
    {%- set omitted = outer | map(attribute='omitted') | sum(start=[]) | reject('in', names.values() | map('lower') | list) -%}
    {%- do return(columns | reject('in', names.values() | list) | list + omitted | list) -%}
{%- endmacro %}

{% macro _load_in_stored_type(plain_load, input_types, stored_types) -%}
    {%- for name, sql in plain_load.items() -%}
        {%- set type, stored = input_types[name], resequencer.stored_type(name, stored_types) -%}
        {%- if stored and type != stored and not (resequencer.always_fits_bigint(type) and resequencer.always_fits_bigint(stored)) -%}
            {%- do resequencer._check_zone_of_load(name, type, stored) if 'timestamp' in [type, stored] -%}
            {%- do return('try_cast(' ~ sql ~ ' as ' ~ stored ~ ')') -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _check_zone_of_load(name, type, stored) -%}
    {#- A cast uses the session's time zone, but a load without a zone is UTC. -#}
    {%- set query = "select max(unix_seconds(timestamp(day)) % 86400) = 0 from values '2026-01-01', '2026-07-01' as days (day)" -%}
    {%- if resequencer.is_building() and not run_query(query).rows[0][0] -%}
        {%- do exceptions.raise_compiler_error(
            'The load ' ~ name ~ ' has changed its type to ' ~ type ~ ', but ' ~ model.name ~ ' stores ' ~ stored
            ~ ". The session's time zone would shift it. Fix: convert it back in the input, or set spark.sql.session.timeZone to UTC."
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _plain_columns(expressions, columns) -%}
    {#- The expressions as {name: SQL} if each is one of the columns, or else {}. -#}
    {%- set plain = {} -%}
    {%- for sql in expressions -%}
        {%- for name in columns if name | lower == sql | trim('`') | lower -%}{%- do plain.update({name: columns[name]}) -%}{%- endfor -%}
    {%- endfor -%}
    {%- do return(plain if plain | length == expressions | length else {}) -%}
{%- endmacro %}

{% macro _input_types(relation, names, stored_types) -%}
    {#- Outside a build, the input may be outdated. So a difference from the stored columns is left to the query. -#}
    {%- set types = resequencer.known_columns(relation) -%}
    {%- if not resequencer.is_building() -%}
        {%- set stored = resequencer.stored_input_columns(stored_types, names.values() | list, names.verdict, types) -%}
        {%- for name in stored if types.get(name) != stored_types[name] -%}{%- do return({}) -%}{%- endfor -%}
        {%- for name in names.values() if name in types -%}{%- do return({}) -%}{%- endfor -%}
    {%- endif -%}
    {%- do return(types) -%}
{%- endmacro %}
