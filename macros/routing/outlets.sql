{% macro custom_outlets() -%}
    {#-
        The outlets of each ruleset that have a custom name or a capacity: a list of {ruleset (none: messages without a ruleset), verdict,
        outlet, queue, capacity (none: no limit)}. A queue shares one capacity. It is a partition, or all rulesets of an outlet that have no
        partition.
    -#}
    {%- set rulesets = settings().rulesets -%}
    {%- set given = {} -%}
    {%- for ruleset in rulesets -%}
        {%- for verdict in ruleset.capacity -%}{%- do given.update({ruleset.outlets[verdict]: ruleset.capacity[verdict]}) -%}{%- endfor -%}
    {%- endfor -%}
    {%- set free = {} -%}
    {%- do free.update(given) -%}
    {%- set queues = [] -%}
    {%- for ruleset in rulesets -%}
        {%- for verdict in ruleset.partition if partition_queue(ruleset, verdict) not in queues -%}
            {%- do queues.append(partition_queue(ruleset, verdict)) -%}
            {%- do free.update({ruleset.outlets[verdict]: free[ruleset.outlets[verdict]] - ruleset.partition[verdict]}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- set rows_ = [] -%}
    {%- for ruleset in rulesets -%}
        {%- for verdict in ruleset.outlets -%}
            {%- set outlet = ruleset.outlets[verdict] -%}
            {%- if outlet != verdict or outlet in given -%}
                {%- do rows_.append({
                    'ruleset': ruleset.name,
                    'verdict': verdict,
                    'outlet': outlet,
                    'queue': partition_queue(ruleset, verdict) if verdict in ruleset.partition else outlet,
                    'capacity': ruleset.partition.get(verdict, free.get(outlet)),
                }) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- for verdict in ['failure', 'nohit'] if verdict in given -%}
        {%- do rows_.append({'ruleset': none, 'verdict': verdict, 'outlet': verdict, 'queue': verdict, 'capacity': free[verdict]}) -%}
    {%- endfor -%}
    {%- do return(rows_) -%}
{%- endmacro %}

{% macro outlets_relation() -%}
    {#- `custom_outlets` as a relation. -#}
    select * from values
        {%- for row in custom_outlets() %}
        ({{ sql_text(row.ruleset) }}, '{{ row.verdict }}', {{ sql_text(row.outlet) }}, {{ sql_text(row.queue) }},
            {{ row.capacity if row.capacity is not none else 'cast(null as int)' }}),
        {%- endfor %}
        ('', 'released', 'released', 'released', cast(null as int))
        as outlets (ruleset, verdict, outlet, queue, capacity)
{%- endmacro %}

{% macro with_handover_batch(relation, order, count='1') -%}
    {#-
        The batch in which each row of an outlet is handed over, where a batch hands over at most `capacity` of a
        queue. Rows take places in order of `order`, `count` places each; batch b has the places from capacity x b on.
        The n-th place taken is the next free one, yet none before its own batch begins:
            place(n) = max( capacity x b(n), place(n - 1) + 1 ) = n + max{ capacity x b(m) - m : m <= n }
        So nothing needs to be remembered. The relation needs queue, capacity and batch_id. `order` must begin with batch_id.
    -#}
    select
        * except (places_before, first_place),
        (first_place + places_before + {{ count }} - 1) div capacity as handover_batch_id
    from (
        select
            *,
            max(capacity * batch_id - places_before)
                over (partition by queue order by {{ order }} rows between unbounded preceding and current row) as first_place
        from (
            select
                *,
                cast(sum({{ count }}) over (partition by queue order by {{ order }} rows between unbounded preceding and current row)
                    - {{ count }} as bigint) as places_before
            from {{ relation }} as leaving
        ) as placed
    ) as waiting
{%- endmacro %}

{% macro has_backlog(ledger, batch_number) -%}
    {#-
        Whether messages still wait at an outlet with a capacity after the given batch. Only an otherwise idle run asks. It reads the
        message counts per ruleset and batch.
    -#}
    {%- set limited = custom_outlets() | rejectattr('capacity', 'none') | list -%}
    {%- if not limited -%}
        {%- do return(false) -%}
    {%- endif -%}
    {%- set waiting = run_query(
        'select 1 from (' ~ with_handover_batch(
            '(select left_.batch_id, outlets.queue, outlets.capacity, left_.message_count from'
            ~ ' (select ruleset, disposition, batch_id, count(*) as message_count from ' ~ ledger
            ~ " where disposition in ('released', 'bypass', 'failure', 'nohit') group by ruleset, disposition, batch_id) as left_"
            ~ ' inner join (' ~ outlets_relation()
            ~ ') as outlets on left_.ruleset <=> outlets.ruleset and left_.disposition = outlets.verdict'
            ~ ' where outlets.capacity is not null)',
            'batch_id asc', 'message_count'
        ) ~ ') where handover_batch_id > ' ~ batch_number ~ ' limit 1'
    ).rows -%}
    {%- do return(waiting | length > 0) -%}
{%- endmacro %}
