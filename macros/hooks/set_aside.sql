{% macro set_records_aside() -%}
    {#-
        The adapter calls this after a Spark error in a run. It finds the records that cause the error by bisecting the
        new records, and lists them in resequencer__set_aside. It then recreates the decoder's view, in which they
        become failures. Returns their number; 0 means that no record is the cause. Above resequencer__max_undecodable
        it raises an error. The records stay listed, and the next run continues after them.
    -#}
    {%- set computed = _computed_records_relation() -%}
    {%- if computed is none or flags.WHICH not in ['run', 'build'] -%}{%- do return(0) -%}{%- endif -%}
    {%- set stretches = _stretches_to_search() -%}

    {%- set found = [] -%}
    {%- set has_window = has_subscriptions() and settings().arrivals_relation is not none -%}
    {%- do _replace_decoder(is_searching=true) if has_window -%}
    {#- An error that occurs without any record (too little memory, an unreadable file) is not caused by a record. -#}
    {%- for stretch in stretches if not found and _error_in_records(computed, stretch, 1, 0) is none -%}
        {%- do _bisect_records(computed, stretch, -9223372036854775808, 9223372036854775807, found) -%}
    {%- endfor -%}
    {%- do _replace_decoder(is_searching=false) if found or has_window -%}

    {%- do _check_set_aside_count(found) -%}
    {%- do return(found | length) -%}
{%- endmacro %}

{% macro _stretches_to_search() -%}
    {#- The ranges of records that this run reads, as SQL over intake_cursor. The new records come first. -#}
    {%- set last = none if is_full_refresh() else previous_batch(model_relation('resequencer__ledger')) -%}
    {%- set after = (last or {}).get('arrivals_to') -%}
    {%- set stretches = ['intake_cursor > ' ~ cursor_literal(after)] if after is not none else [] -%}

    {#-
        A run also rereads a table's rows at and below the cursor, and messages that waited for the clock or are routed
        again.
    -#}
    {%- if after is none or settings().arrivals_relation is not none or has_subscriptions() -%}
        {%- do stretches.append('true') -%}
    {%- endif -%}
    {%- do return(stretches) -%}
{%- endmacro %}

{% macro _check_set_aside_count(found) -%}
    {%- if found | length > settings().max_undecodable -%}
        {%- do setting_error(
            'resequencer__max_undecodable',
            'is ' ~ settings().max_undecodable ~ ', but at least ' ~ found | length
            ~ ' records of this run cause a Spark error. They were set aside, and the next run continues after them.'
            ~ ' The first error: ' ~ found[0].error ~ ' The record: ' ~ found[0].record,
            'check the expressions in resequencer__columns and the patterns of rulesets and subscriptions.'
            ' If they are right, raise the limit.'
            ' After a correction, run with --full-refresh, which reads all records again'
            ~ (' (also set resequencer__route_by: newest, or the old subscriptions are used)' if has_subscriptions())
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro delete_outdated_set_aside_rows() -%}
    {#-
        Before a rebuild, forgets the records that were set aside under different settings, so that they are read again.
        Other runs must not do this: the records already have a verdict, and views that reread them would fail.
    -#}
    {%- set table = set_aside_table() -%}
    {%- set rebuilt = [
        'model.resequencer.stg_resequencer__records', 'model.resequencer.resequencer__ledger'
    ] | select('in', selected_resources) | list -%}
    {%- set is_rebuild = is_full_refresh() and flags.WHICH in ['run', 'build'] and rebuilt | length == 2 -%}

    {%- if is_rebuild and load_relation(table) is not none -%}
        {%- set query -%}
            delete from {{ table }}
            where settings_hash <> {{ sql_text(_record_settings_hash()) }}
        {%- endset -%}
        {%- do run_query(query) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _bisect_records(computed, stretch, low, high, found) -%}
    {#-
        Finds the records that cause a Spark error among those of a range with a hash from `low` to `high`. Adds each to
        resequencer__set_aside and to the list `found`, as {error, record}. Hashes are spread evenly, so halving the
        hashes halves the records. `stretch` is the range, as SQL over intake_cursor.
    -#}
    {%- set is_within_limit = found | length <= settings().max_undecodable -%}
    {%- if is_within_limit and _error_in_records(computed, stretch, low, high) is not none -%}
        {%- set query -%}
            select cast(min(hash) as string), cast(max(hash) as string), min(record)
            from (
                select {{ record_hash() }} as hash, left(raw_record, 200) as record
                from {{ raw_records(model_relation('resequencer__arrivals')) }}
                where {{ stretch }}
            )
            where hash >= {{ low }} and hash <= {{ high }}
        {%- endset -%}
        {%- set least, most, record = run_query(query).rows[0] -%}

        {%- if least != most -%}
            {%- set middle = (least | int + most | int) // 2 -%}
            {%- do _bisect_records(computed, stretch, least | int, middle, found) -%}
            {%- do _bisect_records(computed, stretch, middle + 1, most | int, found) -%}
        {%- elif least is not none -%}
            {#- Try again, because a transient error is not caused by the record. -#}
            {%- set error = _error_in_records(computed, stretch, least, most) -%}
            {%- if error is not none -%}
                {%- do _insert_set_aside_row(least, error[:500], record) -%}
                {%- do found.append({'error': error[:500], 'record': record}) -%}
            {%- endif -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro _error_in_records(computed, stretch, low, high) -%}
    {#-
        The Spark error from evaluating `computed` (_computed_records_relation) on the records of a range with a hash
        from `low` to `high`, or none.
    -#}
    {%- set query -%}
        select max(length(computed))
        from {{ computed }}
        where {{ stretch }} and {{ record_hash() }} >= {{ low }} and {{ record_hash() }} <= {{ high }}
    {%- endset -%}
    {%- do return(adapter.error_of(query)) -%}
{%- endmacro %}

{% macro _insert_set_aside_row(hash, error, record) -%}
    {#- Adds a row to resequencer__set_aside, creates that table if needed, and logs a warning. -#}
    {%- set table = set_aside_table() -%}
    {%- do _create_set_aside_table(table) if load_relation(table) is none -%}

    {%- set query -%}
        insert into {{ table }} values (
            {{ hash }},
            {{ sql_text(_record_settings_hash()) }},
            {{ sql_text('the record' ~ expression_error_phrase() ~ 'it: ' ~ error) }},
            {{ sql_text(record) }},
            current_timestamp()
        )
    {%- endset -%}
    {%- do run_query(query) -%}

    {%- do exceptions.warn(
        'resequencer: a record was set aside and goes to resequencer__failure: ' ~ record ~ '\nSpark error: ' ~ error
    ) -%}
{%- endmacro %}

{% macro _create_set_aside_table(table) -%}
    {%- set query -%}
        create table if not exists {{ table }} (
            record_hash bigint,
            settings_hash string,
            detail string,
            record_begin string,
            found_at timestamp
        )
        using delta
        comment 'One row per record over which Spark raises what no SQL can catch, so that no run seeks it again.'
        {%- if ledger_location_root() %}
        location {{ sql_text(ledger_location_root() ~ '/' ~ table.identifier) }}
        {%- endif %}
    {%- endset -%}

    {%- do run_query(query) -%}
    {%- do adapter.cache_added(table) -%}
{%- endmacro %}

{% macro _replace_decoder(is_searching) -%}
    {#-
        Recreates the decoder's view within a run. The view gets no hash of its definition, so the next run creates it
        again. With `is_searching`, the view omits the window that numbers identical rows, so that Spark can filter it.
    -#}
    {%- set decoder = graph.nodes['model.resequencer.stg_resequencer__records'] -%}
    {%- do run_cache().update(is_searching=is_searching) -%}
    {%- set query = adapter.nest_steps(render(decoder.raw_code)) -%}
    {%- do run_cache().pop('is_searching') -%}

    {%- set creation -%}
        create or replace view {{ model_relation(decoder.name) }} as {{ query }}
    {%- endset -%}
    {%- do run_query(creation) -%}
{%- endmacro %}

{% macro _computed_records_relation() -%}
    {#-
        A relation with everything that a run computes per record: intake_cursor, intake, raw_record, computed (JSON).
        None until the views exist.
    -#}
    {%- set views = {'int_resequencer__routed': '*'} -%}
    {%- if has_subscriptions() -%}
        {%- set patterns = sql_text((_subscription_patterns() + _former_patterns()) | tojson) -%}
        {%- set matches -%}
            transform(from_json({{ patterns }}, 'array<array<string>>'), one -> promoted[one[0]] rlike one[1])
        {%- endset -%}
        {%- do views.update({'int_resequencer__forwarded': '*', 'int_resequencer__publications': '*, ' ~ matches}) -%}
    {%- endif -%}

    {%- set queries = [] -%}
    {%- for view, columns in views.items() if model_relation(view) is not none -%}
        {%- set query -%}
            select intake_cursor, intake, raw_record, to_json(struct({{ columns }})) as computed
            from {{ model_relation(view) }}
        {%- endset -%}
        {%- do queries.append(query) -%}
    {%- endfor -%}
    {%- do return('(' ~ queries | join(' union all ') ~ ') as computed_of_records' if queries else none) -%}
{%- endmacro %}

{% macro _record_settings_hash() -%}
    {#-
        A hash of the settings that define what is computed per record. If it changes, records that were set aside may
        be readable (delete_outdated_set_aside_rows).
    -#}
    {%- set computed = [] -%}
    {%- for name in ['columns', 'forwarding', 'rulesets', 'ruleset_defaults']
        + (['pipelines', 'publisher', 'route_by'] if has_subscriptions() else []) -%}
        {%- do computed.append(var('resequencer__' ~ name, none)) -%}
    {%- endfor -%}
    {%- if has_subscriptions() -%}
        {%- do computed.extend([_subscription_patterns(), settings().rulesets]) -%}
    {%- endif -%}
    {%- do return(local_md5(computed | string)) -%}
{%- endmacro %}

{% macro _subscription_patterns(subscriptions=none) -%}
    {#-
        The distinct regular expressions that subscriptions (by default those of the settings) apply to messages:
        [[property, pattern]].
    -#}
    {%- set found = {} -%}
    {%- for subscription in (subscriptions if subscriptions is not none else subscription_definitions() or []) -%}
        {%- for predicate in (subscription.groups or []) | sum(start=[]) if predicate.operator == 'pattern' -%}
            {%- set pattern = ('(?iu)' if predicate.ignore_case else '') ~ predicate.operands[0].value -%}
            {%- do found.update({(predicate.property, pattern): true}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(found | map('list') | sort) -%}
{%- endmacro %}

{% macro _former_patterns() -%}
    {#-
        Like _subscription_patterns, but for all past versions. The list is empty unless this run is a rebuild that
        routes by those versions.
    -#}
    {%- set versions = model_relation('resequencer__subscription_versions') -%}
    {%- set former = [] -%}
    {%- if is_full_refresh() and settings().route_by != 'newest' and versions is not none -%}
        {%- set query -%}
            select distinct definition
            from {{ versions }}
            where definition like '%pattern%'
        {%- endset -%}
        {%- for row in run_query(query).rows -%}
            {%- do former.append(fromjson(row[0])) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return(_subscription_patterns(former)) -%}
{%- endmacro %}
