{% macro rows_to_merge(relation, rule, prefix, row_key) -%}
    {#- The input rows of an incremental resequence. A later run needs only the sequences with new, changed or held rows. -#}
    {%- set added = [row_key] -%}
    {%- for name in ['verdict', 'reason', 'settled_at', 'release_position', 'lateness_ms'] -%}
        {%- do added.append(prefix ~ name) -%}
    {%- endfor -%}
    {%- set names = resequencer.types_of_columns(relation) | list if resequencer.can_be_queried(relation) else none -%}
    {%- do resequencer.check_merge_config([row_key], added, names) -%}

    {%- if not is_incremental() -%}
        {%- do return(relation) -%}
    {%- elif resequencer.is_partial_run() -%}
        {%- do return('(select * from ' ~ relation ~ ' where false)') -%}
    {%- endif -%}
    {%- set stored_names = resequencer.types_of_own_table(row_key) | list -%}
    {%- set final = resequencer.verdict_names(prefix) -%}
    {#- An input may be a model of final verdicts, too. Its columns stand before this model's own. -#}
    {%- if final.verdict in stored_names and final.last_run in stored_names[stored_names.index(final.verdict):] -%}
        {%- do resequencer.check_argument(false, 'loaded_at', none, 'given, because ' ~ model.name ~ ' has stored final verdicts') -%}
    {%- endif -%}
    {%- set stored = stored_names | reject('in', added) | list -%}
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
    {%- for name in compared -%}{%- do columns.append(resequencer.quoted_name(name)) -%}{%- endfor -%}
    {%- set lost = 'The input of ' ~ model.name ~ ' no longer gives a stored ' ~ row_key ~ ', and a merge cannot delete it.'
        ~ ' Fix: restore a lost row, delete its sequence from the model, or use --full-refresh.'
        ~ ' An input that expires needs the argument loaded_at. The row: ' -%}
    select distinct _sequence as _changed_key
    from (
        select
            _sequence, {{ resequencer.row_key_of('_sequence', '_number', 1) }} as first_key,
            0 as stored_copy, _row_checksum, false as is_held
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
            {{ rule.sequence_key }}, regexp_replace({{ row_key }}, ':[0-9]+}$', ':1}'),
            int(replace(substring_index({{ row_key }}, ':', -1), '}')),
            -{{ resequencer.checksum_of(columns) }}, {{ prefix }}verdict = 'pending'
        from {{ this }}
    )
    group by _sequence, first_key
    having case
        when count_if(stored_copy > 0) > max(stored_copy)
            then raise_error({{ resequencer.sql_text(resequencer.stored_twice_error()) }} || first_key)
        when count_if(stored_copy = 0) < greatest(max(stored_copy), count_if(stored_copy > 0))
            then raise_error({{ resequencer.sql_text(lost) }} || first_key)
        -- Release 0.5.0 has judged the spellings of a collated sequence apart, and no checksum shows that.
        else sum(_row_checksum) <> 0 or max(is_held) or {{ resequencer.is_collated('_sequence') }}
    end
{%- endmacro %}

{% macro row_key_of(sequence, number, copy) -%}
    {#- JSON writes bytes that are not UTF-8 as the replacement character. Only such a sequence also has its `bytes` in the key. -#}
    {%- set fields -%}
        struct(
            {{ sequence }} as sequence,
            if(
                regexp_replace(string({{ sequence }}), '^', '') <> string({{ sequence }})
                and contains(to_json({{ sequence }}), string(x'EFBFBD')),
                hex(string({{ sequence }})), null
            ) as bytes,
            {{ number }} as number,
            {{ copy }} as copy
        )
    {%- endset -%}
    {#- A session may be set to write null fields. -#}
    replace({{ resequencer.exact_json(fields) }}, '},"bytes":null,', '},')
{%- endmacro %}
