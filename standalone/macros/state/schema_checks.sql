{% macro check_state_schema(spec, feed, previous_run) -%}
    {#-
        Compares the input's columns and types with the stored ones. It returns the `schema`:
          checks      the checks of schema_changes.sql that only the query can make. They also name the casts of the input
          same_types  the columns that are known to have their stored type
    -#}
    {%- if not (previous_run.exists and resequencer.is_building()) -%}{%- do return({'checks': [], 'same_types': []}) -%}{%- endif -%}
    {%- set types = previous_run.types -%}
    {%- set of_input = resequencer.stored_input_columns(
        types, spec.added_columns + resequencer.unused_columns() | list, 'is_deleted', spec.key
    ) -%}

    {%- do resequencer.check_new_columns(spec.columns, types) -%}
    {#- Without names, Spark itself reports a lost column, because its check refers to it. -#}
    {%- set columns = spec.columns or (of_input and resequencer.named_columns(of_input)) or {} -%}
    {%- for name in resequencer.check_lost_columns(of_input, types, columns) if spec.is_history -%}
        {%- do resequencer.warn_of_input(
            'The input no longer gives the column ' ~ name ~ '. If a late change renumbers the versions of a key, its stored values'
            ~ ' stay with their version_number, and so pass to other versions. Fix: select cast(null as ' ~ types[name] ~ ') as ' ~ name
            ~ " in the input, or remove the model's column. Read docs/model/schema-changes.md first."
        ) -%}
    {%- endfor -%}
    {%- set checks = resequencer.column_checks(
        columns, types, 'by_name' if spec.columns else 'as_json', resequencer._columns_besides_order(columns, spec, feed)
    ) -%}
    {%- if spec.is_history -%}
        {%- set valid_from = spec.changed_at or spec.order_by[0] -%}
        {%- do checks.extend(resequencer.column_checks({'valid_from': valid_from, 'valid_to': valid_from}, types)) -%}
    {%- endif -%}
    {%- set checks = resequencer._order_checks(spec, feed, previous_run) + checks -%}

    {%- set new = [] -%}
    {%- for name, sql in spec.columns.items() if resequencer.stored_column(name, types) == 'null' -%}
        {%- do new.append(sql) -%}
    {%- endfor -%}
    {%- set input_types = feed.input_types(feed, (checks | map(attribute='sql') | list + new) | unique(case_sensitive=true) | list) -%}
    {%- do resequencer.allow_new_columns(dict(input_types.items() | selectattr(0, 'in', new)), types) -%}
    {%- set same_types = [] -%}
    {%- for name, sql in spec.columns.items() if sql in input_types and input_types[sql] == types.get(name) -%}
        {%- do same_types.append(name) -%}
    {%- endfor -%}
    {%- do return({'checks': resequencer.check_known_types(checks, input_types), 'same_types': same_types}) -%}
{%- endmacro %}

{% macro stop_at_changed_schema(spec, feed, previous_run, schema) -%}
    {#- Branches of a `case` over an unread row. -#}
    {{ resequencer.stop_at_changed_types(schema.checks) }}

    {%- if feed.arguments.columns is none and spec.columns and resequencer.is_cte(feed.relation) %}
    {{ resequencer.stop_at_gained_columns(
        spec.columns, 'list all columns in the argument columns. A CTE with a variant or a map needs that.'
    ) }}
    {%- elif not spec.columns and previous_run.exists and resequencer.drops_new_columns() %}
    {{ resequencer.stop_at_gained_columns(previous_run.types, resequencer.way_to_append()) }}
    {%- endif %}
{%- endmacro %}

{% macro order_values(spec, feed) -%}
    {#- The remembered values whose types `_last_run` records, as pairs of SQL over the input and over a version. -#}
    {%- set values = feed.order_values.items() | list -%}
    {%- if spec.is_history and spec.changed_at -%}{%- do values.append([spec.changed_at, 'valid_from']) -%}{%- endif -%}
    {%- do return(values) -%}
{%- endmacro %}

{% macro _columns_besides_order(columns, spec, feed) -%}
    {#- Order values are remembered in the input's type, so a cast of their column would not protect them. -#}
    {%- set order, names = resequencer.order_values(spec, feed) | map('first') | map('trim', '`') | map('lower') | list, [] -%}
    {%- for name, sql in columns.items() if sql | trim('`') | lower not in order -%}{%- do names.append(name) -%}{%- endfor -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro _order_checks(spec, feed, previous_run) -%}
    {#- These values are stored as JSON. Another kind of type would read that wrongly, such as milliseconds as seconds. -#}
    {%- set checks = [] -%}
    {%- for value, stored in zip(resequencer.order_values(spec, feed), previous_run.order_types) if stored not in [none, 'void'] -%}
        {%- do checks.append({
            'sql': value[0], 'stored': stored, 'fits': resequencer._can_read_json_of, 'name': 'The order value ' ~ value[0],
            'fix': 'convert it back in the input, as docs/model/schema-changes.md shows.',
        }) -%}
    {%- endfor -%}
    {%- do return(checks) -%}
{%- endmacro %}

{% macro _can_read_json_of(type, stored) -%}
    {#- `stored` may name several types, as in "date or string". A number must keep its decimal places. -#}
    {%- set kinds = ["'void'"] -%}
    {%- for one in stored.split(' or ') -%}{%- do kinds.append(resequencer._kind_of(resequencer.sql_text(one))) -%}{%- endfor -%}
    (
        {{ resequencer._kind_of(type) }} in ({{ kinds | join(', ') }})
        and {{ resequencer._decimal_places(type) }} >= {{ resequencer._decimal_places(resequencer.sql_text(stored)) }}
    )
{%- endmacro %}

{% macro _kind_of(type) -%}
    regexp_replace(
        regexp_replace({{ type }}, '(tiny|small|big)?int|decimal[(].*?[)]|float|double', 'number'), ' collate [A-Za-z0-9_.]+', ''
    )
{%- endmacro %}

{% macro _decimal_places(type) -%}
    if({{ type }} in ('float', 'double', 'void'), 99, nvl(try_cast(regexp_extract({{ type }}, '^decimal.*,([0-9]+)') as int), 0))
{%- endmacro %}
