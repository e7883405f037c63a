{% macro by_ruleset(part) -%}
    {#-
        The `_ruleset_expression` of each message's own ruleset. Rulesets with the same expression share a branch. If all agree, there is no
        `case`.
    -#}
    {%- set branches = {} -%}
    {%- for ruleset in settings().rulesets -%}
        {%- do branches.setdefault(_ruleset_expression(ruleset, part), []).append(sql_text(ruleset.name)) -%}
    {%- endfor -%}
    {%- if branches | length == 1 -%}
        {{- branches | first -}}
    {%- else -%}
        case
            {{ ruleset_branches(branches) }}
        end
    {%- endif -%}
{%- endmacro %}

{% macro _ruleset_expression(ruleset, part) -%}
    {#-
        The SQL expressions of one ruleset.
        Over a message's columns: order_group, group, has_group (whether a group is required), max_ahead_us, key (for a composite key also
        first_key and second_key), outlink, claim (the id, and whether it claims), link (the number that it follows or covers), and no_group
        and no_key (the failure details).
        Over its sort_key: number (a bigint with the key's order) or value (for other key types), both null for an invalid key, and
        wrong_key (the failure detail).
    -#}
    {%- if part == 'order_group' -%}
        {#- If groups are named after their rulesets, one expression covers all of them. -#}
        {%- do return(
            'ruleset' if ruleset.order_group == ruleset.name and settings().rulesets | length > 1 else sql_text(ruleset.order_group)
        ) -%}
    {%- elif part == 'group' -%}
        {%- do return(template_expression(ruleset.group_by)) -%}
    {%- elif part == 'max_ahead_us' -%}
        {%- do return('cast(' ~ ruleset.max_ahead_us | tojson ~ ' as bigint)') -%}
    {%- elif part == 'has_group' -%}
        {%- do return('false' if ruleset.group_by == '' else 'true') -%}
    {%- elif part == 'claim' -%}
        {%- set id = template_expression(ruleset.claim.id) if ruleset.claim.id else _ruleset_expression(ruleset, 'key') -%}
        {%- do return("named_struct('id', " ~ id ~ ", 'is_claim', " ~ ('true' if ruleset.claim.is_claim else 'false') ~ ')') -%}
    {%- elif part == 'outlink' -%}
        {%- do return(sql_text(ruleset.outlink)) -%}
    {%- elif ruleset.outlink is not none -%}
        {%- do return('cast(null as ' ~ {'number': 'bigint', 'value': row_type('key_value')}.get(part, 'string') ~ ')') -%}
    {%- elif part == 'link' -%}
        {%- do return(
            'cast(null as string)' if ruleset.mode.link is none else "nullif(" ~ template_expression(ruleset.mode.link) ~ ", '')"
        ) -%}
    {%- elif part in ['key', 'first_key', 'second_key'] -%}
        {%- set parts = [] -%}
        {%- for template in ruleset.key -%}
            {%- do parts.append(
                'nullif(' ~ substitution_expression(template_expression(template), ruleset.key_substitution[loop.index0]) ~ ", '')"
            ) -%}
        {%- endfor -%}
        {%- if part == 'key' -%}
            {%- do return(parts[0] if parts | length == 1 else 'concat(' ~ parts | join(", '/', ") ~ ')') -%}
        {%- elif parts | length == 1 -%}
            {%- do return('cast(null as string)') -%}
        {%- endif -%}
        {%- do return(parts[0] if part == 'first_key' else parts[1]) -%}
    {%- elif part == 'number' -%}
        {%- if ruleset.key | length == 1 -%}
            {%- do return(key_number(ruleset)) -%}
        {%- endif -%}
        {%- do return(composite_number(ruleset) if ruleset.mode.second_below is not none else 'cast(null as bigint)') -%}
    {%- elif part == 'value' -%}
        {%- do return(key_value(ruleset)) -%}
    {%- elif part == 'wrong_key' -%}
        {%- set wrong = key_types()[ruleset.key_type].wrong -%}
        {%- set wrong = sql_text(wrong ~ (', before or after the slash' if ruleset.key | length > 1 else '')) -%}
        {%- if ruleset.mode.second_below is none -%}
            {%- do return(wrong) -%}
        {%- endif -%}
        {%- set lowest, highest = ruleset.mode.wrap_to or 0, ruleset.mode.second_below - 1 -%}
        {%- do return(
            'case when ' ~ as_integer('second_key') ~ ' not between ' ~ lowest ~ ' and ' ~ highest
            ~ " then concat(second_key, ' after the slash is not from " ~ lowest ~ ' to ' ~ highest ~ "') else " ~ wrong ~ ' end'
        ) -%}
    {%- elif part == 'no_group' -%}
        {%- if ruleset.group_by == '' -%}
            {%- do return('cast(null as string)') -%}
        {%- elif ruleset.group_by == '##sequence_id##' -%}
            {%- set fix = '. Fix: map its field in resequencer__columns, or split a list of messages with resequencer__landing.records' -%}
            {%- do return(
                "concat('the sequence_id is missing', " ~ other_missing_columns_detail(['sequence_id']) ~ ', ' ~ sql_text(fix) ~ ')'
            ) -%}
        {%- endif -%}
        {%- do return(_missing_names_detail('group_by', [ruleset.group_by], ['sequence_id'])) -%}
    {%- elif part == 'no_key' -%}
        {%- do return(
            "'the sequence_number is missing'" if ruleset.key == ['##sequence_number##'] else _missing_names_detail('key', ruleset.key)
        ) -%}
    {%- endif -%}
    {%- do exceptions.raise_compiler_error('A ruleset has no ' ~ part ~ '.') -%}
{%- endmacro %}

{% macro ruleset_branches(branches) -%}
    {#- The arms of a `case` by ruleset, from {expression: names of the rulesets it is for, as SQL}. -#}
    {%- set arms = [] -%}
    {%- for expression in branches -%}
        {%- do arms.append('when ruleset in (' ~ branches[expression] | join(', ') ~ ') then ' ~ expression) -%}
    {%- endfor -%}
    {%- do return(arms | join('\n        ')) -%}
{%- endmacro %}

{% macro rulesets_relation() -%}
    {#- The names of the rulesets as a relation, and `nohit` for messages that match none. -#}
    select * from values
        {%- for ruleset in settings().rulesets %}
        ({{ sql_text(ruleset.name) }}),
        {%- endfor %}
        ('nohit')
        as rulesets (ruleset)
{%- endmacro %}

{% macro rejection_struct(reason, detail, outlet='failure') -%}
    {#- Why a message is not ordered: the outlet it goes to, the reason, and in `detail` (SQL) what exactly is wrong. -#}
    struct('{{ outlet }}' as outlet, {{ sql_text(reason) }} as reason, {{ detail }} as detail)
{%- endmacro %}

{% macro _missing_names_detail(field, templates, besides=none) -%}
    {#-
        SQL that lists the names in a field's templates that a message lacks. If `besides` is given, it also lists any other missing
        columns. If no name is missing, it says that the result is empty.
    -#}
    {%- set names, lacking = [], [] -%}
    {%- for name in modules.re.findall('##([^#]+)##', templates | join(' ')) if name not in names -%}
        {%- do names.append(name) -%}
        {%- do lacking.append('case when nullif(' ~ field_expression(name) ~ ", '') is null then " ~ sql_text(name) ~ ' end') -%}
    {%- endfor -%}
    {%- set phrase = "coalesce(concat('a field of " ~ field ~ " is missing: ', nullif(concat_ws(', ', " ~ lacking | join(', ')
        ~ "), '')), 'the value of " ~ field ~ " is empty')" -%}
    {%- do return(phrase if besides is none else 'concat(' ~ phrase ~ ', ' ~ other_missing_columns_detail(names + besides) ~ ')') -%}
{%- endmacro %}

{% macro other_missing_columns_detail(columns) -%}
    {#-
        SQL that lists the other columns that a record lacks: '; sequence_id and … are missing as well', or ''. A record that
        resequencer__columns does not fit lacks all of them. Optional columns (is_last, sequence_total) are ignored.
    -#}
    {%- set needed = ['arrived_at', 'sequence_id', 'sequence_number'] -%}
    {%- for mapped in settings().columns if mapped in ['message_type', 'properties', 'body'] -%}
        {%- do needed.append(mapped) -%}
    {%- endfor -%}
    {%- set missing = [] -%}
    {%- for name in needed if name not in columns -%}
        {%- do missing.append('case when ' ~ name ~ " is null then '" ~ name ~ "' end") -%}
    {%- endfor -%}
    {{- "''" if not missing
        else "coalesce(concat('; missing as well: ', nullif(concat_ws(', ', " ~ missing | join(', ') ~ "), '')), '')" -}}
{%- endmacro %}

{% macro is_acknowledged_on_hold() -%}
    {#- SQL: whether a message's ruleset acknowledges it to its source as soon as it is held. -#}
    {%- set names = [] -%}
    {%- for ruleset in settings().rulesets if ruleset.acknowledge == 'on_hold' -%}
        {%- do names.append(sql_text(ruleset.name)) -%}
    {%- endfor -%}
    {%- do return('coalesce(ruleset in (' ~ names | join(', ') ~ '), false)' if names else 'false') -%}
{%- endmacro %}

{% macro shown_properties() -%}
    {#-
        SQL for the properties that a summary may show: those in the ruleset's `summary` (all if it is empty), except those in `mask`.
        Nothing is shown for a ruleset that no longer exists.
    -#}
    {%- set branches = {} -%}
    {%- for ruleset in settings().rulesets -%}
        {%- set masked = [] -%}
        {%- for name in ruleset.mask -%}{%- do masked.append(sql_text(name)) -%}{%- endfor -%}
        {%- set chosen = [] -%}
        {%- for name in ruleset.summary or [] -%}{%- do chosen.append(sql_text(name)) -%}{%- endfor -%}
        {%- set conditions = [] -%}
        {%- if ruleset.summary is not none -%}
            {%- do conditions.append('name in (' ~ chosen | join(', ') ~ ')' if chosen else 'false') -%}
        {%- endif -%}
        {%- if masked -%}
            {%- do conditions.append('name not in (' ~ masked | join(', ') ~ ')') -%}
        {%- endif -%}
        {%- set shown = 'map_filter(properties, (name, value) -> ' ~ conditions | join(' and ') ~ ')' if conditions else 'properties' -%}
        {%- do branches.setdefault(shown, []).append(sql_text(ruleset.name)) -%}
    {%- endfor -%}
    case
        {{ ruleset_branches(branches) }}
    end
{%- endmacro %}
