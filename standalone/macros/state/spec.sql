{% macro state_arguments(
    is_history, columns, deleted_when, ignore_nulls, key, order_by, unchanged_when, truncated_when, keep_deleted, loaded_at, lookback,
    changed_at=none, track=none
) -%}
    {#- The checked `arguments` of latest_state and state_history. docs/model/state-tables.md describes them. -#}
    {%- do resequencer.check_sql_argument('truncated_when', truncated_when) -%}
    {%- do resequencer.check_argument((unchanged_when or {}) is mapping, 'unchanged_when', unchanged_when, "{'column': 'SQL'}") -%}
    {%- do resequencer.check_argument(keep_deleted is boolean, 'keep_deleted', keep_deleted, 'true or false') -%}
    {%- if not keep_deleted -%}
        {%- do resequencer.refuse_incremental_model(
            'keep_deleted=false', "remove it and add this view: select * from {{ ref('" ~ model.name ~ "') }} where not is_deleted"
        ) -%}
    {%- endif -%}
    {%- do return({
        'is_history': is_history,
        'key': resequencer.list_argument('key', key),
        'order_by': resequencer.list_argument('order_by', order_by),
        'columns': columns,
        'deleted_when': deleted_when or none,
        'truncated_when': truncated_when,
        'unchanged_when': unchanged_when or {},
        'ignore_nulls': ignore_nulls,
        'keep_deleted': keep_deleted,
        'changed_at': changed_at,
        'track': resequencer.list_argument('track', track),
        'loaded_at': loaded_at,
        'lookback': resequencer.checked_lookback(loaded_at, lookback),
    }) -%}
{%- endmacro %}

{% macro state_spec(arguments, columns, added_columns) -%}
    {#-
        The `spec` of a state table. It has the arguments, and these entries:
          columns        the user's columns as {name: SQL}. It is empty if the names of a CTE's columns are not known
          added_columns  the names of the columns that the macro adds
          filled         the names of the columns that ignore nulls
          payload        the fields of a version as {name: SQL}: the columns, and a flag for each entry of unchanged_when
    -#}
    {%- for name in columns -%}
        {%- if name | lower in (added_columns + (columns | list)[:loop.index0]) | map('lower') | list -%}
            {%- do exceptions.raise_compiler_error(
                'The name ' ~ name ~ ' is taken, so give that column another name in the argument columns.'
            ) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- set filled = arguments.ignore_nulls -%}
    {%- if filled is boolean -%}
        {%- set filled = columns | list if filled else [] -%}
    {%- endif -%}
    {%- for argument, names in {'ignore_nulls': filled, 'unchanged_when': arguments.unchanged_when, 'track': arguments.track}.items() -%}
        {%- set is_valid = names is iterable and names is not string and not names | reject('in', columns) | list -%}
        {%- do resequencer.check_argument(is_valid, argument, arguments[argument], 'limited to the columns ' ~ columns | list) -%}
    {%- endfor -%}

    {%- set payload = resequencer.payload_fields(columns, arguments.unchanged_when) -%}
    {%- do return(dict(arguments, columns=columns, added_columns=added_columns, filled=filled, payload=payload)) -%}
{%- endmacro %}

{% macro spec_of_feed(feed) -%}
    {#- Checks the arguments and the config of a state table over a relation, and returns its state_spec. -#}
    {%- set given = feed.arguments -%}
    {%- do resequencer.check_relation_argument(feed.relation) -%}
    {%- do resequencer.check_argument(given.key, 'key', none, 'a column or a list of columns') -%}
    {%- set is_ascending = given.order_by and not modules.re.search('(?im)\\s(asc|desc)$', given.order_by | join('\n')) -%}
    {%- do resequencer.check_argument(is_ascending, 'order_by', given.order_by or none, 'columns that grow with each change') -%}

    {%- set arguments = dict(given, key=given.key | map('trim', '`') | list) -%}
    {%- set added = resequencer.reserved_columns(arguments.is_history, feed.diagnostics) -%}
    {%- set spec = resequencer.state_spec(arguments, resequencer.chosen_columns(feed.relation, arguments, added), added) -%}

    {%- set unique_key = given.key + added | select('eq', 'version_number') | list -%}
    {%- do resequencer.check_merge_config(unique_key, added, spec.columns | list) -%}
    {#- A late version can supply a missing value, and two periods then become one. -#}
    {%- for name in spec.track if resequencer.keeps_earlier_value(name, spec) or feed.can_move -%}
        {%- do resequencer.refuse_incremental_model('Tracking the column ' ~ name ~ ', whose earlier values can change,') -%}
    {%- endfor -%}
    {%- do return(spec) -%}
{%- endmacro %}
