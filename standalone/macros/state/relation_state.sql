{% macro relation_state(relation, asked, sender={}) -%}
    {#-
        latest_state or state_history of a relation. `sender` is empty for plain rows. debezium_state describes its entries.
        The steps are: read_changes, with_remembered_versions, the distinct versions, states_of_versions and with_memory.
    -#}
    {%- set asked = resequencer.relation_arguments(relation, asked, sender) -%}
    {%- set stored = resequencer.stored_model(relation, asked, sender) -%}
    {%- if not sender -%}{%- do resequencer.check_state_input(relation, asked, stored) -%}{%- endif -%}

    {%- set is_ended = 'if(place is null, not one.is_applied, one.place > place' ~ (' and ' ~ sender.is_in_truncate if sender) ~ ')' -%}
    {%- set versions -%}
        with _changes as (

            {{ resequencer.read_changes(relation, asked, stored, sender) }}

        ),

        {{ resequencer.with_remembered_versions(asked, stored, sender) }}

        {% set distinct = resequencer._distinct_versions(asked, stored, sender) -%}
        {{ sender.placed(distinct) if sender else distinct }}
    {%- endset -%}
    {%- set truncates = resequencer.read_truncates(relation, asked, stored, sender) if asked.truncated_when else none -%}
    {%- set truncates = sender.with_checked_tables(truncates, asked.events) if sender else truncates -%}
    {%- set states = resequencer.states_of_versions(versions, truncates, asked, is_ended=is_ended) -%}

    select
        state.*,
        is_deleted,
        {%- if asked.is_history %}
        period_from as valid_from,
        period_to as valid_to,
        is_current,
        version_number,
        {%- endif %}
        is_tied,
        unknown_columns
        {%- for name in sender.get('notes', {}) %},
        if(is_deleted, null, extra.notes.{{ name }}) as {{ name }}
        {%- endfor %}
        {%- if stored.remembers %},
        {{ resequencer.columns_for_next_run(asked, stored) }}
        {%- endif %}
    from (
        {{ sender.with_events(asked, stored) if sender }}

        {{ resequencer.with_memory(states, asked, sender) if stored.remembers else states }}
    )
    where {{ 'true' if asked.is_history else 'is_current' }} {{ 'and not is_deleted' if not asked.keep_deleted }}
{%- endmacro %}

{% macro _distinct_versions(asked, stored, sender) -%}
    {#- Equal rows are one version. It has the last of their loads, and the first of their times. -#}
    {%- set of_copies = 'partition by bucket, row_key, place, is_deleted, digest order by is_replaced, load desc, is_stored' -%}
    select
        bucket, row_key, place, own, is_deleted,
        is_deleted{{ ' and ' ~ sender.is_final_delete if sender }} as clears,
        first_from as valid_from,
        {#- A hash of the values ends a tie, so that every run ends it alike. #}
        struct(load, is_deleted, digest) as tie,
        struct(
            {%- if stored.remembers %}
            of_key, place, is_deleted, first_from as valid_from, load, digest, shape,
            {%- endif %}
            notes, of_copies as origin
        ) as extra
    from (
        select
            *,
            row_number() over ({{ of_copies }}) as copy,
            min(if(is_replaced, null, valid_from)) over copies as first_from,
            {{ sender.origin_of_copies if sender else 'origin' }} as of_copies
        from _versions
        window copies as ({{ of_copies }} rows between unbounded preceding and unbounded following)
    )
    where copy = 1 and not is_replaced
{%- endmacro %}
