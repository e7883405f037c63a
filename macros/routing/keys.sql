{% macro key_number(ruleset, text='keyed.sort_key') -%}
    {#- The key as a bigint with the same order. Null if the key is invalid, or if its type does not fit a bigint. -#}
    {%- if ruleset.key_type == 'integer' -%}
        cast(try_cast({{ as_integer(text) }} as int) as bigint)
    {%- elif ruleset.key_type in ['sequence', 'long'] -%}
        {{ as_integer(text) }}
    {%- elif ruleset.key_type == 'arrival' -%}
        {#- It is numbered once its place among the others is known (int_resequencer__arrivals_numbered). -#}
        cast(0 as bigint)
    {%- else -%}
        cast(null as bigint)
    {%- endif -%}
{%- endmacro %}

{% macro composite_number(ruleset) -%}
    {#-
        A two-part key with consecutive numbers, as one number. Each first part has wrap_at numbers from 0, minus those below wrap_to. The
        result is null if a part is not a number, or if the second part is out of range.
    -#}
    {%- set second = as_integer('keyed.second_key') -%}
    {#- Decimals are needed, because the first term can overflow although the sum fits a bigint. -#}
    {%- set first = 'cast(' ~ as_integer('keyed.first_key') ~ ' as decimal(20, 0))' -%}
    {%- set lowest = ruleset.mode.wrap_to or 0 -%}
    case
        when {{ second }} between {{ lowest }} and {{ ruleset.mode.second_below - 1 }}
            then try_cast(try_add(try_multiply({{ first }}, {{ ruleset.mode.second_below - lowest }}), {{ second }}) as bigint)
    end
{%- endmacro %}

{% macro key_value(ruleset) -%}
    {#- A ruleset's key as a sortable value. Null if the key is invalid, or if it fits a bigint (key_number). -#}
    {%- if not ruleset.mode.is_ranked -%}
        cast(null as {{ row_type('key_value') }})
    {%- elif ruleset.key | length == 1 -%}
        {%- set first = _key_part_value(ruleset, 'keyed.sort_key') -%}
        case when {{ first }} is not null
            then named_struct('first', {{ _key_part_row(ruleset, first) }}, 'second', cast(null as {{ row_type('key_part') }})) end
    {%- else -%}
        {%- set first = _key_part_value(ruleset, 'keyed.first_key') -%}
        {%- set second = _key_part_value(ruleset, 'keyed.second_key') -%}
        case
            when {{ first }} is not null and {{ second }} is not null
                then named_struct('first', {{ _key_part_row(ruleset, first) }}, 'second', {{ _key_part_row(ruleset, second) }})
        end
    {%- endif -%}
{%- endmacro %}

{% macro _key_part_row(ruleset, value) -%}
    {#-
        One part of a key (_key_part_value) as a row, with the value in the field for its type. Numbers and times are decimals here, and
        numbers of any length are strings.
    -#}
    {%- set field = key_types()[ruleset.key_type].get('field', 'decimal') -%}
    {%- set fields = [] -%}
    {%- for name, type in row_fields().key_part.items() -%}
        {%- do fields.append("'" ~ name ~ "', cast(" ~ (value if name == field else 'null') ~ ' as ' ~ type ~ ')') -%}
    {%- endfor -%}
    named_struct({{ fields | join(', ') }})
{%- endmacro %}

{% macro _key_part_value(ruleset, text) -%}
    {#-
        One part of a key as a sortable value (key_types), or null if it is invalid. A decimal that would need rounding is invalid, because
        two keys must not become equal.
    -#}
    {%- set type = key_types()[ruleset.key_type] -%}
    {%- if 'value' in type -%}
        {{- type.value | replace('{}', text) -}}
    {%- elif ruleset.key_type == 'decimal' -%}
        {{- as_exact_decimal(text) -}}
    {%- elif ruleset.key_type == 'numeral' -%}
        {{- as_numeral(text) -}}
    {%- elif ruleset.key_type == 'time' -%}
        {{- key_time(ruleset, text) -}}
    {%- else -%}
        {{- key_number(ruleset, text) -}}
    {%- endif -%}
{%- endmacro %}

{% macro key_time(ruleset, text) -%}
    {#-
        A time key as microseconds since 1970, with three decimal places for nanoseconds. Null if it is not a time. A time without a zone is
        UTC, whatever the session's time zone is. Digits beyond the ninth are truncated.
    -#}
    {%- set pattern = ruleset.time_pattern -%}
    {#- Spark's timestamps end with microseconds, so the other three digits are looked up in the text. -#}
    {%- set digits = 'regexp_extract(' ~ text ~ ", '[:Tt][0-9]+[.,]([0-9]+)', 1)" if pattern is none else _time_fraction(pattern, text) -%}
    {%- if pattern is none -%}
        {%- set time = as_utc_timestamp(text) -%}
    {%- else -%}
        {%- set has_zone = modules.re.search('[VzOXxZ]', modules.re.sub("'[^']*'", '', pattern)) -%}
        {%- set read = text ~ ', ' ~ sql_text(pattern) if has_zone else 'concat(' ~ text ~ ", ' +00:00'), " ~ sql_text(pattern ~ ' xxx') -%}
        {#- A year outside the range of timestamps causes an error, which try_add catches (macro try_expression). -#}
        {%- set time = 'try_add(try_to_timestamp(' ~ read ~ "), interval '0' second)" -%}
    {%- endif -%}
    (cast(unix_micros({{ time }}) as decimal(20, 0)) + try_cast(concat('0.', substring(rpad({{ digits }}, 9, '0'), 7, 3)) as decimal(3, 3)))
{%- endmacro %}

{% macro _time_fraction(pattern, text) -%}
    {#-
        The up to nine digits of the fraction of a second in a text that is read with a time_pattern. Null if they are not found. The result
        is empty if the pattern has at most six digits.
    -#}
    {%- set found, groups = [], [] -%}
    {%- for token in modules.re.finditer("'((?:[^']|'')*)'|([A-Za-z])\\2*|.", pattern, modules.re.DOTALL) -%}
        {%- set part = token.group(0) -%}
        {%- if token.group(1) is not none -%}
            {%- do found.append(modules.re.escape(token.group(1).replace("''", "'") or "'")) -%}
        {%- elif token.group(2) == 'S' -%}
            {%- do groups.append('regexp_extract({0}, {1}, ' ~ (groups | length + 1) ~ ')') -%}
            {%- do found.append('([0-9]{1,' ~ part | length ~ '})') -%}
        {%- elif token.group(2) is not none -%}
            {#- A two-digit field may come directly before the fraction. -#}
            {%- do found.append('[0-9]{2}' if part in ['HH', 'hh', 'kk', 'KK', 'mm', 'ss', 'dd', 'MM', 'yy'] else '.*?') -%}
        {%- else -%}
            {%- do found.append({'[': '(?:', ']': ')?'}.get(part) or modules.re.escape(part)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set whole = sql_text('(?is)^' ~ found | join ~ '$') -%}
    {%- if 'SSSSSSS' in pattern -%}
        case when {{ text }} rlike {{ whole }} then concat({{ (groups | join(', ')).format(text, whole) }}) end
    {%- else -%}
        ''
    {%- endif -%}
{%- endmacro %}

{% macro time_key_us(key_value) -%}
    {#- A stored time key (row key_value) as whole microseconds since 1970, as SQL. The stored key has nanoseconds after the point. -#}
    {%- do return('cast(floor(' ~ key_value ~ '.first.decimal) as bigint)') -%}
{%- endmacro %}

{% macro key_value_text(value) -%}
    {#- A key value as readable text. The two parts of a composite key are separated by a slash. -#}
    {%- set parts = [] -%}
    {%- for part in ['first', 'second'] -%}
        {%- set field = value ~ '.' ~ part -%}
        {%- set text = numeral_text(field ~ '.string') if 'numeral' in settings().rulesets | map(attribute='key_type')
            else field ~ '.string' -%}
        {%- do parts.append('coalesce(' ~ text ~ ', cast(' ~ field ~ '.decimal as string), cast(' ~ field ~ '.double as string))') -%}
    {%- endfor -%}
    {%- do return("nullif(concat_ws('/', " ~ parts | join(', ') ~ "), '')") -%}
{%- endmacro %}

{% macro public_sequence_number(of=none) -%}
    {#-
        The column sequence_number of a public model, as SQL over a row of the ledger (of the relation `of`, if there are several).
        The ledger stores no number for a time key, so the number is derived from the stored key.
    -#}
    {%- set row = of ~ '.' if of else '' -%}
    {%- if not time_key_groups() -%}{%- do return(row ~ 'sequence_number') -%}{%- endif -%}
    {%- do return(
        'coalesce(' ~ row ~ 'sequence_number, case when ' ~ row ~ 'order_group in ' ~ sql_texts(time_key_groups())
        ~ ' then ' ~ time_key_us(row ~ 'key_value') ~ ' end) as sequence_number'
    ) -%}
{%- endmacro %}
