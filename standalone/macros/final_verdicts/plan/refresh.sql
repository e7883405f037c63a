{% macro refresh_of_verdicts(relation, rule) -%}
    {#- The `rows` that a run reads, and the `guard` of check_refresh. A full refresh may add the expired rows to the input. -#}
    {%- do resequencer.check_own_table() -%}
    {%- set types = resequencer.types_of_replaced_table() -%}
    {%- set names = resequencer.verdict_names(rule.prefix, is_sorted=true) -%}
    {#- A call without final verdicts may pass on the columns of such a model, but they stand before its own. -#}
    {%- set own = (types | list)[(types | list).index(names.verdict):] if names.verdict in types else [] -%}
    {%- set has_verdicts = modules.re.search('settled_run\\b', types | join(' ')) if rule.loaded_at else names.last_run in own -%}
    {%- if not has_verdicts -%}{%- do return({'rows': relation, 'guard': none}) -%}{%- endif -%}

    {%- do resequencer._check_no_row_rejected(names) if names.reason in types and resequencer.is_building() -%}
    {%- set identity = resequencer._identity_of_stored_rows(rule, resequencer.known_columns(relation), types) -%}
    {%- set can_keep = identity and rule.loaded_at and names.last_run in types and resequencer.is_incremental_model() -%}
    {%- set keeps = can_keep and resequencer.expired_rows_choice() == 'keep' and not resequencer.is_partial_run() -%}
    {#- Missing positions also show the deletions of release 0.9.0, which left no note. -#}
    {%- if resequencer.notes_of_table(this).deleted
        or (keeps and resequencer.lacks_released_rows(this, rule.sequence | select('in', identity) | list, names)) -%}
        {%- do exceptions.raise_compiler_error(
            'Released rows have been deleted from ' ~ model.name ~ ', as by delete_old_rows, so a rebuild would take them for missing.'
            ~ ' Fix: run it without --full-refresh. To rebuild it from the input alone, as after you have restored all of that,'
            ~ " add --vars '{resequencer__expired_rows: drop}'." ~ resequencer.after_restored_rows(this)
        ) -%}
    {%- elif keeps -%}
        {%- do return({'rows': resequencer._with_expired_rows(relation, rule, names, types, identity), 'guard': none}) -%}
    {%- endif -%}

    {%- set arguments = rule.sequence + rule.message_id + [rule.number, rule.arrived_at, rule.loaded_at] -%}
    {%- set can_ask = resequencer.can_be_queried(relation, arguments) -%}
    {%- set stored = resequencer.table_to_compare(can_ask) ~ resequencer._without_replaced(names, types) -%}
    {%- set count = resequencer._count_of_expired_rows(relation, stored, identity) if identity else 'select count(*) from ' ~ stored -%}
    {%- do return({'rows': relation, 'guard': resequencer.check_refresh(count, can_ask, can_keep)}) -%}
{%- endmacro %}

{% macro _without_replaced(names, types) -%}
    {%- do return(' where not ' ~ names.reason ~ " <=> 'replaced'" if names.reason in types else '') -%}
{%- endmacro %}

{% macro _check_no_row_rejected(names) -%}
    {%- set rows = this ~ ' where ' ~ names.verdict ~ " = 'failure' and " ~ names.reason ~ " = 'rejected'" -%}
    {%- if run_query('select 1 from ' ~ rows ~ ' limit 1').rows -%}
        {%- do exceptions.raise_compiler_error(
            'A full refresh of ' ~ model.name ~ ' would release the rows that judge_again has rejected.'
            ~ ' Fix: remove them from the input if it still has them, and then run: delete from ' ~ rows
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _identity_of_stored_rows(rule, columns, types) -%}
    {#-
        A row is known by its sequence, its number, its id and its load, as in a run. Its other values may have been edited.
        An argument does not count if it needs a column that the model has never stored. The arrival then stands in for the load.
        Without both, a new row could be taken for an expired one, and the list is empty.
    -#}
    {%- set arguments = (rule.sequence + rule.message_id + [rule.number, rule.loaded_at, rule.arrived_at]) | select | list -%}
    {%- set unstored, usable = [], [] -%}
    {%- for name in columns or arguments | map('trim', '`') if resequencer.stored_column(name, types) == 'null' -%}
        {%- do unstored.append(name) if columns or modules.re.fullmatch('[A-Za-z_]\\w*', name) -%}
    {%- endfor -%}
    {%- for sql in arguments if resequencer.columns_not_named_in(unstored, [sql]) == unstored and '_metadata.' not in sql -%}
        {%- do usable.append(sql) -%}
    {%- endfor -%}

    {%- set identity = (rule.sequence + rule.message_id) | select('in', usable) | list -%}
    {%- for sql in rule.key_parts if rule.number in usable -%}
        {%- do identity.append(
            'coalesce(string(' ~ resequencer.sort_number({'sql': sql, 'type': none}) ~ '), string(' ~ sql ~ '))' if rule.is_sorted
            else resequencer.exact_bigint(sql)
        ) -%}
    {%- endfor -%}
    {%- for load in [rule.loaded_at, rule.arrived_at] if load in usable -%}
        {%- do return(identity + [resequencer.load_number(load)]) -%}
    {%- endfor -%}
    {%- do return([]) -%}
{%- endmacro %}

{% macro _count_of_expired_rows(relation, stored, identity) -%}
    select coalesce(sum(surplus), 0)
    from (
        select greatest(sum(_sign), 0) as surplus
        from (
            select -1 as _sign, {{ resequencer._numbered(identity) }} from {{ relation }}
            union all
            select 1, {{ resequencer._numbered(identity) }} from {{ stored }}
        )
        group by _key_{{ range(1, identity | length + 1) | join(', _key_') }}
    )
{%- endmacro %}

{% macro _numbered(identity) -%}
    {% for sql in identity %}{{ sql }} as _key_{{ loop.index }}{{ ', ' if not loop.last }}{% endfor %}
{%- endmacro %}

{% macro _with_expired_rows(relation, rule, names, types, identity) -%}
    {#-
        The input and the expired rows as one relation. Their columns must fit together as in a later run.
        Among the stored rows with one identity, those have expired whose values the input lacks.
    -#}
    {%- set schema = resequencer.input_schema(relation, rule, names, types) -%}
    {%- set stops = resequencer.stop_at_changed_input(schema) | trim -%}
    {%- set same = 'partition by _key_' ~ range(1, identity | length + 1) | join(', _key_') -%}
    {%- set stored = [] -%}
    {%- for name in schema.names if resequencer.stored_type(name, types) -%}
        {%- do stored.append('_row.' ~ resequencer.quoted_name(name)) -%}
    {%- endfor -%}
    {%- set error = 'A stored row would fail, because a new column of sequence, number or arrived_at is null in it.'
        ~ ' Fix: give such rows a value in the argument, as with coalesce(boot_id, 0).' -%}
    (
        with _both as (
            {#- The checks may have a `struct(*)`, which Spark 3.5 does not take in a `where`. #}
            select
                {% if stops %}case {{ stops }} else -1 end{% else %}-1{% endif %} as _sign,
                false as _was_valid, {{ resequencer._numbered(identity) }}, {{ schema.input_row }} as _row
            from {{ relation }}
            union all
            select 1, {{ names.verdict }} <> 'failure', {{ resequencer._numbered(identity) }}, {{ schema.stored_row }}
            from {{ resequencer.replaced_rows() }}{{ resequencer._without_replaced(names, types) }}
        ),
        _unmatched as (
            select *, sum(_sign) over ({{ same }}, xxhash64(string(struct({{ stored | join(', ') }})))
                order by _sign rows unbounded preceding) > 0 as _is_unmatched
            from _both
        ),
        _counted_rows as (
            select *, sum(_sign) over ({{ same }} order by _sign, _is_unmatched rows unbounded preceding) > 0 as _has_expired
            from _unmatched
        )
        select {{ resequencer.named_columns(schema.names).values() | join(', ') }}
        from (select _row.*, _was_valid and _has_expired as _was_valid from _counted_rows where _sign < 0 or _has_expired)
        where case
            when not _was_valid or not ({{ resequencer.lacks_sequence(rule.sequence + rule.key_parts + [rule.arrived_at]) }}) then true
            else raise_error('{{ error }}')
        end
    )
{%- endmacro %}
