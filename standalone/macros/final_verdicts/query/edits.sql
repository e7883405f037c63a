{#-
    A run that reads a load again tells its new rows from the stored and the edited ones.
    A row is `loose` if the other side has no row with all its values. Each step of pairing gives loose rows a partner on the other side.
    The surest evidence comes first. An input row that stays without a partner is new.
-#}

{% macro unsettled_rows(rows, of_row, rule, plan) -%}
    {#-
        The steps up to `_unsettled_rows`, which has the new and the pending ones among `rows`. It keeps the columns `of_row`.
        Its parts are blocks, because lateral_subquery allows no CTE.
    -#}
    {%- set cursor, load = plan.cursor, resequencer.same_load(plan.cursor) -%}
    {%- set pairings = resequencer._pairings(rule, cursor) -%}
    _hashed_rows as (

        select
            *,
            {%- for role in ['all'] + (['arrival', 'unplaced', 'payload', 'contents'] if cursor.has_edits else []) %}
            xxhash64({{ resequencer._compared_text(rule, cursor, role) }}) as {{ role }}_hash,
            {%- endfor %}
            {%- if cursor.has_edits %}
            {{ resequencer._may_have_expired(rule, cursor) }}
            {{ resequencer._is_restamped(cursor) }} as is_restamped,
            {%- endif %}
            {{ load }} as load_key
        {%- if cursor.has_edits %}
        from (select *, {{ resequencer.load_number('load', cursor.input_type) }} as load_value,
            {{ cursor.lowest }} as lowest_load from {{ rows }})
        {%- else %}
        from {{ rows }}
        {%- endif %}

    ),

    {%- set matched %}
        -- Each stored row accounts for one input row with all its values. Among equal rows, a bypassed one is the first to be loose.
        select
            *,
            {{ resequencer._with_same_payload(rule, plan) if plan.payload_reach else 'null' }} as same_payload,
            case
                when stored is null then sum(if(stored is null, 1, -1)) over up_to > 0
                {%- if cursor.has_edits %}
                when not is_compared or stored.reason = 'replaced' then false
                {%- endif %}
                else count(stored) over up_to > count_if(stored is null) over equal
            end as is_loose
        from (
            select *, struct(stored, sequence_key, number, load_key, {{ 'message_id' if rule.message_id else '0' }} as id
                {{- ', contents_hash, all_hash, may_have_expired, is_split, is_compared' if cursor.has_edits }}) as facts
            from _hashed_rows
            {%- if not cursor.has_edits or plan.payload_reach %}
            distribute by {{ 'payload_hash' if cursor.has_edits else 'sequence_key' }}
            {%- endif %}
        )
        {%- set equal = 'partition by ' ~ ('payload_hash, ' if plan.payload_reach else '') ~ 'sequence_key, number, load_key, all_hash'
            ~ ' order by stored is null, stored.reason is not null and stored.open_key is null' %}
        window
            {%- if plan.payload_reach %}
            alike as (partition by payload_hash),
            {%- endif %}
            equal as ({{ equal }} rows between unbounded preceding and unbounded following),
            up_to as ({{ equal }} rows unbounded preceding)
    {%- endset %}

    {%- set edited %}
        -- The first line that applies says what an edit means for both rows of a pair.
        select
            *,
            case
                when old is null or new is null then null
                when old.stored.open_key is not null and old.load_key <=> new.load_key then 'follow'
                {%- if cursor.has_edits and rule.message_id %}
                when loaded_again is not null and not old.id <=> new.id
                    then if(old.load_key <=> new.load_key or is_restamped, 'bypass', 'new')
                {%- endif %}
                when is_in_place and {{ 'true' if cursor.is_restamped else 'old.load_key <=> new.load_key' }} then 'nothing'
                {%- if cursor.has_edits %}
                when is_in_place and old.contents_hash = new.contents_hash
                    then if(old.stored.open_key is null or old.may_have_expired, '{{ 'copy' if rule.is_sorted else 'new' }}', 'follow')
                when old.stored.open_key is not null then if(is_in_place or not old.may_have_expired, 'replace', 'new')
                when not is_in_place and nvl(old.stored.reason, 'edited') in ('edited', 'duplicate') then 'bypass'
                {%- endif %}
                else 'new'
            end as edit
        from (
            select
                *, if(stored is null, partner, facts) as old, if(stored is null, facts, partner) as new,
                sequence_key <=> partner.sequence_key and number <=> partner.number as is_in_place
            from (select *, {{ resequencer._partner(pairings) }} as partner
                from ({{ resequencer._paired_rows(matched, pairings, rule) }}))
        )
    {%- endset %}

    {%- set unsettled %}
        -- An input row that follows an edit takes the key of its stored row. In the same place, it also takes over a wait that has begun.
        select
            sequence_key, number, {{ of_row | join(', ') }},
            {%- if cursor.has_edits %}
            case
                when stored is not null then if(edit = 'replace', 'replaced', fault)
                when edit = 'copy' then 'duplicate'
                -- A former copy is a new row, unless the row that it repeats has moved along with it.
                when edit = 'bypass' and (is_in_place or max(edit = 'bypass' and not old.stored.reason <=> 'duplicate') over same_number)
                    then 'edited'
                else fault
            end as fault,
            {%- else %}
            fault,
            {%- endif %}
            if(takes_wait, old.stored.arrived_us, arrived_us) as arrived_us,
            stored is not null or takes_wait as goes_on,
            if(edit = 'follow', old.stored, stored) as stored
        from (
            select *, (stored is null and edit in ('follow', 'replace') and is_in_place and old.id <=> new.id and fault is null
                and ({{ resequencer.is_held('old.stored.reason') }} or old.stored.reason = 'awaiting_confirmation')) is true as takes_wait
            from ({{ edited }})
        )
        where if(
            stored is null, not edit <=> 'nothing',
            stored.open_key is not null and not edit <=> 'follow'{{ " and (stored.is_pending or edit <=> 'replace')" if cursor.has_edits }}
        )
        {%- if cursor.has_edits %}
        window same_number as (partition by sequence_key, number)
        {%- endif %}
    {%- endset %}

    _unsettled_rows as (

        select * from {{ resequencer.lateral_subquery(unsettled) }}

    ),
{%- endmacro %}

{% macro _pairings(rule, cursor) -%}
    {#-
        Each has the `name` of its column, the `keys` that partners share, and SQL for the rows that it `takes`.
        Unless it `has_ranks`, only one row of each side gets a partner. That saves a sort.
    -#}
    {%- set id = ['message_id'] if rule.message_id else [] -%}
    {%- set is_open, has_no_id = '(stored is null or stored.open_key is not null)', 'message_id is null' if id else 'true' -%}
    {%- set of_values = {
        'name': 'edited', 'about': 'The other values of a row have changed.', 'keys': ['sequence_key', 'number', 'load_key'] + id,
        'takes': 'not (is_split and ' ~ has_no_id ~ ')' if cursor.has_edits and rule.is_sorted else 'true', 'has_ranks': true,
    } -%}
    {%- if not cursor.has_edits -%}{%- do return([of_values]) -%}{%- endif -%}

    {%- set place = ['sequence_key'] + ([] if id and rule.unique_ids is not false else ['number']) -%}
    {%- do return([
        {
            'name': 'moved', 'about': 'Only the sequence, the number or the id of a row has changed.', 'has_ranks': true,
            'keys': ['load_key', 'unplaced_hash'], 'takes': 'not is_split' if rule.columns.payload else 'not (is_split or is_only_load)',
        },
        of_values,
        {
            'name': 'moved_and_edited', 'about': 'The number and other values of an open row have changed, but not its arrival.',
            'keys': ['sequence_key', 'load_key', 'arrival_hash'], 'takes': is_open ~ ' and not (is_split or is_only_load)',
        },
        (id or not rule.is_sorted) and not cursor.is_restamped and {
            'name': 'corrected', 'about': 'An open row has come again with another load.',
            'keys': place + id, 'takes': is_open ~ (' and message_id is not null' if id else ''),
        },
        (rule.is_sorted or cursor.is_restamped) and {
            'name': 'loaded_again', 'about': 'A row has come again in its place, with the same contents.', 'has_ranks': true,
            'keys': ['sequence_key', 'number', 'contents_hash'], 'takes': 'not is_split',
        },
    ] | select | list) -%}
{%- endmacro %}

{% macro _paired_rows(matched, pairings, rule) -%}
    {%- if not pairings -%}
        select * from ({{ matched }}) where is_loose or stored.open_key is not null
    {%- else -%}
        {%- set pairing, earlier = pairings[-1], pairings[:-1] -%}
        {%- set name, keys = pairing.name, pairing['keys'] | join(', ') -%}
        {%- set takes = 'is_loose and ' ~ pairing.takes ~ ' and ' ~ resequencer._partner(earlier) ~ ' is null' -%}
        {%- set rows = resequencer._paired_rows(matched, earlier, rule) -%}
        {%- set rows = rows ~ '\n        distribute by sequence_key' if earlier | length == 1 else rows -%}
        {%- set order = 'sequence_key, number, stored.reason is not null and stored.open_key is null, arrived_us, '
            ~ ('tiebreak, ' if rule.tiebreak else '') ~ 'all_hash' -%}
        {%- if pairing.has_ranks %}
        select *, nvl2({{ name }}_rank, nvl(lag(facts) over pair, lead(facts) over pair), null) as {{ name }}
        from (
            -- {{ pairing.about }} Rows with the same rank are partners.
            select *, if({{ takes }}, count_if({{ takes }}) over side, null) as {{ name }}_rank
            from ({{ rows }})
            window side as (partition by {{ keys }}, stored is null order by {{ order }} rows unbounded preceding)
        )
        window pair as (partition by {{ keys }}, {{ name }}_rank order by stored is null)
        {%- else %}
        -- {{ pairing.about }} The last stored row and the first input row are partners.
        select *, if(stored is null, lag(if(stored is null, null, facts)) over pair, lead(if(stored is null, facts, null)) over pair)
            as {{ name }}
        from ({{ rows }})
        window pair as (partition by {{ keys }}, if({{ takes }}, null, stored is null) order by stored is null, {{ order }})
        {%- endif %}
    {%- endif -%}
{%- endmacro %}

{% macro _partner(pairings) -%}
    coalesce({{ (['same_payload'] + pairings | map(attribute='name') | list) | join(', ') }})
{%- endmacro %}

{% macro _compared_text(rule, cursor, role) -%}
    {#- An input that stamps its rows again may also give them new UUIDs. -#}
    {%- set text = resequencer.text_of_columns(rule.columns[role], 'input_row.') -%}
    {%- if role != 'contents' or not (cursor.is_restamped or rule.is_sorted) -%}{%- do return(text) -%}{%- endif -%}
    {%- set without_uuids = 'regexp_replace(' ~ text ~ ", '[0-9a-f]{8}(-[0-9a-f]{4}){4}[0-9a-f]{8}', '')" -%}
    {%- set is_stripped = 'true' if rule.message_id else resequencer._is_restamped(cursor) -%}
    {{ {'true': without_uuids, 'false': text}.get(is_stripped, 'if(' ~ [is_stripped, without_uuids, text] | join(', ') ~ ')') }}
{%- endmacro %}

{% macro _is_restamped(cursor) -%}
    {#- If the plan could not see the input, each input without an old load counts. -#}
    {%- if cursor.is_fixed or cursor.load is none -%}{%- do return('true' if cursor.is_restamped else 'false') -%}{%- endif -%}
    (lowest_load > {{ cursor.load }}) is true
{%- endmacro %}

{% macro _may_have_expired(rule, cursor) -%}
    {#- Columns on whether a stored row without an input row may simply be unread, or have left it. See plan/split_load.sql. -#}
    {%- set is_at_cursor = 'load_value = ' ~ cursor.load if cursor.load is not none and rule.loaded_at == rule.arrived_at else 'false' -%}
            (load_value < {{ resequencer.lowest_compared_load(cursor) | tojson }}) is not true as is_compared,
            (load_value < lowest_load) is true as may_have_expired,
            ({{ is_at_cursor ~ ' and ' ~ cursor.is_split if cursor.is_split else 'false' }}) is true as is_split,
            ({{ is_at_cursor }} and load_value = lowest_load) is true as is_only_load,
{%- endmacro %}

{% macro _with_same_payload(rule, plan) -%}
    {#-
        SQL for the partner of a row that has moved, also under a new load. No further row may have their payload.
        The two share the sequence or the number. The stored row has not just expired.
        Nor is the input row its successor, as in a table with the newest row of each sequence.
    -#}
    {%- set is_old = 'stored is not null and not ' ~ resequencer.is_other_version('stored.reason') -%}
    {%- set is_successor = 'two.new.number >= two.old.number' if rule.is_sorted
        else 'try_subtract(two.new.number, two.old.number) in (0, 1)' -%}
            if((stored is null or {{ is_old }})
                and count_if({{ is_old }}) over alike = 1 and count_if(stored is null) over alike = 1,
                transform(array(struct(
                    first(if({{ is_old }}, facts, null), true) over alike as old,
                    first(if(stored is null, facts, null), true) over alike as new
                )), two -> case
                    when two.old.may_have_expired or two.old.is_split or not two.old.is_compared then null
                    when two.old.all_hash = two.new.all_hash then null
                    when if(two.old.sequence_key <=> two.new.sequence_key, {{ is_successor }},
                        {{ 'not two.old.number <=> two.new.number' if plan.payload_reach == 'model' else 'true' }}) then null
                    else if(stored is null, two.old, two.new)
                end)[0], null)
{%- endmacro %}
