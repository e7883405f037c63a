{#-
    A `pair` is one message with its old and its new outcome. Both are structs (verdict_outcome), and null if that side lacks the message.
    ledgers.sql and preview.sql have further sources of pairs, and report.sql prints the counts.
-#}

{% macro compare_verdicts(old, new, key=none, prefix='') -%}
    {{ resequencer.counts_of_pairs(resequencer._pairs(old, new, key, prefix)) }}
{%- endmacro %}

{% macro changed_verdicts(old, new, key=none, prefix='') -%}
    select * from ({{ resequencer._compared_pairs(resequencer._pairs(old, new, key, prefix)) }}) where is_changed
{%- endmacro %}

{% macro counts_of_pairs(pairs) -%}
    {%- set kind = 'old_verdict, old_reason, new_verdict, new_reason' -%}
    with _counted as (

        -- One row per changed message, and one for all unchanged messages of a kind.
        select
            {{ kind }},
            if(is_changed, message, null) as example,
            count(*) as message_count,
            count_if(is_changed) as changed_count,
            count_if(old_settled_at <> new_settled_at) as changed_time_count,
            count_if(old_position <> new_position) as changed_position_count
        from ({{ resequencer._compared_pairs(pairs) }})
        group by 1, 2, 3, 4, 5

    )

    select
        {{ kind }},
        sum(message_count) as message_count,
        sum(changed_count) as changed_count,
        sum(changed_time_count) as changed_time_count,
        sum(changed_position_count) as changed_position_count,
        sort_array(collect_list(if(nth <= 3, example, null))) as examples
    from (select *, row_number() over (partition by {{ kind }} order by example nulls last) as nth from _counted)
    group by {{ kind }}
{%- endmacro %}

{% macro verdict_outcome(verdict, reason, settled_at, position, is_unsure='false', maybe_settled_at='timestamp(null)') -%}
    {#-
        A ledger that has gone on no longer tells why a message was pending. That outcome `is_unsure`, and agrees with any pending one.
        It also agrees with one that was settled at `maybe_settled_at`.
    -#}
    struct(
        {{ verdict }} as verdict, {{ reason }} as reason, {{ settled_at }} as settled_at, {{ position }} as position,
        {{ is_unsure }} as is_unsure, {{ maybe_settled_at }} as maybe_settled_at
    )
{%- endmacro %}

{% macro pairs_by_identity(rows, message) -%}
    {#- `rows` has is_old, identity, outcome and label. `message` is SQL over identity and label. Copies are paired in their order. -#}
    {%- set copy = "struct(contains(outcome.reason, 'duplicate') is true, outcome.verdict = 'pending', outcome, label)" -%}
    select {{ message }} as message, old, new
    from (
        select identity, coalesce(old_copies.label, new_copies.label) as label, old_copies.outcome as old, new_copies.outcome as new
        from (
            select identity, inline(arrays_zip(old_copies, new_copies))
            from (
                select
                    identity,
                    sort_array(collect_list(if(is_old, {{ copy }}, null))) as old_copies,
                    sort_array(collect_list(if(is_old, null, {{ copy }}))) as new_copies
                from (select *, {{ resequencer.hash_of_key('identity') }} as identity_hash from ({{ rows }}) distribute by identity_hash)
                group by identity_hash, identity
            )
        )
    )
{%- endmacro %}

{% macro _pairs(old, new, key, prefix) -%}
    {%- do resequencer.check_relation_argument(old) -%}
    {%- do resequencer.check_relation_argument(new) -%}
    {%- do resequencer.check_prefix(prefix) -%}
    {%- set columns = resequencer.list_argument('key', key) -%}
    {%- if not columns -%}{%- do return(resequencer.pairs_of_ledgers(old, new)) -%}{%- endif -%}

    {%- set rows -%}
        {%- for relation in [old, new] %}
        select
            {{ loop.first | lower }} as is_old,
            struct({{ columns | join(', ') }}) as identity,
            {{ resequencer.verdict_outcome(prefix ~ 'verdict', prefix ~ 'reason', prefix ~ 'settled_at', prefix ~ 'release_position') }}
                as outcome,
            0 as label
        from {{ relation }}
        {{ 'union all' if loop.first }}
        {%- endfor %}
    {%- endset -%}
    {%- do return(resequencer.pairs_by_identity(rows, 'to_json(identity)')) -%}
{%- endmacro %}

{% macro _compared_pairs(pairs) -%}
    select
        message,
        old.verdict as old_verdict,
        old.reason as old_reason,
        new.verdict as new_verdict,
        new.reason as new_reason,
        old.settled_at as old_settled_at,
        new.settled_at as new_settled_at,
        old.position as old_position,
        new.position as new_position,
        not (
            (old.verdict, old.reason, old.settled_at, old.position) <=> (new.verdict, new.reason, new.settled_at, new.position)
            or coalesce(old.is_unsure and (new.verdict = 'pending' or new.settled_at = old.maybe_settled_at), false)
            or coalesce(new.is_unsure and (old.verdict = 'pending' or old.settled_at = new.maybe_settled_at), false)
        ) as is_changed
    from ({{ pairs }})
{%- endmacro %}
