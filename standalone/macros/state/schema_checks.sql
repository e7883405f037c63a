{% macro check_state_schema(spec, feed, previous_run) -%}
    {#-
        Compares the input's columns and types with the stored ones. It returns the `schema`:
          checks      the checks of schema_changes.sql that only the query can make, because a type cannot be looked up
          same_types  the columns that are known to have their stored type
    -#}
    {%- if not (previous_run.exists and resequencer.is_building()) -%}{%- do return({'checks': [], 'same_types': []}) -%}{%- endif -%}
    {%- set types = previous_run.types -%}
    {%- set of_input = resequencer.stored_input_columns(
        types, spec.added_columns + resequencer.columns_of_0_5() | list, 'is_deleted', spec.key
    ) -%}

    {#- Without names, Spark itself reports a lost column, because its check refers to it. -#}
    {%- set columns = spec.columns or (of_input and resequencer.named_columns(of_input)) or {} -%}
    {%- do resequencer.check_lost_columns(of_input, types, columns) -%}
    {%- if spec.is_history -%}
        {%- set columns = dict(columns, valid_from=spec.changed_at or spec.order_by[0]) -%}
    {%- endif -%}

    {%- set checks = resequencer._order_checks(feed, previous_run) + resequencer.column_checks(columns, types) -%}
    {%- set input_types = feed.input_types(feed, checks | map(attribute='sql') | unique(case_sensitive=true) | list) -%}
    {%- set same_types = [] -%}
    {%- for name, sql in spec.columns.items() if sql in input_types and input_types[sql] == types.get(name) -%}
        {%- do same_types.append(name) -%}
    {%- endfor -%}
    {%- do return({'checks': resequencer.check_known_types(checks, input_types), 'same_types': same_types}) -%}
{%- endmacro %}

{% macro stop_at_changed_schema(spec, feed, previous_run, schema) -%}
    {#- Branches of a `case` over an unread row. -#}
    {{ resequencer.stop_at_changed_types(schema.checks) }}

    {#- If the stored names stand in for those of a CTE (_names_in_place_of_json), a new column would be left out. -#}
    {%- set has_stored_names = feed.arguments.columns is none and spec.columns and resequencer.is_cte(feed.relation) -%}
    {%- if has_stored_names and config.get('on_schema_change', 'ignore') != 'ignore' and resequencer.model_is_bare_call() %}
    {%- set gained -%}
        array_except(
            json_object_keys(lower(to_json({{ resequencer.from_exact_json("'{}'", 'struct(*)') }}, map('ignoreNullFields', 'false')))),
            array({{ resequencer.text_literals(spec.columns | map('lower') | list) }})
        )
    {%- endset %}
    when size({{ gained }}) > 0 then raise_error('The input has the new column ' || array_join({{ gained }}, ', ')
        || '. Fix: list all columns in the argument columns. A CTE with a variant or a map needs that.')
    {%- endif %}
{%- endmacro %}

{% macro _order_checks(feed, previous_run) -%}
    {#- The order values are stored as JSON. Another kind of type would read that wrongly, such as milliseconds as seconds. -#}
    {%- set checks = [] -%}
    {%- for sql, stored in zip(feed.order_values, previous_run.order_types or []) if stored not in [none, 'void'] -%}
        {%- do checks.append({
            'sql': sql, 'stored': stored, 'fits': resequencer._is_of_same_kind, 'name': 'The order value ' ~ sql,
            'fix': 'convert it back in the input, as docs/schema-changes.md shows.',
        }) -%}
    {%- endfor -%}
    {%- do return(checks) -%}
{%- endmacro %}

{% macro _is_of_same_kind(type, stored) -%}
    {#- `stored` may name several types, as in "date or string". -#}
    {%- set kinds = ["'void'"] -%}
    {%- for one in stored.split(' or ') -%}{%- do kinds.append(resequencer._kind_of(resequencer.sql_text(one))) -%}{%- endfor -%}
    ({{ resequencer._kind_of(type) }} in ({{ kinds | join(', ') }}))
{%- endmacro %}

{% macro _kind_of(type) -%}
    regexp_replace(
        regexp_replace({{ type }}, '(tiny|small|big)?int|decimal[(].*?[)]|float|double', 'number'), '_ntz| collate [A-Za-z0-9_.]+', ''
    )
{%- endmacro %}
