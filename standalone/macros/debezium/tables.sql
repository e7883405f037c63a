{% macro matches_table(name, tables) -%}
    {#- SQL for whether a name such as shop.public.orders matches the argument `table`. A flattened event may lack the schema. -#}
    {%- set patterns = [] -%}
    {%- for table in tables -%}
        {%- do patterns.append('(.*[.])?' ~ resequencer._table_pattern(table)) -%}
        {%- if '.' in table -%}{%- do patterns.append(resequencer._table_pattern(table.split('.') | last)) -%}{%- endif -%}
    {%- endfor -%}
    {{ name }} rlike {{ resequencer.sql_text('^(' ~ (patterns | join('|') or '.*') ~ ')$') }}
{%- endmacro %}

{% macro may_be_of_table(event, tables) -%}
    {#- SQL that rules out most events of other tables before their JSON is parsed. -#}
    {%- for table in tables or [''] -%}
        contains({{ event }}, '{{ (modules.re.findall('[A-Za-z0-9_]+', table.split('.') | last) + [''])[0] }}') or {% endfor -%}
    not ({{ event }} like '%"source"%"table"%"op"%' or contains({{ event }}, '"__table"'))
{%- endmacro %}

{% macro with_checked_tables(truncates, feed) -%}
    {#-
        Stops if one name matches two schemas, unless the schema has a wildcard. The scopes name the tables that any run has read.
        One table of each schema is enough for that, so the entries of further partitions are dropped.
    -#}
    {%- set tables, checked = feed.events.tables, [] -%}
    {%- for table in tables if not modules.re.search('[*].*[.]', table) -%}{%- do checked.append(table) -%}{%- endfor -%}
    {%- set group_of_name -%}
        {%- if tables -%}
            concat(''{% for table in checked %}, if(
                {{ resequencer.matches_table('name', [table]) }}, '{{ loop.index }}:' || regexp_replace(name, '[^.]*$', ''), ''
            ){% endfor %})
        {%- else -%}
            name
        {%- endif -%}
    {%- endset -%}
    select
        filter(truncates, (one, at) -> one.sort_key is not null or array_position(groups, groups[at]) = at + 1) as truncates,
        last_bucket
    from ({{ truncates }})
    lateral view explode(array(transform(truncates.scope, name -> {{ group_of_name }}))) grouped as groups
    lateral view explode(array(filter(truncates.scope, (name, at) -> array_position(groups, groups[at]) = at + 1))) examples as names
    where forall(names, one -> forall(names, other -> if(
        one > other and {% if tables -%}
        contains(one, '.') and contains(other, '.') and regexp_replace(one, '[^.]*$', '') <> regexp_replace(other, '[^.]*$', '') and (false
            {%- for table in checked %}
            or {{ resequencer.matches_table('one', [table]) }} and {{ resequencer.matches_table('other', [table]) }}
            {%- endfor %}
        )
        {%- else -%}
        other <> '' and not endswith(one, '.' || other) and not endswith(other, '.' || one)
        {%- endif %},
        raise_error(concat('The argument table matches both ', one, ' and ', other, ', so give one of these names.')), true
    )))
{%- endmacro %}

{% macro is_in_truncate(events) -%}
    {#- SQL for whether the truncate `one` covers a version. Events do not say whether two names are partitions or a renamed table. -#}
    {%- if events.truncate_scope == 'all_tables' or (events.tables | length < 2 and '*' not in events.tables | join) -%}
        true
    {%- elif events.truncate_scope == 'own_table' -%}
        case
            when one.sort_key is null or array_contains(extra.origin.tables, one.scope) then true
            when sort_key.step = 0 and next_sort_key is null
                and forall(extra.origin.tables, name -> startswith(one.scope, name || '_')) then raise_error(concat(
                one.scope, ' was truncated, but a snapshot of ', extra.origin.tables[0], ' does not say which rows it had.',
                ' Fix: take a snapshot of the partitions, give only those in table, and rebuild the model.'
            ))
        end
    {%- else -%}
        case
            when one.sort_key is null then true
            when arrays_overlap(extra.origin.tables, filter(truncates, other -> other.sort_key = one.sort_key).scope) then true
            else raise_error(concat(
                one.scope, ' was truncated, and ', extra.origin.tables[0], ' was not. Fix: pass truncate_scope to debezium():',
                ' own_table for partitions, or all_tables for a renamed table.'
            ))
        end
    {%- endif -%}
{%- endmacro %}

{% macro _table_pattern(table) -%}
    {{ resequencer.pattern_of_text(table) | replace('[*]', '[^.]*') }}
{%- endmacro %}
