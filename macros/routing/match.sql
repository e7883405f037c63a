{% macro matched_rows(relation) -%}
    {#-
        Adds to each message the first ruleset that it matches (`ruleset`, or null). Patterns are tested in order. With many patterns,
        literal ones such as ^value$ are looked up by joins instead. A trailing line break is not part of a value, because `$` matches
        before it.
    -#}
    {%- set looked_up = _ruleset_lookups() -%}
    {%- if settings().rulesets | length == 1 -%}
    select
        *,
        {{ _matched_ruleset() }} as ruleset
    from {{ relation }}
    {%- elif not looked_up.lookups -%}
    {#- The value comes out of an array, because Spark would otherwise inline all the patterns into every use of the ruleset. -#}
    select
        {{ relation }}.*,
        found.ruleset
    from {{ relation }}
        lateral view inline(array(struct({{ _matched_ruleset() }}))) found as ruleset
    {%- else -%}
    {%- set rulesets = settings().rulesets -%}
    {%- set names = [] -%}
    {%- for ruleset in rulesets -%}{%- do names.append(sql_text(ruleset.name)) -%}{%- endfor -%}
    {%- set scanned = [] -%}
    {%- for ruleset in rulesets -%}
        {%- if loop.index0 not in looked_up.places -%}
            {%- do scanned.append('when ' ~ _matches_ruleset(ruleset.match) ~ ' then ' ~ loop.index) -%}
        {%- endif -%}
    {%- endfor -%}
    select
        * except (_place),
        element_at(array({{ names | join(', ') }}), _place) as ruleset
    from (
        select
            tested.* except (_rests),
            least(
                {% for lookup in looked_up.lookups -%}
                array_min(transform(filter(_lookup_{{ loop.index }}.candidates, candidate -> _rests[candidate.rest]), candidate -> candidate.place)),
                {% endfor -%}
                {{ 'case ' ~ scanned | join(' ') ~ ' end' if scanned else 'cast(null as int)' }}
            ) as _place
        from (
            select
                *,
                array({{ looked_up.rests | join(', ') }}) as _rests
            from {{ relation }}
        ) as tested
        {%- for lookup in looked_up.lookups %}
        {%- set number = loop.index %}
        left join (
            select * from values
            {%- for row in lookup.rows %}
                {%- set cells = [] -%}
                {%- for value in row['values'] -%}{%- do cells.append(sql_text(value)) -%}{%- endfor -%}
                {%- set candidates = [] -%}
                {%- for candidate in row.candidates -%}
                    {%- do candidates.append("named_struct('place', " ~ (candidate[0] + 1) ~ ", 'rest', " ~ candidate[1] ~ ')') -%}
                {%- endfor %}
                ({{ cells | join(', ') }}, array({{ candidates | join(', ') }})){{ ',' if not loop.last }}
            {%- endfor %}
                as lookup ({% for name in lookup.names %}value_{{ loop.index }}, {% endfor %}candidates)
        ) as _lookup_{{ number }}
            on {% for name in lookup.names -%}
            {{ 'and ' if not loop.first }}regexp_replace({{ _matched_value(name, 'tested.') }},
                '(?:\\r\\n|[\\n\\r\\u0085\\u2028\\u2029])\\z', '') = _lookup_{{ number }}.value_{{ loop.index }}
            {% endfor %}
        {%- endfor %}
    ) as placed
    {%- endif -%}
{%- endmacro %}

{% macro _matched_ruleset() -%}
    {#- The name of the first ruleset a message matches; null if there is none. -#}
    case
        {%- for ruleset in settings().rulesets %}
        when {{ _matches_ruleset(ruleset.match) }} then {{ sql_text(ruleset.name) }}
        {%- endfor %}
    end
{%- endmacro %}

{% macro _matches_ruleset(match) -%}
    {#-
        Whether a message matches a ruleset: all patterns of any one group must match. A missing property does not match. A ruleset without
        groups matches every message.
    -#}
    {%- set conditions = [] -%}
    {%- for field in match if match[field] -%}
        {%- set groups = [] -%}
        {%- for group in match[field] -%}
            {%- set found = [] -%}
            {%- if group is mapping -%}
                {%- for name in group -%}
                    {%- do found.append('coalesce(' ~ _matched_value(name) ~ ' rlike ' ~ sql_text(group[name]) ~ ', false)') -%}
                {%- endfor -%}
            {%- else -%}
                {%- for pattern in group -%}
                    {%- do found.append('coalesce(body rlike ' ~ sql_text(pattern) ~ ', false)') -%}
                {%- endfor -%}
            {%- endif -%}
            {%- do groups.append('(' ~ found | join(' and ') ~ ')') -%}
        {%- endfor -%}
        {%- do conditions.append(('not ' if field.startswith('not_') else '') ~ '(' ~ groups | join(' or ') ~ ')') -%}
    {%- endfor -%}
    {%- do return(conditions | join(' and ') if conditions else 'true') -%}
{%- endmacro %}

{% macro _matched_value(name, qualifier='') -%}
    {#- SQL for a name in match.properties, as a string: a canonical column, or else a property. -#}
    {%- do return(
        'cast(' ~ qualifier ~ name ~ ' as string)' if name in canonical_columns() and name not in ['properties', 'body', 'parts']
        else 'cast(try_element_at(' ~ qualifier ~ 'properties, ' ~ sql_text(name) ~ ') as string)'
    ) -%}
{%- endmacro %}

{% macro _ruleset_lookups() -%}
    {#-
        With many pattern groups, finds rulesets by a lookup of property values instead of testing each pattern. This covers rulesets in
        which every property group has a literal pattern (^value$). The other conditions of such a ruleset are its rest. Each rest is
        evaluated once per message, so only rests that many groups share qualify. Returns:
          lookups  [{names (of properties), rows: [{values, candidates: [(ruleset index, rest index)]}]}]; empty if a join would not pay off
          rests    [SQL]
          places   the indexes of the rulesets that are looked up
    -#}
    {%- set least = 16 -%}
    {%- set none_found = {'lookups': [], 'rests': [], 'places': []} -%}
    {%- set rulesets = settings().rulesets -%}
    {%- if rulesets | map(attribute='match.properties') | map('length') | sum < least -%}
        {%- do return(none_found) -%}
    {%- endif -%}

    {%- set found = [] -%}
    {%- set uses = {} -%}
    {%- for ruleset in rulesets -%}
        {%- set place = loop.index0 -%}
        {%- set entries = [] -%}
        {%- for group in ruleset.match.properties -%}
            {%- set names = [] -%}
            {%- set values = [] -%}
            {%- set rest = {} -%}
            {%- for name in group | sort -%}
                {%- set literal = _literal_of_pattern(group[name]) -%}
                {%- if literal is none -%}
                    {%- do rest.update({name: group[name]}) -%}
                {%- else -%}
                    {%- do names.append(name) -%}
                    {%- do values.append(literal) -%}
                {%- endif -%}
            {%- endfor -%}
            {%- set match = {} -%}
            {%- do match.update(ruleset.match) -%}
            {%- do match.update({'properties': [rest] if rest else []}) -%}
            {%- do entries.append({'place': place, 'names': names, 'values': values, 'rest': _matches_ruleset(match)}) -%}
        {%- endfor -%}
        {%- if entries and entries | selectattr('names') | list | length == entries | length -%}
            {%- do found.append(entries) -%}
            {%- for entry in entries -%}{%- do uses.update({entry.rest: uses.get(entry.rest, 0) + 1}) -%}{%- endfor -%}
        {%- endif -%}
    {%- endfor -%}

    {%- set rests = [] -%}
    {%- for rest in uses if uses[rest] >= least -%}{%- do rests.append(rest) -%}{%- endfor -%}
    {%- set lookups = {} -%}
    {%- set places = [] -%}
    {%- for entries in found if entries | rejectattr('rest', 'in', rests) | list | length == 0 -%}
        {%- do places.append(entries[0].place) -%}
        {%- for entry in entries -%}
            {%- set rows_ = lookups.setdefault(entry.names | tojson, {}) -%}
            {%- do rows_.setdefault(entry['values'] | tojson, []).append((entry.place, rests.index(entry.rest))) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- set result = [] -%}
    {%- for names in lookups -%}
        {%- set rows_ = [] -%}
        {%- for values in lookups[names] -%}
            {%- do rows_.append({'values': fromjson(values), 'candidates': lookups[names][values]}) -%}
        {%- endfor -%}
        {%- do result.append({'names': fromjson(names), 'rows': rows_}) -%}
    {%- endfor -%}
    {%- do return({'lookups': result, 'rests': rests, 'places': places} if places else none_found) -%}
{%- endmacro %}

{% macro _literal_of_pattern(pattern) -%}
    {#- The only text that a pattern such as ^order$ or ^a\.b$ matches, or none if it matches other texts too. -#}
    {%- set whole = modules.re.fullmatch("\\^((?:[\\w :/@,;=%&~<>#'\"!-]|\\\\[^\\w\\s])+)\\$", pattern | string) -%}
    {%- do return(modules.re.sub('\\\\(.)', '\\1', whole.group(1)) if whole else none) -%}
{%- endmacro %}

{% macro check_patterns(rulesets, setting='resequencer__rulesets') -%}
    {#- Every pattern of every ruleset is compiled by Spark before anything is written. `setting` names the list in errors. -#}
    {%- set patterns = {} -%}
    {%- for ruleset in rulesets -%}
        {%- set place = setting ~ ' ' ~ ruleset.name -%}
        {%- for field in ruleset.match -%}
            {%- for group in ruleset.match[field] -%}
                {%- for pattern in (group.values() if group is mapping else group) if _literal_of_pattern(pattern) is none -%}
                    {%- do patterns.setdefault("'' rlike " ~ sql_text(pattern), {
                        'setting': place ~ '.match.' ~ field,
                        'pattern': pattern,
                        'remedy': 'use a Java regular expression',
                    }) -%}
                {%- endfor -%}
            {%- endfor -%}
        {%- endfor -%}
        {%- if ruleset.time_pattern is not none -%}
            {%- do patterns.setdefault("try_to_timestamp('2026-01-31', " ~ sql_text(ruleset.time_pattern) ~ ')', {
                'setting': place ~ '.time_pattern',
                'pattern': ruleset.time_pattern,
                'remedy': 'use a Spark datetime pattern, such as yyyy-MM-dd HH:mm:ss',
            }) -%}
        {%- endif -%}
        {%- set substitutions = [] -%}
        {%- for substitution in ruleset.key_substitution | reject('none') -%}
            {%- do substitutions.append(('.key_substitution', substitution)) -%}
        {%- endfor -%}
        {%- for operation in ruleset.format -%}
            {%- set field = '.format[' ~ loop.index0 ~ '].substitution' -%}
            {%- for substitution in operation.substitutions -%}{%- do substitutions.append((field, substitution)) -%}{%- endfor -%}
        {%- endfor -%}
        {%- for substitution in substitutions -%}
            {#- With a pattern that matches any text, Spark reports whether the group exists. -#}
            {%- do patterns.setdefault('regexp_extract(\'\', ' ~ sql_text('(?:' ~ substitution[1].pattern ~ ')|') ~ ', '
                ~ substitution[1].group ~ ')', {
                'setting': place ~ substitution[0],
                'pattern': substitution[1].text,
                'remedy': 'use s/regex/replacement/ with a Java regular expression, and refer only to groups that the expression has',
            }) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do check_patterns_compile(patterns) -%}
{%- endmacro %}

{% macro check_patterns_compile(patterns) -%}
    {#-
        Lets Spark compile patterns, given as {SQL that uses the pattern: {setting, pattern, remedy}}. Many go into one query, and they are
        tested one by one only to find an invalid one.
    -#}
    {%- for some in patterns | batch(1000) if query_error('select ' ~ some | join(', ')) is not none -%}
        {%- for query in some -%}
            {%- set problem = query_error('select ' ~ query) -%}
            {%- if problem is not none -%}
                {%- do setting_error(
                    patterns[query].setting,
                    'has the pattern ' ~ patterns[query].pattern | tojson ~ ', which does not compile: ' ~ problem,
                    patterns[query].remedy
                ) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}
