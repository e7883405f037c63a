{% macro rows_to_merge(relation, rule, prefix, row_key) -%}
    {#- The input rows of an incremental resequence. A later run needs only the sequences with new, changed or held rows. -#}
    {%- set added = [row_key] -%}
    {%- for name in ['verdict', 'reason', 'settled_at', 'release_position', 'lateness_ms'] -%}
        {%- do added.append(prefix ~ name) -%}
    {%- endfor -%}
    {%- set names = resequencer.types_of_columns(relation) | list if resequencer.can_be_queried(relation) else none -%}
    {%- do resequencer.check_merge_config([row_key], names and names + added) -%}

    {%- if not is_incremental() -%}
        {%- do return(relation) -%}
    {%- elif resequencer.is_partial_run() -%}
        {%- do return('(select * from ' ~ relation ~ ' where false)') -%}
    {%- endif -%}
    {%- set stored = resequencer.types_of_own_table(row_key) | reject('in', added) | list -%}
    {%- set compared = stored | select('in', names or stored) | list -%}
    (
        select * from {{ relation }}
        left semi join ({{ resequencer._changed_sequences(relation, rule, compared, prefix, row_key) }}) as _changed
            on {{ rule.sequence_key }} = _changed_key
    )
{%- endmacro %}

{% macro _changed_sequences(relation, rule, compared, prefix, row_key) -%}
    {#- Compares the input with the model. Unlike a cursor, that misses no row that lands late. -#}
    {%- set columns = [] -%}
    {%- for name in compared -%}{%- do columns.append(resequencer.backquoted(name)) -%}{%- endfor -%}
    {%- set lost = 'The input of ' ~ model.name ~ ' has lost a row, and a merge cannot delete it. Fix: restore the row,'
        ~ ' delete its sequence from the model, or use --full-refresh. The row: ' -%}
    select distinct _sequence as _changed_key
    from (
        select _sequence, _number, 1 as new_rows, _row_checksum, false as is_held
        from (
            select
                -- Spark uses these nulls only for the model's columns that the input lacks.
                {% for column in columns %}null as {{ column }}, {% endfor %}
                {{ rule.sequence_key }} as _sequence,
                {{ resequencer.exact_bigint('string(' ~ rule.number ~ ')') }} as _number,
                {{ resequencer.checksum_of(columns) }} as _row_checksum
            from {{ relation }}
        )
        union all
        select
            {{ rule.sequence_key }}, bigint(get_json_object({{ row_key }}, '$.number')),
            -1, -{{ resequencer.checksum_of(columns) }}, {{ prefix }}verdict = 'pending'
        from {{ this }}
    )
    group by _sequence, _number
    having case
        when sum(new_rows) < 0
            then raise_error({{ resequencer.text_literal(lost) }} || to_json(struct(_sequence as sequence, _number as number)))
        else sum(new_rows) > 0 or sum(_row_checksum) <> 0 or max(is_held)
    end
{%- endmacro %}
