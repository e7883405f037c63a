{#- How the macros and operations that read a model of final verdicts find it, and check their arguments. -#}

{% macro stored_model(relation, sequence, prefix, sort_key=none, end=none) -%}
    {#-
        The model behind a relation, as a rule with_input_types. It has these further entries:
          names     its verdict_names
          columns   its known_columns
          row_key   the name of its key. A model with a prefix may still merge by `_row_key`
          arguments those of its call, if the relation is a model of this project
          sort_key  SQL for its sort key, or none
          parts     the parts of that key, each with its `sql` and `type`
          number    SQL for a row's number. It stops a query that takes a sort key for a number
          order     SQL that orders the rows, or none. The status of a sort key needs none
    -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_prefix(prefix) -%}
    {%- set given_parts = resequencer.list_argument('sort_key', sort_key) -%}
    {%- do resequencer.check_end(end) -%}
    {%- set sequence, end = resequencer.list_argument('sequence', sequence), none if end is none else end | string -%}
    {%- set names, columns = resequencer.verdict_names(prefix, is_sorted=true), resequencer.known_columns(relation) -%}
    {%- do resequencer._check_stored_model(relation, columns, sequence, names, sort_key) -%}
    {%- set sort_key = names.sort_key if names.sort_key in columns else resequencer.key_of_parts(given_parts) if given_parts else none -%}
    {%- do resequencer.check_argument(not (sort_key and end), 'end', end, 'left out, because the model has a sort_key') -%}

    {%- set checked_number -%}
            if(contains({{ names.last_run }}, '"sort_key"'), raise_error(
                'The model has a sort_key, and so no gaps. Fix: give its status and its trade-off that argument, too.'
            ), {{ names.number }})
    {%- endset -%}
    {%- set rule = resequencer.with_input_types({'sequence': sequence, 'end': end, 'tiebreak': [], 'clock': {}}, relation, columns) -%}
    {%- set own = resequencer.node_behind(relation).get('config', {}) -%}
    {%- set lacks_prefix = names.row_key not in columns if columns else own.get('unique_key') in ['_row_key', ['_row_key']] -%}
    {%- set number = names.number if columns or sort_key else checked_number -%}
    {%- do return(dict(
        rule, names=names, columns=columns, sort_key=sort_key, number=number, order=none if sort_key else number,
        sequence_key=resequencer.sequence_key_of(sequence),
        parts=resequencer._stored_parts(names.sort_key, columns.get(names.sort_key), given_parts),
        row_key='_row_key' if lacks_prefix else names.row_key, arguments=own.get('meta', {}).get('resequencer_arguments', {})
    )) -%}
{%- endmacro %}

{% macro _stored_parts(column, type, given_parts) -%}
    {%- set parts = [] -%}
    {%- for name, type in modules.re.findall('(part_[0-9]+):(.+?)(?=,part_|>$)', type or '') -%}
        {%- do parts.append({'sql': column ~ '.' ~ name, 'type': type}) -%}
    {%- endfor -%}
    {%- for sql in given_parts if not type -%}{%- do parts.append({'sql': sql, 'type': none}) -%}{%- endfor -%}
    {%- do return(parts or ([{'sql': column, 'type': type}] if type else [])) -%}
{%- endmacro %}

{% macro named_model(name, node=none) -%}
    {#- For an operation: the `table` of the model with this name, or of a node, and the `arguments` of its call. -#}
    {%- set node = node or resequencer.model_with('name', name, 'model', name) -%}
    {%- set arguments = node.config.meta.get('resequencer_arguments') -%}
    {%- do resequencer.check_argument(arguments, 'model', name, 'a model of final verdicts') -%}
    {%- do return({'table': node.relation_name, 'arguments': arguments}) -%}
{%- endmacro %}

{% macro input_of_model(node) -%}
    {#- For an operation: the table or view that a model reads. It is none for a CTE, or if the model reads several. -#}
    {%- set name, inputs = node.config.meta.get('resequencer_input', {}).get('name'), [] -%}
    {%- if name -%}{%- do return(none if resequencer.is_cte(name) else name) -%}{%- endif -%}
    {#- The parse cannot name a ref(), so the overrides are recognized by their column. Ephemeral ones are found in the call's text. -#}
    {%- set ids = node.depends_on.get('nodes', []) -%}
    {%- for id in ids -%}
        {%- set parent = graph.nodes.get(id) or graph.sources[id] -%}
        {%- set table = none if parent.config.get('materialized') == 'ephemeral' else parent.relation_name -%}
        {%- set is_overrides = ids | length > 1 and 'bake_time_overrides' in node.raw_code
            and (resequencer.stored_type('bake_time_ms', resequencer.types_of_columns(table)) if table
                else modules.re.search('bake_time_overrides\\W+ref\\W+' ~ parent.name ~ '\\W', node.raw_code)) -%}
        {%- do inputs.append(table) if not is_overrides -%}
    {%- endfor -%}
    {%- do return(inputs[0] if inputs | length == 1 else none) -%}
{%- endmacro %}

{% macro rows_with_values(columns, argument, given) -%}
    {#- For an operation: SQL for the rows with the `given` value, or list of values, in these columns. Values are compared as text. -#}
    {%- set values = [] if given is none else given if given is sequence and given is not string else [given] -%}
    {%- do resequencer.check_argument(
        values | length == columns | length, argument, given,
        'one value for each of: ' ~ columns | join(', ') if columns else 'left out, because the model has one sequence'
    ) -%}
    {%- set conditions = [] -%}
    {%- for column, value in zip(columns, values) -%}
        {%- set text = resequencer.sql_text(value | lower if value is boolean else value) -%}
        {%- set without_zeros = resequencer.text_without_zeros(column) -%}
        {%- do conditions.append('(string(' ~ column ~ ') <=> ' ~ text ~ ' or ' ~ without_zeros ~ ' <=> ' ~ text ~ ')') -%}
    {%- endfor -%}
    {%- do return(conditions | join(' and ') or 'true') -%}
{%- endmacro %}

{% macro node_behind(relation) -%}
    {#- The node of the model that a relation names, or {}. -#}
    {%- for node in (graph.get('nodes', {}).values() if execute else []) if node.relation_name == relation | string -%}
        {%- do return(node) -%}
    {%- endfor -%}
    {%- do return({}) -%}
{%- endmacro %}

{% macro is_built(node) -%}
    {%- do return(adapter.get_relation(database=node.database, schema=node.schema, identifier=node.alias) is not none) -%}
{%- endmacro %}

{% macro lacks_released_rows(table, sequence, names) -%}
    {#- Whether positions are missing. If `sequence` was edited, the hash in the row's key still shows the stored sequence. -#}
    {%- set is_lacking = 'max(' ~ names.release_position ~ ') > count(' ~ names.release_position ~ ')' -%}
    {%- for key in [resequencer.sequence_key_of(sequence), 'split(' ~ resequencer.stored_row_key(table, names) ~ ", '-')[1]"] -%}
        {%- if not run_query('select 1 from ' ~ table ~ ' group by ' ~ key ~ ' having ' ~ is_lacking ~ ' limit 1').rows -%}
            {%- do return(false) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(true) -%}
{%- endmacro %}

{% macro stored_arrival(arrived_at, columns) -%}
    {#- The argument arrived_at, or a null if the model does not store its column. `columns` is empty if they are not known. -#}
    {%- set is_lost = columns and resequencer.columns_not_named_in(columns, [arrived_at]) == columns | list -%}
    {%- do return('string(null)' if is_lost or '_metadata.' in arrived_at else arrived_at) -%}
{%- endmacro %}

{% macro order_within_arrival(row_key, arguments, columns) -%}
    {#- SQL for the order of stored rows with one effective arrival: the run in which they landed, their own time and their tiebreak. -#}
    {%- set parts, arrived_at = ['bigint(substring_index(' ~ row_key ~ ", '-', 1))"], arguments.get('arrived_at') -%}
    {%- do parts.append(resequencer.microseconds_of_time(resequencer.stored_arrival(arrived_at, columns), columns.get(arrived_at)))
        if arrived_at -%}
    {%- do return((parts + resequencer.list_argument('tiebreak', arguments.get('tiebreak'))) | join(', ')) -%}
{%- endmacro %}

{% macro stored_timer_start(names, first_part, is_planned) -%}
    {#- The timer_start of a stored row. `first_part` is that of its sort key, if it has one. -#}
    {%- set is_time = resequencer.is_time_key(first_part.sql, first_part.type) if first_part else 'false' -%}
    {%- do return(resequencer.timer_start(names.arrived_us, names.number, is_time, is_planned)) -%}
{%- endmacro %}

{% macro stored_bake_us(last_run) -%}
    {#- SQL for the bake time of a held row. -#}
    coalesce({{ resequencer.stored_fact(last_run, 'override_us') }}, {{ resequencer.stored_fact(last_run, 'bake_us') }})
{%- endmacro %}

{% macro model_with(field, value, argument, given) -%}
    {%- set found = graph.nodes.values() | selectattr('resource_type', 'eq', 'model') | selectattr(field, 'eq', value) | list -%}
    {#- A model's name stands for its latest version. -#}
    {%- for node in found if field == 'name' and node.get('version') and node.version | string == node.latest_version | string -%}
        {%- do return(node) -%}
    {%- endfor -%}
    {%- do resequencer.check_argument(found | length == 1, argument, given, 'the name of one model or its table') -%}
    {%- do return(found[0]) -%}
{%- endmacro %}

{% macro stored_fact(last_run, name) -%}
    {#- SQL for a number among the run_fact_keys. -#}
    bigint(get_json_object({{ last_run }}, '$.{{ resequencer.run_fact_keys()[name] }}'))
{%- endmacro %}

{% macro id_of_run(names) -%}
    {#- SQL for the id of the run that wrote a row. Runs of release 0.8.0 have only a clock. -#}
    coalesce({{ resequencer.stored_fact(names.last_run, 'id') }}, {{ resequencer.stored_fact(names.last_run, 'clock_us') }})
{%- endmacro %}

{% macro _check_stored_model(relation, columns, sequence, names, sort_key) -%}
    {%- if not resequencer.can_be_queried(relation) -%}{%- do return(none) -%}{%- endif -%}
    {%- do resequencer.check_argument(
        names.last_run in columns, 'relation', relation | string, 'a model of final verdicts with the same prefix'
    ) -%}
    {%- set stored = resequencer.checked_definition(relation, sequence, names) -%}
    {%- do resequencer.check_argument(
        not stored or ('sort_key' in stored) == (sort_key is not none or names.sort_key in columns), 'sort_key', sort_key,
        'written as in the call of resequence in ' ~ relation
    ) -%}
{%- endmacro %}

{% macro checked_definition(relation, sequence, names) -%}
    {#- The stored hashes of a model's arguments, or none. Another `sequence` than the model's would mix the rows of several. -#}
    {%- set query -%}
        select {{ names.last_run }} from {{ relation }} where {{ resequencer.has_all_facts(names.last_run) }} limit 1
    {%- endset -%}
    {%- for row in run_query(query).rows -%}
        {%- set stored = fromjson(row[0])[resequencer.run_fact_keys().definition] -%}
        {%- do resequencer.check_argument(
            stored['sequence'] == resequencer.definition_hash(sequence), 'sequence', sequence or none,
            'written as in the call of resequence in ' ~ relation
        ) -%}
        {%- do return(stored) -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro stored_row_key(table, names) -%}
    {#- A model with a prefix may still merge by `_row_key`. -#}
    {%- set has_prefix = names.row_key != '_row_key' and names.row_key in resequencer.types_of_columns(table) -%}
    {%- do return(names.row_key if has_prefix else '_row_key') -%}
{%- endmacro %}
