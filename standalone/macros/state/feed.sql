{% macro plain_feed(relation, arguments) -%}
    {#-
        A `feed` tells the state tables how to read one kind of input. debezium_feed returns the same entries. with_text_order adds more.
          relation, arguments   the input, and the call's arguments as they apply to the unread rows
          hashed                the texts of the stored hashes (stored_format.sql)
          check_input           a macro that stops at sure mistakes in the input, and warns of likely ones
          input_types           a macro that gives the types of SQL over an unread row, as far as they can be looked up
          unread_rows           a macro that gives the rest of a `from` clause, with the rows that a run reads
          follows_all_loads     whether the cursor passes the loads that have no row for this model, also with a smaller lookback
          identity              a macro that gives SQL over the input for the narrow values that tell the rows of one load apart
          any_change            a macro that gives a query for the rows that are no truncates
          bad_rows              see treatment_of_bad_rows. A feed without it leaves out no row

        SQL over an unread row:
          sort_key              its order values. All copies of a change have the same ones
          origin                the values in which its copies may differ
          loaded_at             its load, or none
          first_order           the order value that a delete must have, or none
          faults                an array that names its values that cannot be read, or none
          checksum              a hash of it. None means a hash of its order values and its payload
          diagnostics           further columns of the result, as {name: SQL}
          scope                 the name of its table, or null if there is only one table
          truncate_sort_key     its final order values, if it is a truncate. None means that both are the plain order_by

        SQL over versions:
          order_values          each part of order_by, as {SQL over the input: the field of the sort key}
          final_order_values    the same after in_final_order
          commit_order          a macro that gives a value by which a skipped change is known to be newer, for no_load_skipped
          origin_of_copies      one origin for all copies in the window `copies`
          in_final_order        a macro that gives each version the sort key that its key's other versions call for
          is_final_delete       whether a delete ends the kept values. A delete that can be undone does not
          is_in_truncate        whether the truncate `one` covers the version
          with_checked_scopes   a macro that stops the query of the truncates if their scopes do not belong together
          is_needed             whether latest_state must remember the version in order to place later changes
          can_move              whether a later run can make the version the newest. None means never
          has_unreliable_times  whether valid_from can go backwards
    -#}
    {%- set sort_key = resequencer.numbered_parts(arguments.order_by) -%}
    {%- do return({
        'relation': relation,
        'arguments': arguments,
        'hashed': resequencer.hashed_texts(arguments),
        'check_input': resequencer.check_plain_input,
        'input_types': resequencer._types_of_plain_rows,
        'unread_rows': resequencer._unread_plain_rows,
        'follows_all_loads': false,
        'identity': resequencer._identity_of_plain_rows,
        'any_change': resequencer._any_plain_change,

        'sort_key': sort_key,
        'origin': 'boolean(null)',
        'loaded_at': arguments.loaded_at,
        'first_order': arguments.order_by | first,
        'faults': none,
        'checksum': none,
        'diagnostics': {},
        'scope': 'string(null)',
        'truncate_sort_key': none,

        'order_values': resequencer.fields_of_parts(arguments.order_by, 'sort_key'),
        'final_order_values': resequencer.fields_of_parts(arguments.order_by, 'sort_key'),
        'commit_order': resequencer._as_it_is,
        'origin_of_copies': 'origin',
        'in_final_order': resequencer._as_it_is,
        'is_final_delete': 'true',
        'is_in_truncate': 'true',
        'with_checked_scopes': resequencer._as_it_is,
        'is_needed': 'false',
        'can_move': none,
        'has_unreliable_times': false,
    }) -%}
{%- endmacro %}

{% macro _types_of_plain_rows(feed, expressions) -%}
    {%- do return(resequencer.types_of_expressions(feed.relation, expressions)) -%}
{%- endmacro %}

{% macro _identity_of_plain_rows(spec) -%}
    {%- do return(resequencer.key_columns(spec).values() | list + spec.order_by) -%}
{%- endmacro %}

{% macro _any_plain_change(spec, feed) -%}
    select 1 from {{ feed.relation }} where ({{ spec.truncated_when }}) is not true
{%- endmacro %}

{% macro _unread_plain_rows(feed, previous_run) -%}
    {{ feed.relation }} where {{ previous_run.unread_filter }}
{%- endmacro %}

{% macro _as_it_is(sql, other) -%}
    {{ sql }}
{%- endmacro %}
