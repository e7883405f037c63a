{#-
    A part of order_by that is text has the order of a sort key (values/sort_keys.sql). Its `kind` says what the text holds:
    'n' numbers, 't' times, or 'nt' both. The kind '' is text that is ordered byte by byte, or any other type.
    A number or a time becomes `sortable` text, whose bytes have the right order. Tables store that text, so it must not change.
-#}

{% macro with_text_order(feed, runs, table) -%}
    {#-
        The feed with these entries. `runs` has the stored runs of `table`.
          text_kinds    the kind of each part, by its SQL
          has_text      whether a part may be text
          is_reordered  whether one surely has a kind
          sortable_key  SQL for the order values with sortable texts, over their struct `_given`. It is none if no part has a kind
    -#}
    {%- set parts, kinds = feed.order_values | list, {} -%}
    {%- set types, stored = resequencer._types_of_order(feed, parts, runs), runs | map(attribute='text_kinds') | select | first -%}
    {%- set texts = [] -%}
    {%- for sql in parts -%}
        {%- do texts.append(sql) if modules.re.match('string|varchar|char', types.get(sql) or 'string') -%}
        {%- do kinds.update({sql: '' if sql not in texts or resequencer.is_binary_key(sql, none) else stored[loop.index0] if stored
            else resequencer._sampled_kind(feed, sql, runs and table)}) -%}
    {%- endfor -%}
    {%- set has_kind = kinds.values() | select | list | length > 0 -%}
    {%- do return(dict(
        feed, text_kinds=kinds, has_text=texts | length > 0, is_reordered=has_kind and types | length > 0,
        sortable_key=resequencer._sortable_key(feed, kinds, types) if has_kind else none
    )) -%}
{%- endmacro %}

{% macro _sortable_key(feed, kinds, types) -%}
    {#-
        The conversion is written once, because the text of a view has a limited length.
        A value of an unknown type may be no text. JSON gives it that type, and Spark keeps only one branch of each `if`.
    -#}
    {%- set texts, are_text, fields = [], [], [] -%}
    {%- for sql in feed.arguments.order_by -%}
        {%- set given, sortable = '_given.part_' ~ loop.index, '_sortables[' ~ texts | length ~ ']' -%}
        {%- set is_text = 'startswith(typeof(' ~ given ~ "), 'string')" -%}
        {%- set value = 'if(' ~ sortable ~ " rlike '^#[" ~ kinds[sql] ~ "]', " ~ sortable ~ ', null)' -%}
        {#- Outside a build, as in a unit test, no sample has shown that the text is to be ordered by its bytes. -#}
        {%- if kinds[sql] == 'nt' and not resequencer.is_building() -%}
            {%- set value = 'if(' ~ resequencer.is_plain_text('string(' ~ given ~ ')') ~ ', string(' ~ given ~ '), ' ~ value ~ ')' -%}
        {%- endif -%}
        {%- set in_own_type = resequencer.from_exact_json('to_json(array(' ~ value ~ '))', 'array(' ~ given ~ ')') ~ '[0]' -%}
        {%- set value = value if sql in types else 'if(' ~ [is_text, in_own_type, given] | join(', ') ~ ')' -%}
        {%- do fields.append(value if kinds[sql] else given) -%}
        {%- do texts.append('string(binary(string(' ~ given ~ ')))') if kinds[sql] -%}
        {%- do are_text.append(is_text) if kinds[sql] -%}
    {%- endfor -%}
    {%- set conversion = resequencer.sortable_text(kinds.values() | join) -%}
    {%- set sortables = 'transform(array(' ~ texts | join(', ') ~ '), _text -> ' ~ conversion ~ ')' -%}
    {%- set key = resequencer.with_value('_sortables', sortables, resequencer.numbered_parts(fields)) -%}
    {%- do return(key if types | length == kinds | length else 'if(' ~ are_text | join(' or ') ~ ', ' ~ key ~ ', _given)') -%}
{%- endmacro %}

{% macro sortable_text(kinds) -%}
    {#- SQL over `_text`. It begins with # and its kind, or it is null. Digits may be of any length, as in the numbers of Kinesis. -#}
    {%- set part = {'sql': '_text', 'type': 'string', 'is_number': 't' not in kinds} -%}
    {%- set of_digits = "'#n' || lpad(string(length(_digits)), 3, '0') || _digits" -%}
    {%- set of_whole -%}
        if({{ resequencer.is_time_part(part) }}, '#t', '#n') || case
                    when _whole < 0 then '000' || lpad(string(_whole + 10000000000000000000BD), 20, '0')
                    else lpad(string(length(string(_whole))), 3, '0') || string(_whole)
                end || regexp_replace(substr(string({{ resequencer.sort_fraction(part) }} + 1), 2), '[.]?0*$', '')
    {%- endset -%}
    case
                when _text rlike '^[0-9]{1,999}$'
                    then {{ resequencer.with_value('_digits', "regexp_replace(_text, '^0+(?=.)', '')", of_digits) }}
                else {{ resequencer.with_value('_whole', resequencer.sort_number(part), of_whole) }}
            end
{%- endmacro %}

{% macro unordered_text_error(sql) -%}
    {%- do return(
        'The text in ' ~ sql ~ ' has no sure order, because it is not all numbers or all times. Convert it in order_by,'
        ~ ' as with to_timestamp or a cast. To order it byte by byte, write binary(' ~ sql ~ ').'
    ) -%}
{%- endmacro %}

{% macro _types_of_order(feed, parts, runs) -%}
    {#- {SQL: type}, as far as that is known. Only a build may ask for the type of an expression. -#}
    {%- for run in runs if run.order_types and 'void' not in run.order_types -%}
        {%- do return(dict(zip(parts, run.order_types))) -%}
    {%- endfor -%}
    {%- if resequencer.is_building() -%}{%- do return(resequencer.types_of_expressions(feed.relation, parts)) -%}{%- endif -%}
    {%- set columns, types = resequencer.known_columns(feed.relation), {} -%}
    {%- for sql in parts if resequencer.stored_type(sql | trim('`'), columns) -%}
        {%- do types.update({sql: resequencer.stored_type(sql | trim('`'), columns)}) -%}
    {%- endfor -%}
    {%- do return(types) -%}
{%- endmacro %}

{% macro _sampled_kind(feed, sql, table) -%}
    {%- set texts = [resequencer.remembered_texts(feed, sql, table)] if table else [] -%}
    {%- if resequencer.can_be_queried(feed.relation, [sql]) -%}
        {%- do texts.append('select string(binary(string(' ~ sql ~ '))) as _text from ' ~ feed.relation) -%}
    {%- endif -%}
    {%- if not texts -%}{%- do return('nt') -%}{%- endif -%}
    {%- set query -%}
        select
            count(*) as count, count_if(is_plain) as plain,
            count_if(startswith(sortable, '#n')) as n, count_if(startswith(sortable, '#t')) as t
        from (
            select {{ resequencer.is_plain_text('_text') }} as is_plain,
                if(_text rlike '^#[nt][0-9]', _text, {{ resequencer.sortable_text('nt') }}) as sortable
            from ((select * from ({{ texts | join(") where _text <> '' limit 10000) union all (select * from (") }})
                where _text <> '' limit 10000))
        )
    {%- endset -%}
    {%- set found = resequencer.first_row(query) -%}
    {%- if not found.count -%}{%- do return('nt') -%}{%- endif -%}
    {%- if 2 * found.plain > found.count -%}{%- do return('') -%}{%- endif -%}
    {%- if table and found.count not in [found.n, found.t] -%}{%- do return(resequencer.keep_order_of_bytes(sql)) -%}{%- endif -%}
    {%- do return('t' if found.t > found.n else 'n') -%}
{%- endmacro %}
